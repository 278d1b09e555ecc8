/**
 * Matches submissions to the students of a roster, by id and by name. A doubtful submission stays unmatched, and where
 * the two contradict each other, so do the students concerned. O(submissions × rows).
 */
import type { Ambiguity, Contradiction } from '../../contract/grading.ts';
import { compareNames } from '../../text/nameOrder.ts';
import type { PlatformName } from '../submissions/platformNames.ts';
import { ClueReader, idOf, type Clues, type NamedSubmission } from './clues.ts';
import type { Row } from './cells.ts';
import { labelOf, participantOf, type ClassRoster } from './roster.ts';
import { RowIndex, squashed, wordsOf } from './rowIndex.ts';

export interface RosterMatch {
  /** The submissions of each row that has any. If there are several, none has a better claim than the others. */
  readonly submissionsOf: ReadonlyMap<Row, readonly string[]>;
  /**
   * Submissions that match no student, or several, or are no longer that student's current one. A group of which only some
   * members match is listed once for each of the others, as `submission (member)`.
   */
  readonly unmatched: readonly string[];
  /** The names of students without a submission. */
  readonly missing: readonly string[];
  readonly contradictions: readonly Contradiction[];
  readonly ambiguities: readonly Ambiguity[];
  /** The rows of the students in `contradictions` and `ambiguities`. They are neither matched nor missing. */
  readonly disputed: ReadonlySet<Row>;
}

interface Claim {
  readonly rows: readonly Row[];
  /** The students whom its name may mean, if there are several. */
  readonly candidates?: readonly Row[];
  /** The students that the id and the name point to, if those differ. */
  readonly conflict?: { readonly byId: readonly Row[]; readonly byName: readonly Row[] };
}

const idName = /\bs?id\b|_id\b|number|matr[ií]|n[uú]mero|mail|correo/i;

/** `earlier` are graded submissions that are no longer in the class. They get only the rows that remain. */
export function matchRoster(
  roster: ClassRoster,
  submissions: readonly NamedSubmission[],
  earlier: readonly NamedSubmission[] = [],
): RosterMatch {
  const all = [...submissions, ...earlier];
  const matcher = new Matcher(roster, all);
  const claims = matcher.clues.map((clues) => {
    const claim = matcher.claimOf(clues);
    const isEarlier = earlier.some(({ name }) => name === clues.submission);
    return { ...clues, ...claim, rank: Number(isEarlier) };
  });
  const claimed = new Set(claims.flatMap(({ rows }) => rows));
  // A submission with an id that nobody has is a namesake's, if the student in the roster has one of their own.
  const conflicts = claims
    .flatMap(({ submission, conflict }) => (conflict === undefined ? [] : [{ submission, ...conflict }]))
    .filter(({ byId, byName }) => byId.length > 0 || !byName.some((row) => claimed.has(row)));
  const ambiguous = claims.flatMap(({ submission, rank, candidates = [] }) =>
    rank === 0 && candidates.length > 1 ? [{ submission, candidates }] : [],
  );
  const disputed = new Set([
    ...conflicts.flatMap(({ byId, byName }) => [...byId, ...byName]),
    ...ambiguous.flatMap(({ candidates }) => candidates),
  ]);

  const submissionsOf = submissionsByRow(claims, disputed);
  const matched = new Set([...submissionsOf.values()].flat());
  const strangers = claims.flatMap(({ submission, submitter, rows, conflict }) =>
    submitter !== undefined && matched.has(submission) && rows.length === 0 && conflict === undefined
      ? [`${submission} (${submitter.name || submitter.email || submitter.id})`]
      : [],
  );
  const labelsOf = (rows: readonly Row[]): readonly string[] => rows.map((row) => labelOf(roster, row));
  return {
    submissionsOf,
    unmatched: [...all.map(({ name }) => name).filter((name) => !matched.has(name)), ...strangers].sort(
      compareNames,
    ),
    missing: labelsOf(roster.rows.filter((row) => !submissionsOf.has(row) && !disputed.has(row))),
    contradictions: conflicts.map(({ submission, byId, byName }) => ({
      submission,
      byId: labelsOf(byId),
      byName: labelsOf(byName),
    })),
    ambiguities: ambiguous.map(({ submission, candidates }) => ({
      submission,
      students: labelsOf(candidates),
    })),
    disputed,
  };
}

/** A lower rank displaces a higher one. */
function submissionsByRow(
  claims: readonly (Claim & { readonly submission: string; readonly rank: number })[],
  disputed: ReadonlySet<Row>,
): ReadonlyMap<Row, readonly string[]> {
  const submissionsOf = new Map<Row, readonly string[]>();
  for (const row of new Set(claims.flatMap(({ rows }) => rows))) {
    if (disputed.has(row)) continue;
    const own = claims.filter(({ rows }) => rows.includes(row));
    const best = own.filter(({ rank }) => own.every((other) => rank <= other.rank));
    submissionsOf.set(row, [...new Set(best.map(({ submission }) => submission))].sort());
  }
  return submissionsOf;
}

class Matcher {
  readonly clues: readonly Clues[];
  private readonly roster: ClassRoster;
  private readonly reader: ClueReader;
  /** Columns in which some submission's id belongs to the student that it names. */
  private readonly proven: readonly number[];
  /** Whether a Moodle download may be by group. Its numbers are then those of groups, not of participants. */
  private readonly mayBeTeams: boolean;

