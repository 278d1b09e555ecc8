/** Finds the columns of a roster that receive the grades. */
import { UsageError } from '../../contract/exit.ts';
import type { RosterScale } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import {
  isMaximumName,
  maximumColumn,
  maximumInHeading,
  mayStateScale,
  possibleGradeColumns,
} from './columnMaximum.ts';
import { numberIn, type Row } from './cells.ts';
import {
  assignmentId,
  commonCell,
  isPointsPossibleRow,
  moodleScaleColumn,
  type ClassRoster,
} from './roster.ts';

/** Column indexes; -1 if the roster has no such column. */
export interface GradeColumns {
  readonly grade: number;
  readonly feedback: number;
  /**
   * The maximum grade on the roster's scale; undefined if it is unknown. A plain list without a scale gets the points
   * of the `rubric`, and a column with their maximum.
   */
  readonly maximum: (row: Row) => number | 'rubric' | undefined;
  readonly scale: RosterScale;
}

type Found = Omit<GradeColumns, 'scale'>;

/** The heading of the grade column that is appended to a roster without one. */
export const addedColumn = 'score';

/** The flags that describe the grade column. */
export interface ColumnChoice {
  readonly column?: string | undefined;
  readonly outOf?: number | undefined;
}

/** Column names, in English and Spanish. */
const gradeName = /^(grade|score|mark|nota|calificaci[oó]n|puntuaci[oó]n)$/i;
const trailingScale = /\s*(?:[([][^)\]]*[)\]]|\/\s*[\d.,]+|%)$/;
const feedbackName =
  /^(feedback( comments)?|retroalimentaci[oó]n|comentarios( de (la )?retroalimentaci[oó]n)?)$/i;
/** Most translations of Moodle's "Feedback comments" have one of these. */
const moodleFeedbackName = /feedback|retroali|retroacci|rétroaction/i;
/** Moodle's gradebook, unlike its worksheet, exports a grade without its maximum. */
const displayType = /\((real|percentage|letter|porcentaje|letra)\)$/i;

/** Throws UsageError. */
export function gradeColumns(roster: ClassRoster, { column, outOf }: ColumnChoice = {}): GradeColumns {
  const names = roster.columns.map((name) => name.trim());
  const found = (roster.platform === 'canvas' ? canvasColumns : listColumns)(roster, names, column);
  const maximum = outOf === undefined ? found.maximum : (): number => outOf;
  const all = new Set(roster.rows.map(maximum));
  const maxima = [...all].filter((one) => typeof one === 'number').sort((one, other) => one - other);
  const stated = outOf === undefined ? 'roster' : 'out-of';
  const source = maxima.length > 0 ? stated : all.has('rubric') ? 'rubric' : 'unknown';
  return { ...found, maximum, scale: { column: names[found.grade] ?? addedColumn, source, maxima } };
}

function canvasColumns({ below, headings }: ClassRoster, names: Row, chosen: string | undefined): Found {
  const assignments = names.filter((name) => assignmentId.test(name));
  // Canvas also imports by title. An assignment with an id goes before another column of its name.
  const isListed = chosen === undefined || assignments.some((name) => isNamed(name, chosen));
  const grade = chooseColumn(headings, names, isListed ? assignments : names, chosen);
  return { grade, feedback: -1, maximum: () => positive(below.find(isPointsPossibleRow)?.[grade]) };
}

function listColumns(
  { headings, rows, platform }: ClassRoster,
  names: Row,
  chosen: string | undefined,
): Found {
  const isMoodle = platform === 'moodle';
  const scale = isMoodle ? moodleScaleColumn(names, rows) : -1;
  const byName = usualColumn(names);
  const usual = byName < 0 && scale >= 0 ? scale - 1 : byName;
  const grade = chosen === undefined ? usual : chooseColumn(headings, names, names, chosen);
  const next = grade < 0 ? undefined : numberIn(commonCell(rows, grade + 1) ?? '');
  const named = maximumColumn(names, rows, grade);
  const max = named < 0 && isMoodle && next !== undefined ? grade + 1 : named;
  const feedback = isMoodle
    ? names.findIndex((name, at) => feedbackName.test(name) || (at > grade && moodleFeedbackName.test(name)))
    : feedbackColumn(names, rows, grade);
  // The same number after every grade may be a maximum, under a name in another language.
  const hasScale =
    (grade >= 0 && (isMoodle || names.some(isMaximumName))) ||
    next !== undefined ||
    mayStateScale(names[grade] ?? '') ||
    displayType.test(names[grade] ?? '');
  const inHeading = maximumInHeading(names[grade] ?? '');
  return {
    grade,
    feedback,
    maximum: (row) => inHeading ?? (max >= 0 ? positive(row[max]) : hasScale ? undefined : 'rubric'),
  };
}

/** `Nota`, or else the only heading that adds nothing but a scale, as `Nota (0-10)` does. */
function usualColumn(names: Row): number {
  const plain = names.findIndex((name) => gradeName.test(name));
  const scaled = names.filter(
    (name) => maximumInHeading(name) !== undefined && gradeName.test(name.replace(trailingScale, '')),
  );
  return plain < 0 && scaled.length === 1 ? names.indexOf(scaled[0]!) : plain;
}

/** If each assignment has its own feedback, that follows its grades. */
function feedbackColumn(names: Row, rows: readonly Row[], grade: number): number {
  const all = [...names.keys()].filter((at) => feedbackName.test(names[at]!));
  const following = all.find((at) => at > grade);
  if (following !== undefined) return following;
  const [firstGrade = grade] = possibleGradeColumns(names, rows, grade);
  return all.findLast((at) => at < firstGrade) ?? -1;
}

function positive(cell = ''): number | undefined {
  return numberIn(cell) || undefined;
}

/** Under a header of two rows, either heading also names a column. One that spans several names the first, if that is for grades. */
function headingsOf([upper = [], lower = []]: readonly Row[], at: number): Row {
  const cellIn = (row: Row, column: number): string => row[column]?.trim() ?? '';
  const own = cellIn(lower, at);
  const spansSeveral = own !== '' && cellIn(upper, at + 1) === '' && cellIn(lower, at + 1) !== '';
  const isForGrades = gradeName.test(own.replace(trailingScale, ''));
  return spansSeveral && !isForGrades ? [own] : [cellIn(upper, at), own];
}

function isNamed(name: string, chosen: string | undefined): boolean {
  const wanted = chosen?.trim().toLowerCase();
  return [name, name.replace(assignmentId, '')].some((form) => form.toLowerCase() === wanted);
}

function chooseColumn(
  headings: readonly Row[],
  names: readonly string[],
  candidates: readonly string[],
  chosen: string | undefined,
): number {
  const matches = (name: string): boolean => isNamed(name, chosen);
  const hasHeading = (name: string): boolean => headingsOf(headings, names.indexOf(name)).some(matches);
  const named = candidates.filter(candidates.some(matches) ? matches : hasHeading);
  const [only, other] = chosen === undefined ? candidates : named;
  if (only !== undefined && other === undefined) return names.indexOf(only);
  if (candidates.length === 0) throw new UsageError(message('no-assignment'));
  const problem =
    chosen === undefined ? message('several-assignments') : message('ambiguous-column', { chosen });
  throw new UsageError(message('choose-column', { problem, candidates: candidates.join('; ') }));
}
