/**
 * Finds the headings of a class list. Titles may come before them, and they may take two rows:
 *
 *     Distributed Systems,,,
 *     Student,,Lab 1,Lab 2
 *     ID,Name,Points,Points
 *
 * A row that may be a student's stays one, since that costs only a line among the missing submissions.
 */
import type { Row } from './cells.ts';
import { columnsWhere, hasLetters, isFilled, isIdentifier } from './rosterRows.ts';
import { withoutTotals } from './rosterTotals.ts';

/** The rows that hold the headings. */
export interface Header {
  /** The index of the first. */
  readonly start: number;
  /** The index of the row after the last. */
  readonly end: number;
}

/** The table is taken to reach its full width within this many rows. */
const titleRowsMax = 20;

/** Common headings of the columns that say who a student is, in English and Spanish. */
const nameHeading =
  /^\s*((first|last|full|given|family|student) ?)?(name|surname|nombres?|apellidos?( [mp]aterno)?|e-?mail|correo|id)\s*$/i;

/** The header is the first row that is about as wide as the table, with the row above or below it if that has headings too. */
export function headerIn(table: readonly Row[]): Header | undefined {
  const widths = table.map((row) => row.filter(isFilled).length);
  const tableWidth = Math.max(0, ...widths.slice(0, titleRowsMax));
  // A single cell is a title, unless the table has only one column.
  const widthMin = tableWidth > 1 ? Math.max(2, tableWidth / 2) : 1;
  const at = widths.findIndex((width) => width >= widthMin);
  if (at < 0) return undefined;

  const below = table.slice(at + 1);
  if (below.length > 0 && continuesHeader(below[0]!, withoutTotals(below.slice(1))))
    return { start: at, end: at + 2 };
  if (at > 0 && completesHeader(table[at - 1]!, table[at]!, below)) return { start: at - 1, end: at + 1 };
  return { start: at, end: at + 1 };
}

/** Whether the row below the headings is nobody's: it has more headings, or lacks all that tells the students apart. */
function continuesHeader(row: Row, students: readonly Row[]): boolean {
  if (students.length === 0 || row.some((cell) => cell.includes('@'))) return false;
  const identifying = columnsWhere(students, isIdentifier);
  if (identifying.some((at) => isIdentifier(row[at]))) return false;
  if (row.some((cell) => nameHeading.test(cell))) return true;
  // GitHub Classroom knows only the identifier of a student who has not joined yet.
  if (isFilled(row[0])) return false;
  const worded = columnsWhere(students, hasLetters).filter((at) => !isUniform(students, at));
  const personal = [...identifying, ...worded];
  return personal.length > 0 && !personal.some((at) => isFilled(row[at]));
}

/** Whether the column is the same for all students, as the name of their course is. */
function isUniform(rows: readonly Row[], at: number): boolean {
  return rows.length > 1 && rows.every((row) => row[at] === rows[0]![at]);
}

/**
 * Whether `upper` is the first row of a two-row header, and not a title such as `Grades 2026`. It is if it names a column whose cell in
 * `lower` is empty, or if it tells equal headings apart, as `Lab 1` and `Lab 2` do above `Points` and `Points`.
 */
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
 * The names of `length` columns under a header of one or two rows. Two headings are joined, as in `Lab 1 Points`. But one that spans
 * several columns is left out where the lower heading is unique, so that `Student` above `ID` is just `ID`.
 */
export function namesUnder([upper = [], lower]: readonly Row[], length: number): Row {
  if (lower === undefined) return Array.from({ length }, (_, at) => upper[at] ?? '');
  // A spreadsheet exports a merged cell as its first cell and empty ones.
  const continuesMerged = (at: number): boolean => !isFilled(upper[at]) && isFilled(lower[at]);
  const names: string[] = [];
  let above = '';
  for (let at = 0; at < length; at++) {
    if (!continuesMerged(at)) above = upper[at]?.trim() ?? '';
    const own = lower[at]?.trim() ?? '';
    const isUnique = own !== '' && lower.filter((cell) => cell.trim() === own).length === 1;
    const isUnderMerged = continuesMerged(at) || continuesMerged(at + 1);
    names.push(isUnderMerged && isUnique ? own : `${above} ${own}`.trim());
  }
  return names;
}
