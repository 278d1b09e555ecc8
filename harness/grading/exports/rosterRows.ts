/**
 * Tells the students of a class list from the rows around them: a second row of headings, and totals at the end. A row that may be
 * a student's stays one, since that costs only a line among the missing submissions.
 */
import { numberIn, type Row } from './cells.ts';

export interface Header {
  /** The indexes of its first row, and of the row after its last. */
  readonly start: number;
  readonly end: number;
}

/** Rows above this one may be titles. */
const titleRowsMax = 20;
/** No grade has as many digits, so such a number identifies somebody. */
const identifier = /@|\d{4}/;
const nameHeading =
  /^\s*((first|last|full|given|family|student) ?)?(name|surname|nombres?|apellidos?( [mp]aterno)?|e-?mail|correo|id)\s*$/i;
/** The labels that are also people's names. */
const namelikeLabel = /^(suma?|mean|media)$/i;
const summaryLabel =
  /^((class|grand) )?(totals?|totales|sum|suma|average|avg|mean|median|count|promedio|media|mediana)( (general|del grupo))?\s*:?$/i;

/** The header is the first row that is about as wide as the table, with the row above or below it if that has headings too. */
export function headerIn(table: readonly Row[]): Header | undefined {
  const widths = table.map((row) => row.filter(isFilled).length);
  const width = Math.max(0, ...widths.slice(0, titleRowsMax));
  const at = widths.findIndex((filled) => filled >= Math.max(width > 1 ? 2 : 1, width / 2));
  if (at < 0) return undefined;
  const [next, ...rest] = table.slice(at + 1);
  if (next !== undefined && continuesHeader(next, withoutTotals(rest))) return { start: at, end: at + 2 };
  const isSecond = at > 0 && completesHeader(table[at - 1]!, table[at]!, table.slice(at + 1));
  return { start: isSecond ? at - 1 : at, end: at + 1 };
}

/** Whether the row below the headings is nobody's: it has more headings, or lacks all that tells the students apart. */
function continuesHeader(row: Row, students: readonly Row[]): boolean {
  if (students.length === 0 || row.some((cell) => cell.includes('@'))) return false;
  const identifying = columnsWhere(students, (cell) => identifier.test(cell));
  if (identifying.some((at) => identifier.test(row[at] ?? ''))) return false;
  if (row.some((cell) => nameHeading.test(cell))) return true;
  // GitHub Classroom knows only the identifier of a student who has not joined yet.
  if (isFilled(row[0])) return false;
  const worded = columnsWhere(students, hasLetters).filter((at) => !isUniform(students, at));
  const personal = [...identifying, ...worded];
  return personal.length > 0 && !personal.some((at) => isFilled(row[at]));
}

/** Whether a sparse row above the headings is no title: it heads a column that they leave out, or tells equal ones apart. */
function completesHeader(upper: Row, lower: Row, students: readonly Row[]): boolean {
  const headsColumn = (at: number): boolean =>
    isFilled(upper[at]) && !isFilled(lower[at]) && students.some((row) => isFilled(row[at]));
  // A title starts in the first column, where the numbers of the rows often have no heading.
  const isNumbered = students[0]?.[0]?.trim() === '1';
  if ([...upper.keys()].slice(isNumbered ? 1 : 0).some(headsColumn)) return true;
  const joined = namesUnder([upper, lower], lower.length).filter((_, at) => isFilled(lower[at]));
  const tellsApart = new Set(joined).size > new Set(lower.filter(isFilled)).size;
  return upper.slice(1).some(isFilled) && tellsApart;
}

/**
 * The names of the columns under a header of one or two rows. A spreadsheet exports a merged cell as its first cell and empty ones.
 * Such a group's heading is left out where the lower heading is unique, so that `Student` above `ID` is just `ID`.
 */
