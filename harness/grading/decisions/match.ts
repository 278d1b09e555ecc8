/** Finds the submission and the item that each row of decisions is about. A doubtful row is rejected, never guessed at. */
import type { Gradebook, ItemGrade, SubmissionGrade } from '../../contract/grading.ts';
import type { DecisionRecord, RejectedDecision } from '../../contract/storedDecisions.ts';
import { message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { idOf } from '../exports/clues.ts';
import type { SubmissionNames } from '../exports/submissionNames.ts';
import type { Decisions } from './load.ts';
import type { DecisionRow } from './table.ts';

export interface MatchedDecisions {
  readonly applied: readonly DecisionRecord[];
  /** Earlier records whose rows cannot be applied now. If their submission returns changed, that must still be noticed. */
  readonly suspended: readonly DecisionRecord[];
  /** Earlier records that have no row any more, perhaps because the teacher has named a second table. */
  readonly removed: readonly DecisionRecord[];
  readonly rejected: readonly RejectedDecision[];
}

type Match = { readonly row: DecisionRow; readonly record?: DecisionRecord; readonly why?: Phrase };

export function matchDecisions(
  { rows, earlier }: Pick<Decisions, 'rows' | 'earlier'>,
  book: Gradebook,
  names: SubmissionNames,
): MatchedDecisions {
  const matches = withoutConflicts(rows.map((row) => matchOf(row, book, names)));
  const known = earlier.flatMap(({ decisions }) => decisions?.records ?? []);
  const applied = matches
    .flatMap(({ record }) => record ?? [])
    .map((record) => known.find((old) => isSame(old, record)) ?? aboutEarlierWork(record, earlier));
  const unapplied = matches.filter(({ record }) => record === undefined);
  const inactive = known.filter((old) => !applied.some((record) => hasSameSubject(old, record)));
  const hasRow = (old: DecisionRecord): boolean =>
    unapplied.some(({ row }) => row.points === old.points && row.reason === old.reason);
  return {
    applied,
    suspended: inactive.filter(hasRow),
    removed: inactive.filter((old) => !hasRow(old)),
    rejected: matches.flatMap(({ row: { row }, why }) =>
      why === undefined ? [] : [withCoded({ row, why })],
    ),
  };
}

function matchOf(row: DecisionRow, { submissions, shard }: Gradebook, names: SubmissionNames): Match {
  const { submission: name, points, reason } = row;
  const found = names.find(name);
  if (found.kind === 'several')
    return { row, why: message('names.ambiguous', { name, names: found.candidates.join(', ') }) };
  const grade = submissions.find((one) => found.kind !== 'none' && one.name === found.submission);
  // The row may be another shard's. The merge reports it if it is nobody's.
  if (grade === undefined)
    return shard ? { row } : { row, why: message('decisions.no-submission', { name }) };
  if (found.kind === 'member') return { row, why: message('decisions.member', { name, team: grade.name }) };

  const item = itemNamed(row.item, grade);
  if (item === undefined && !/^(total|\*)$/i.test(row.item)) {
    const ids = grade.items.map(({ id }) => id).join(', ');
    return { row, why: message('decisions.no-item', { item: row.item, ids }) };
  }
  const { max } = item ?? grade;
  if (points > max) return { row, why: message('decisions.above-max', { points, max }) };
  const subject = { submission: grade.name, ...(item && { item: item.id }) };
  return { row, record: { ...subject, points, reason, hash: grade.hash, max } };
}

/** A spreadsheet may have capitalised the id, or dropped its leading zeros. */
function itemNamed(name: string, { items }: SubmissionGrade): ItemGrade | undefined {
  const alike = items.filter(({ id }) => idOf(id) === idOf(name));
  return alike.length === 1 ? alike[0] : alike.find(({ id }) => id === name);
}

/** Sorting a table must not change a mark, so neither of two contradicting rows wins. */
function withoutConflicts(matches: readonly Match[]): readonly Match[] {
  return matches.map((match) => {
    const { row, record: own } = match;
    const rival = matches.find(
      ({ record }) => own && record && hasSameSubject(own, record) && !isSame(own, record),
    );
    return rival === undefined ? match : { row, why: message('decisions.conflict', { row: rival.row.row }) };
  });
}

/** A new row is about the work whose grade the teacher has seen, even if this grading has just replaced that work. */
function aboutEarlierWork(record: DecisionRecord, earlier: readonly Gradebook[]): DecisionRecord {
  const seen = earlier
    .flatMap(({ submissions }) => submissions)
    .find(({ name }) => name === record.submission);
  return seen === undefined ? record : { ...record, hash: seen.hash };
}

function hasSameSubject(one: DecisionRecord, other: DecisionRecord): boolean {
  return one.submission === other.submission && one.item === other.item;
}

function isSame(one: DecisionRecord, other: DecisionRecord): boolean {
  return hasSameSubject(one, other) && one.points === other.points && one.reason === other.reason;
}