  constructor(roster: ClassRoster, submissions: readonly NamedSubmission[]) {
    const { columns, rows } = roster;
    this.roster = roster;
    this.reader = new ClueReader(roster, submissions);
    this.clues = this.reader.all();
    this.proven = [...columns.keys()].filter((at) =>
      this.clues.some(({ ids, named }) => named.flat().some((row) => hasId(row, at, ids))),
    );
    const details = new RowIndex(rows, (row) => row.slice(2));
    this.mayBeTeams =
      this.reader.group >= 0 ||
      this.clues.some(({ parsed }) => parsed && details.find(parsed.person).length > 0);
  }

  claimOf(clues: Clues): Claim {
    const { parsed, members, rivals = [] } = clues;
    const { rows, platform } = this.roster;
    if (rivals.length > 0) return { rows: [], candidates: rivals };
    if (members.length > 0) return { rows: members };
    if (parsed === undefined || platform === undefined || (parsed.platform ?? platform) !== platform)
      return this.byIdOrName(clues);
    const found = rows.filter((row) => this.hasPlatformId(row, parsed));
    const byName = this.studentsNamed(clues);
    if (byName.length > 0 && !found.some((row) => fitsName(row, clues)))
      return { rows: [], conflict: { byId: found, byName } };
    // The number in a bare prefix need not be an id, so it does not overrule even a vague name.
    const namesakes = parsed.platform === undefined ? clues.named.flat() : [];
    return { rows: found.filter((row) => namesakes.length === 0 || namesakes.includes(row)) };
  }

  private hasPlatformId(row: Row, { platform, person, id }: PlatformName): boolean {
    const { roster, reader } = this;
    if (roster.platform === 'canvas')
      return row[roster.columns.findIndex((name) => name.trim() === 'ID')]?.trim() === id;
    const participant = participantOf(row);
    if (participant?.id !== id) return false;
    if (platform === 'moodle' && !this.mayBeTeams) return true;
    // Before Moodle 4.1, a download by group has `Group-Full name` and the participant's number.
    const words = wordsOf(person);
    const isMentioned = (cell: string, at: number): boolean =>
      at !== reader.group && /\p{L}/u.test(cell) && wordsOf(cell).every((word) => words.includes(word));
    return row.some(isMentioned) || squashed(person).includes(squashed(participant.label));
  }

  /** For a roster that does not come from the submission's platform, so that its numbers may be of another kind. */
  private byIdOrName(clues: Clues): Claim {
    const { parsed, ids, named } = clues;
    const byId = this.studentsIdentified(clues);
    const byName = this.studentsNamed(clues);
    if (byId.length > 0 && byName.length > 0 && !byId.some((row) => fitsName(row, clues)))
      return { rows: [], conflict: { byId, byName } };
    if (byId.length === 1 && (byName.length > 0 || !this.areOtherNumbers(clues))) return { rows: byId };

    const elsewhere =
      parsed?.platform === 'moodle'
        ? []
        : ids.filter(({ length }) => length >= 3).map((id) => this.reader.students.find(id));
    const candidates = byId.length === 1 ? named : [...named, ...elsewhere];
    const found = candidates.find(({ length }) => length === 1) ?? [];
    if (found.some((row) => this.proven.some((at) => hasOtherId(row, at, clues))))
      return { rows: [], conflict: { byId: byId.filter((row) => !found.includes(row)), byName: found } };
    return { rows: found, candidates: found.length === 0 ? byName : [] };
  }

  /** A proven column outranks one that only has the heading of an id. */
  private studentsIdentified({ parsed, ids }: Clues): readonly Row[] {
    const { columns, rows } = this.roster;
    const rowsWith = (chosen: readonly number[]): readonly Row[] =>
      rows.filter((row) => chosen.some((at) => hasId(row, at, ids)));
    const inProven = rowsWith(this.proven);
    // Moodle's participant numbers differ for each assignment, so few other lists have them.
    if (inProven.length > 0 || parsed?.platform === 'moodle') return inProven;
    return rowsWith([...columns.keys()].filter((at) => idName.test(columns[at]!)));
  }

  /** The one student, or the namesakes, that it names. Empty for a name that different people share, such as a section's. */
  private studentsNamed({ named }: Clues): readonly Row[] {
    const isOneName = (rows: readonly Row[]): boolean =>
      new Set(rows.map((row) => labelOf(this.roster, row))).size === 1;
    return named.find(isOneName) ?? [];
  }

  /** Whether the roster's numbers are not Canvas's: some files name a student, but none has that student's number. */
  private areOtherNumbers({ parsed }: Clues): boolean {
    if (parsed?.platform !== 'canvas' || this.proven.length > 0) return false;
    return this.clues.some(
      (other) => other.parsed?.platform === 'canvas' && this.studentsNamed(other).length > 0,
    );
  }
}

/** A part of a student's name fits them, although it may be all of another's first name. */
function fitsName(row: Row, { names, named }: Clues): boolean {
  if (named.flat().includes(row)) return true;
  const own = row.flatMap(wordsOf);
  return names.map(wordsOf).some((words) => words.length > 0 && words.every((word) => own.includes(word)));
}

function hasId(row: Row, column: number, ids: readonly string[]): boolean {
  return ids.includes(idOf(row[column] ?? ''));
}

/** Whether the cell has an id of the same kind as one of the submission's, but not the same. */
function hasOtherId(row: Row, column: number, { parsed, submitter, ids }: Clues): boolean {
  const cell = idOf(row[column] ?? '');
  if (!/^\d+$/.test(cell) || ids.includes(cell)) return false;
  // A number in a name that a student chose may be a year or a course, unless it is as long as an id.
  const isCertain = parsed?.platform !== undefined || submitter !== undefined;
  return ids.some((id) => /^\d+$/.test(id) && (isCertain || id.length === cell.length));
}