export function namesUnder([upper = [], lower]: readonly Row[], length: number): Row {
  if (lower === undefined) return Array.from({ length }, (_, at) => upper[at] ?? '');
  const isInGroup = (at: number): boolean => !isFilled(upper[at]) && isFilled(lower[at]);
  let group = '';
  return Array.from({ length }, (_, at) => {
    const own = lower[at]?.trim() ?? '';
    if (!isInGroup(at)) group = upper[at]?.trim() ?? '';
    const isUnique = own !== '' && lower.filter((cell) => cell.trim() === own).length === 1;
    const isShared = isInGroup(at) || isInGroup(at + 1);
    return isShared && isUnique ? own : `${group} ${own}`.trim();
  });
}

/** Leaves out the rows at the end that sum up the others. */
export function withoutTotals(rows: readonly Row[]): readonly Row[] {
  const rowsMin = Math.max(1, rows.length - titleRowsMax);
  for (let count = rowsMin; count < rows.length; count++) {
    const students = rows.slice(0, count);
    if (rows.slice(count).every((row) => isSummary(row, students))) return students;
  }
  return rows;
}

/** A summary says so, or else it leaves out what every student has, and its numbers are computed from theirs. */
function isSummary(row: Row, students: readonly Row[]): boolean {
  const identifying = columnsWhere(students, (cell) => identifier.test(cell));
  // An id can easily be the mean of the others.
  const isOwnId = (at: number): boolean =>
    identifier.test(row[at] ?? '') && !isFormula(row[at]!) && !isSum(row, at, students);
  if (identifying.some(isOwnId)) return false;
  const words = row.map((cell) => cell.trim()).filter((cell) => hasLetters(cell) && !isFormula(cell));
  const figures = [...row.keys()].filter((at) => isFormula(row[at]!) || numberIn(row[at]!) !== undefined);
  const lacksIdentity = [...identifying, ...columnsWhere(students, hasLetters)].some(
    (at) => !isFilled(row[at]),
  );
  if (words.length > 0 && words.every((cell) => summaryLabel.test(cell))) {
    const mayBeName = words.every((cell) => namelikeLabel.test(cell));
    return !mayBeName || lacksIdentity || figures.some((at) => isComputed(row, at, students));
  }
  // One student's grade can equal the mean, but hardly the sum of several.
  const isProven = words.length === 0 || figures.some((at) => isSum(row, at, students));
  return (
    lacksIdentity && figures.length > 0 && isProven && figures.every((at) => isComputed(row, at, students))
  );
}

/** Whether the cell is a formula, or the sum, mean or count of its column. */
function isComputed(row: Row, at: number, students: readonly Row[]): boolean {
  if (isFormula(row[at]!) || isSum(row, at, students)) return true;
  const numbers = numbersIn(students, at);
  const figure = numberIn(row[at]!) ?? NaN;
  const roundingMax = Number.isInteger(figure) ? 0.5 : 0.05;
  return figure === students.length || Math.abs(figure - sumOf(numbers) / numbers.length) <= roundingMax;
}

function isSum(row: Row, at: number, students: readonly Row[]): boolean {
  const numbers = numbersIn(students, at).filter((number) => number > 0);
  return numbers.length > 2 && Math.abs((numberIn(row[at]!) ?? NaN) - sumOf(numbers)) < 0.01;
}

function numbersIn(rows: readonly Row[], at: number): readonly number[] {
  return rows.flatMap((row) => numberIn(row[at] ?? '') ?? []);
}

function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, number) => sum + number, 0);
}

/** The columns in which every row has such a cell. */
function columnsWhere(rows: readonly Row[], holds: (cell: string) => boolean): readonly number[] {
  return [...rows[0]!.keys()].filter((at) => rows.every((row) => holds(row[at] ?? '')));
}

function isUniform(rows: readonly Row[], at: number): boolean {
  return rows.length > 1 && rows.every((row) => row[at] === rows[0]![at]);
}

function isFilled(cell = ''): boolean {
  return cell.trim() !== '';
}

function hasLetters(cell: string): boolean {
  return /\p{L}/u.test(cell);
}

/** Also what the average of an empty column shows. Not `="0123"`, which only keeps the zeros of an id. */
function isFormula(cell: string): boolean {
  return /^(=(?!")|#¡?DIV\/0!)/.test(cell);
}
