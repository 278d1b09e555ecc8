/**
 * Finds the submission and the item that each row of decisions is about. A doubtful row is rejected, never guessed at, and the
 * marks that it may be about wait until it is corrected.
 */
import { decisionWords } from '../../../reports/grade/decisionWords.ts';
import type { Gradebook, ItemGrade, SubmissionGrade } from '../../contract/grading.ts';
import type { DecisionRecord, RejectedDecision } from '../../contract/storedDecisions.ts';
import { message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { idOf } from '../exports/clues.ts';
import { wordsOf } from '../exports/rowIndex.ts';
import type { NameMatch, SubmissionNames } from '../exports/submissionNames.ts';
import { inHundredths } from '../scoring/itemGrade.ts';
import { amountText, isSameAmount, readingsOf } from './amount.ts';
import type { Decisions } from './load.ts';
import { rewritten, type DecisionRow } from './table.ts';
import { priceUncoveredBy } from './uncoveredPrice.ts';

/** What a table is read against. */
export interface DecisionContext {
  readonly names: SubmissionNames;
  /** What full marks are in a submission's rows of the class list. */
  readonly listMaxima: (submission: string) => readonly number[];
  readonly language: string;
}

export interface MatchedDecisions {
  readonly applied: readonly DecisionRecord[];
  /** Earlier records whose rows cannot be applied now. If their submission returns changed, that must still be noticed. */
  readonly suspended: readonly DecisionRecord[];
  /** Earlier records that have no row any more, perhaps because the teacher has named a second table. */
  readonly removed: readonly DecisionRecord[];
  readonly rejected: readonly RejectedDecision[];
  /** The rows that would confirm the decisions about work that has changed. */
  readonly confirmations: readonly string[];
}

interface Match {
  readonly row: DecisionRow;
  readonly record?: DecisionRecord;
  readonly why?: Phrase;
  /** For a rejected row: the submissions that it may be about, and the rows that could replace it. */
  readonly submissions?: readonly string[];
  readonly replacements?: readonly string[];
}

export function matchDecisions(
  { rows, unread, earlier }: Decisions,
  book: Gradebook,
  context: DecisionContext,
): MatchedDecisions {
  const known = earlier.flatMap(({ decisions }) => decisions?.records ?? []);
  const fresh = withoutConflicts(rows.map((row) => matchOf(row, book, context)));
  const present = fresh.flatMap(({ record }) => record ?? []);
  const confirmed = (row: DecisionRow): string =>
    rewritten(row, { reason: decisionWords(context.language).confirmed(row.reason) });

  const current = fresh.map((match): Match => {
    if (match.record === undefined) return match;
    const { row, record: own } = match;
    const old = known.find((one) => isSame(one, own));
    const record = old
      ? withItemsDecided(old, known)
      : withItemsDecided(aboutEarlierWork(own, earlier), present);
    if (!precedesItemDecision(record, present)) return { row, record };
    const why = message('decisions.total-precedes-item');
    return { row, why, submissions: [record.submission], replacements: [confirmed(row)] };
  });
  const matches = withoutUncoveredPrices(current, book, context.language);

  const applied = matches.flatMap(({ record }) => record ?? []);
  const unapplied = matches.filter(({ record }) => record === undefined);
  const inactive = known.filter((old) => !applied.some((record) => hasSameSubject(old, record)));
  const hasRow = (old: DecisionRecord): boolean =>
    unapplied.some(({ row }) => isSameAmount(row.amount, old) && row.reason === old.reason);
  const rejected = [
    ...unread.map(({ row, submission, why }) => ({
      row,
      why,
      submissions: candidatesOf(context.names.find(submission)),
    })),
    ...unapplied.flatMap(({ row: { row }, why, ...rest }) =>
      why === undefined ? [] : [{ row, why, ...rest }],
    ),
  ];
  return {
    applied,
    suspended: inactive.filter(hasRow).map((old) => withItemsDecided(old, known)),
    removed: inactive.filter((old) => !hasRow(old)),
    rejected: rejected.map((one) => withCoded(one)),
    confirmations: matches.flatMap(({ row, record }) => {
      const grade = book.submissions.find(({ name }) => name === record?.submission);
      return record && grade && isStale(record, grade) ? [confirmed(row)] : [];
    }),
  };
}

/** Whether the files or the maximum are no longer those for which the row was written. */
export function isStale({ item, hash, max }: DecisionRecord, grade: SubmissionGrade): boolean {
  const subject = grade.items.find(({ id }) => id === item) ?? grade;
  return hash !== grade.hash || max !== subject.max;
}

function matchOf(row: DecisionRow, { submissions, shard }: Gradebook, context: DecisionContext): Match {
  const { submission: name } = row;
  const found = context.names.find(name);
  const rejection = (why: Phrase): Match => ({ row, why, submissions: candidatesOf(found) });
  if (found.kind === 'several')
    return rejection(message('names.ambiguous', { name, names: found.candidates.join(', ') }));
  const grade = submissions.find((one) => found.kind !== 'none' && one.name === found.submission);
  // The row may be another shard's. The merge reports it if it is nobody's.
  if (grade === undefined) return shard ? { row } : unknownName(row, context.names);
  if (found.kind === 'member') return rejection(message('decisions.member', { name, team: grade.name }));
  return matchIn(grade, row, context.listMaxima(grade.name));
}

function unknownName(row: DecisionRow, names: SubmissionNames): Match {
  const { submission: name } = row;
  const submissions = names.similarTo(name);
  if (submissions.length === 0) return { row, why: message('decisions.no-submission', { name }) };
  const replacements = submissions.map((submission) => rewritten(row, { submission }));
  return { row, why: message('decisions.similar-submission', { name }), submissions, replacements };
}

function matchIn(grade: SubmissionGrade, row: DecisionRow, listMaxima: readonly number[]): Match {
  const { amount, reason } = row;
  const rejection = (why: Phrase, replacements?: readonly string[]): Match => ({
    row,
    why,
    submissions: [grade.name],
    ...(replacements && { replacements }),
  });

  const subjects = subjectsNamed(row.item, grade);
  const [subject] = subjects;
  if (subject === undefined) {
    const ids = grade.items.map(({ id }) => id).join(', ');
    return rejection(message('decisions.no-item', { item: row.item, ids }));
  }
  if (subjects.length > 1) {
    const byId = subjects.flatMap((one) => (one === 'total' ? [] : rewritten(row, { item: one.id })));
    return rejection(message('decisions.several-items', { item: row.item }), byId);
  }
  const item = subject === 'total' ? undefined : subject;
  if (item && amount.isPenalty) return rejection(message('decisions.penalty-on-item'));

  const { max } = item ?? grade;
  const scale = amount.isPercent ? 100 : amount.outOf;
  if (scale !== undefined && amount.points > scale)
    return rejection(message('decisions.above-scale', { points: amount.points, max: scale }));
  if (scale === undefined && amount.points > max)
    return rejection(message('decisions.above-max', { points: amount.points, max }));
  const readings = item ? [] : readingsOf(amount, max, listMaxima);
  if (readings.length > 0) {
    const explicit = readings.map((one) => rewritten(row, { points: amountText(one, row.decimalSign) }));
    return rejection(
      message('decisions.which-scale', { text: amountText(amount, row.decimalSign) }),
      explicit,
    );
  }
  const { name: submission, hash } = grade;
  return { row, record: { submission, ...(item && { item: item.id }), ...amount, reason, hash, max } };
}

function candidatesOf(found: NameMatch): readonly string[] {
  if (found.kind === 'none') return [];
  return found.kind === 'several' ? found.candidates : [found.submission];
}

/** An id comes first, then the total, then a title in any language. A spreadsheet may have capitalised an id, or dropped its zeros. */
function subjectsNamed(name: string, { items }: SubmissionGrade): readonly (ItemGrade | 'total')[] {
  const exact = items.find(({ id }) => id === name);
  if (exact !== undefined) return [exact];
  const alike = items.filter(({ id }) => idOf(id) === idOf(name));
  if (alike.length > 0) return alike;
  if (/^(total|\*)$/i.test(name)) return ['total'];
  const wanted = wordsOf(name).join(' ');
  return items.filter(({ title }) => {
    const titles = typeof title === 'string' ? [title] : Object.values(title);
    return wanted !== '' && titles.some((one) => wordsOf(one).join(' ') === wanted);
  });
}

/** Sorting a table must not change a mark, so neither of two contradicting rows wins. Two equal penalties may be one or two. */
function withoutConflicts(matches: readonly Match[]): readonly Match[] {
  return matches.map((match) => {
    const { row, record: own } = match;
    if (own === undefined) return match;
    const contradicts = (other: DecisionRecord): boolean =>
      other !== own && hasSameSubject(own, other) && (own.isPenalty === true || !isSame(own, other));
    const rival = matches.find(({ record }) => record && contradicts(record));
    if (rival === undefined) return match;
    const why = message('decisions.conflict', { row: rival.row.row });
    return { row, why, submissions: [own.submission], replacements: [rewritten(row, {})] };
  });
}

/** Only the teacher can say whether the promise was broken by the mistake that has been forgiven, or by another. */
function withoutUncoveredPrices(
  matches: readonly Match[],
  book: Gradebook,
  language: string,
): readonly Match[] {
  const records = matches.flatMap(({ record }) => record ?? []);
  const reason = decisionWords(language).blanks[1]!;
  return matches.map((match) => {
    const { row, record } = match;
    const grade = book.submissions.find(({ name }) => name === record?.submission);
    if (record === undefined || grade === undefined) return match;
    const own = records.filter(({ submission }) => submission === grade.name);
    const uncovered = priceUncoveredBy(record, own, grade);
    if (uncovered === undefined) return match;
    const { item, points: price } = uncovered;
    const replacements = [inHundredths(Math.max(0, item.points - price)), item.points].map((points) =>
      rewritten(row, { item: item.id, points: amountText({ points }, row.decimalSign), reason }),
    );
    const why = message('decisions.uncovers-price', { item: item.id });
    return { row, why, submissions: [grade.name], replacements };
  });
}

/** A new row is about the work whose grade the teacher has seen, even if this grading has just replaced that work. */
function aboutEarlierWork(record: DecisionRecord, earlier: readonly Gradebook[]): DecisionRecord {
  const seen = earlier
    .flatMap(({ submissions }) => submissions)
    .find(({ name }) => name === record.submission);
  return seen === undefined ? record : { ...record, hash: seen.hash };
}

/** Notes in a total's record, unless it says so already, which decisions about items stand `beside` it. */
function withItemsDecided(record: DecisionRecord, beside: readonly DecisionRecord[]): DecisionRecord {
  if (record.item !== undefined || record.isPenalty === true) return record;
  return { ...record, itemsDecided: record.itemsDecided ?? itemsDecidedIn(beside, record.submission) };
}

/** Whether a total would silently cancel an appeal that was upheld after it. */
function precedesItemDecision(
  { submission, itemsDecided }: DecisionRecord,
  present: readonly DecisionRecord[],
): boolean {
  return (
    itemsDecided !== undefined &&
    itemsDecidedIn(present, submission).some((one) => !itemsDecided.includes(one))
  );
}

function itemsDecidedIn(records: readonly DecisionRecord[], submission: string): readonly string[] {
  return records
    .filter((record) => record.submission === submission && record.item !== undefined)
    .map((record) => `${record.item}=${amountText(record, '.')}`)
    .sort();
}

function hasSameSubject(one: DecisionRecord, other: DecisionRecord): boolean {
  return one.submission === other.submission && one.item === other.item && one.isPenalty === other.isPenalty;
}

function isSame(one: DecisionRecord, other: DecisionRecord): boolean {
  return hasSameSubject(one, other) && isSameAmount(one, other) && one.reason === other.reason;
}
