/**
 * Recognizes the rows at the end of a class list that sum up the others, such as `Average,,7.5`. A row that may be a student's stays
 * one, since that costs only a line among the missing submissions.
 */
import { numberIn, type Row } from './cells.ts';
import { columnsWhere, hasLetters, isFilled, isIdentifier } from './rosterRows.ts';

const summaryRowsMax = 20;

/** What such rows are called, in English and Spanish. */
const summaryLabel =
  /^((class|grand) )?(totals?|totales|sum|suma|average|avg|mean|median|count|promedio|media|mediana)( (general|del grupo))?\s*:?$/i;

/** The labels of summaries that are also people's names. */
const namelikeLabel = /^(suma?|mean|media)$/i;

/** The students' rows. `rows` are all that follow the header. */
export function withoutTotals(rows: readonly Row[]): readonly Row[] {
  const rowsMin = Math.max(1, rows.length - summaryRowsMax);
  for (let count = rowsMin; count < rows.length; count++) {
    const students = rows.slice(0, count);
    if (rows.slice(count).every((row) => isSummary(row, students))) return students;
  }
  return rows;
}

/** A summary says so, or else it leaves out what every student has, and its numbers are computed from theirs. */
function isSummary(row: Row, students: readonly Row[]): boolean {
  if (hasOwnIdentifier(row, students)) return false;
  const words = row.map((cell) => cell.trim()).filter((cell) => hasLetters(cell) && !isFormula(cell));
  const figures = [...row.keys()].filter((at) => isFormula(row[at]!) || numberIn(row[at]!) !== undefined);
  const computed = figures.filter((at) => isComputed(row, at, students));

  const isLabelled = words.length > 0 && words.every((word) => summaryLabel.test(word));
  if (isLabelled) {
    const mayBeName = words.every((word) => namelikeLabel.test(word));
    return !mayBeName || lacksIdentity(row, students) || computed.length > 0;
  }

  if (!lacksIdentity(row, students)) return false;
  if (figures.length === 0 || computed.length < figures.length) return false;
  // Other words may be a name. One student's grade can equal the mean, but hardly the sum of several.
  return words.length === 0 || figures.some((at) => isSum(row, at, students));
}

/** Whether the row has an id where the students do. The sum of theirs is no id, but their mean can easily be one. */
function hasOwnIdentifier(row: Row, students: readonly Row[]): boolean {
  return columnsWhere(students, isIdentifier).some(
    (at) => isIdentifier(row[at]) && !isFormula(row[at]!) && !isSum(row, at, students),
  );
}

/** Whether the row is empty in a column where every student has an id or a name. */
function lacksIdentity(row: Row, students: readonly Row[]): boolean {
  const personal = [...columnsWhere(students, isIdentifier), ...columnsWhere(students, hasLetters)];
  return personal.some((at) => !isFilled(row[at]));
}

/** Whether the cell is a formula, or the sum, mean or count of its column. */
function isComputed(row: Row, at: number, students: readonly Row[]): boolean {
  if (isFormula(row[at]!) || isSum(row, at, students)) return true;
  const numbers = numbersIn(students, at);
  const figure = numberIn(row[at]!) ?? NaN;
  const roundingMax = Number.isInteger(figure) ? 0.5 : 0.05;
  return figure === students.length || Math.abs(figure - sumOf(numbers) / numbers.length) <= roundingMax;
}

/** Whether the cell is the sum of its column. With fewer than three numbers, that could be chance. */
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

/** Whether the cell is a formula, or the error that the average of an empty column gives. `="0123"` only keeps an id's zeros. */
function isFormula(cell: string): boolean {
  return /^(=(?!")|#¡?DIV\/0!)/.test(cell);
}
