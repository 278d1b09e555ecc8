/** What the students' rows of a class list have in common. Headings and totals are recognized by lacking it. */
import type { Row } from './cells.ts';

/** Whether the cell holds an email address, or a number with more digits than any grade. */
export function isIdentifier(cell = ''): boolean {
  return /@|\d{4}/.test(cell);
}

export function isFilled(cell = ''): boolean {
  return cell.trim() !== '';
}

export function hasLetters(cell: string): boolean {
  return /\p{L}/u.test(cell);
}

/** The indexes of the columns in which every cell passes the test. There must be at least one row. */
export function columnsWhere(rows: readonly Row[], holds: (cell: string) => boolean): readonly number[] {
  return [...rows[0]!.keys()].filter((at) => rows.every((row) => holds(row[at] ?? '')));
}
