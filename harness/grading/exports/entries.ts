/**
 * Decides what to enter in a roster's grade and feedback cells. A platform imports every changed cell, so a cell is
 * changed only if it is empty or holds what an earlier grading entered.
 */
import { createHash } from 'node:crypto';
import { legible } from '../../../reports/data/text.ts';
import { onScale, type EnteredMark, type NotEntered } from '../../contract/enteredMark.ts';
import type { SubmissionGrade } from '../../contract/grading.ts';
import { plainText } from '../../text/spreadsheet.ts';
import { feedbackOf } from './feedback.ts';
import type { GradeColumns } from './gradeColumns.ts';
import type { RosterMatch } from './matchRoster.ts';
import { numberIn, type Row } from './cells.ts';
import type { ClassRoster } from './roster.ts';

export interface MatchedRoster {
  /** Absolute path. */
  readonly file: string;
  readonly roster: ClassRoster;
  readonly matched: RosterMatch;
  readonly columns: GradeColumns;
  /** Also replace grades that the teacher entered. */
  readonly replaceGrades?: boolean | undefined;
  /** The fingerprints of cells that earlier gradings entered. */
  readonly entered?: readonly string[] | undefined;
}

/** For one row. A cell that is undefined stays as it is. */
export interface Entry {
  readonly grade?: SubmissionGrade;
  /** With a decimal point. */
  readonly score?: string;
  /** The same as a number, with its scale. */
  readonly entered?: EnteredMark;
  readonly comment?: string;
  readonly notEntered: readonly NotEntered['why'][];
  readonly fingerprints: readonly string[];
}

export function entryFor(
  row: Row,
  grades: readonly SubmissionGrade[],
  language: string,
  matchedRoster: MatchedRoster,
): Entry {
  const { roster, matched, columns } = matchedRoster;
  const own = (matched.submissionsOf.get(row) ?? []).map((one) => grades.find(({ name }) => name === one));
  const [grade] = own;
  if (grade === undefined || own.includes(undefined)) return { notEntered: [], fingerprints: [] };
  if (
    own.some(
      (other) =>
        other?.score !== grade.score || other.max !== grade.max || other.needsPerson !== grade.needsPerson,
    )
  )
    return { notEntered: ['several'], fingerprints: [] };

  const fingerprint = (cell: string): string => fingerprintOf(row, cell, matchedRoster);
  const isSame = (column: number, text: string): boolean =>
    fingerprint(row[column] ?? '') === fingerprint(text);
  const maximum = columns.maximum(row);
  const entered = scaled(grade, maximum);
  const score = maximum === 'rubric' ? String(grade.score) : entered?.mark.toFixed(2);
  const obstacleOf = (): NotEntered['why'] | undefined => {
    if (grade.needsPerson) return grade.isInDoubt ? 'decision' : 'withheld';
    if (hasOtherMaximum(grade, grades, matched)) return 'maxima';
    if (score === undefined) return 'scale';
    return holdsTeachersGrade(row, matchedRoster) && !isSame(columns.grade, score) ? 'grade-kept' : undefined;
  };
  const obstacle = obstacleOf();
  const feedback = legible(feedbackOf(grade, language));
  const comment = plainText(roster.platform === 'moodle' ? asHtml(feedback) : feedback);
  const isCommentFree = isFree(row, columns.feedback, matchedRoster) || isSame(columns.feedback, comment);
  const cells = {
    ...(obstacle === undefined && score !== undefined && { score }),
    ...(isCommentFree && { comment }),
  };
  return {
    grade,
    ...cells,
    ...(obstacle === undefined && entered && { entered }),
    notEntered: [
      ...(obstacle === undefined ? [] : ([obstacle] as const)),
      ...(isCommentFree || comment === '' ? [] : ['comment-kept' as const]),
    ],
    fingerprints: Object.values(cells)
      .filter((cell) => cell !== '')
      .map(fingerprint),
  };
}

/** Whether a classmate is marked out of another maximum. On one scale, whoever was asked for less would then get more. */
function hasOtherMaximum(
  { max }: SubmissionGrade,
  grades: readonly SubmissionGrade[],
  { submissionsOf }: RosterMatch,
): boolean {
  const others = new Set(grades.filter((other) => other.max !== max).map(({ name }) => name));
  return submissionsOf.values().some((names) => names.some((name) => others.has(name)));
}

/** What full marks are in the rows of a submission's students, as far as the roster has a scale. */
export function maximaOf(submission: string, { matched, columns }: MatchedRoster): readonly number[] {
  const rows = [...matched.submissionsOf].flatMap(([row, names]) =>
    names.includes(submission) ? [row] : [],
  );
  return [...new Set(rows.map(columns.maximum))].filter((maximum) => typeof maximum === 'number');
}

/** Whether the row's grade is one that a grading may not replace. */
export function holdsTeachersGrade(row: Row, matchedRoster: MatchedRoster): boolean {
  return matchedRoster.replaceGrades !== true && !isFree(row, matchedRoster.columns.grade, matchedRoster);
}

function isFree(row: Row, column: number, matchedRoster: MatchedRoster): boolean {
  const cell = row[column]?.trim() ?? '';
  return /^-?$/.test(cell) || (matchedRoster.entered ?? []).includes(fingerprintOf(row, cell, matchedRoster));
}

function fingerprintOf(row: Row, cell: string, { roster, columns }: MatchedRoster): string {
  // Moodle's second column may be the status, which an import changes.
  const student = row.slice(0, roster.platform === 'moodle' || columns.grade === 1 ? 1 : 2);
  return createHash('sha256')
    .update(JSON.stringify([student, numberIn(cell) ?? cell.trim()]))
    .digest('hex')
    .slice(0, 16);
}

/** The score on the roster's scale, if that is known. */
function scaled(grade: SubmissionGrade, maximum: number | 'rubric' | undefined): EnteredMark | undefined {
  if (maximum === 'rubric') return { mark: grade.score, outOf: grade.max };
  return maximum === undefined || grade.max === 0 ? undefined : onScale(grade, maximum);
}

/** Moodle stores a comment as HTML, and feedback quotes what the program returned. */
function asHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('\n', '<br>');
}
