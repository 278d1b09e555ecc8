/** Recognizes the rows of totals that spreadsheets add below a table. A row that may be an operation is never one. */
import type { Json } from '../../base/json.ts';
import { columnsOf, type Columns } from './roles.ts';
import type { Table } from './table.ts';

/** In the languages that column names may have, and with Markdown's emphasis. */
const label =
  /^[*_]*(?:(?:grand |sub-?)?tota(?:l|ls|les?|is|ux|li)|sum|suma|soma|somma|somme|summe|gesamt\p{L}*|average|avg|mean|count|min|max|σ|∑)(?:[*_:]*$|[ :])/iu;
const isLabel = (cell: Json): boolean => typeof cell === 'string' && label.test(cell);

/** A total, an average, a count and so on. */
const rowsMax = 6;

/** The table without its final rows of totals, and a warning for each of them. */
export function withoutTotals(table: Table, chosen?: Columns): { table: Table; warnings: string[] } {
  const columns = columnsOf(table.names, chosen);
  let { length } = table;
  while (length > Math.max(1, table.length - rowsMax) && holdsTotals(table, columns, length - 1)) length--;
  return {
    table: length === table.length ? table : table.head(length),
    warnings: table.lines.slice(length).map((line) => `${table.file}:${line}: skipped a row of totals`),
  };
}

function holdsTotals(table: Table, columns: Columns, row: number): boolean {
  const above = (name: string | undefined): Json[] =>
    Array.from({ length: row }, (_, at) => table.cell(name, at));
  const isBlankOrTotal = (name: string | undefined): boolean =>
    table.cell(name, row) === null || summarises(table.cell(name, row), above(name));
  const filled = table.names.filter((name) => table.cell(name, row) !== null);
  const labelled = filled.find((name) => isLabel(table.cell(name, row)));
  const { f = labelled } = columns;
  const operation = table.cell(f, row);
  if (operation !== null && above(f).includes(operation)) return false;
  // A key or a client may be called "total", but then other rows usually mention it too.
  if (labelled === undefined || above(labelled).includes(table.cell(labelled, row)))
    return filled.length > 0 && filled.every(isBlankOrTotal);
  if (!isLabel(operation)) return isBlankOrTotal(f);
  // An operation may be called "total" or "count" too, but it has a time or a client of its own.
  const identity = columns.start ?? columns.end ?? columns.time ?? columns.process;
  return identity !== undefined && isBlankOrTotal(identity);
}

/** Whether a cell is the sum or the count of these cells, or a formula that a spreadsheet has not evaluated. */
function summarises(cell: Json, cells: readonly Json[]): boolean {
  if (typeof cell === 'string' && /^=[A-Z]+\(/i.test(cell)) return true;
  const filled = cells.filter((one) => one !== null);
  const sum = filled.reduce((total: number, one) => total + (numberIn(one) || 0), 0);
  const value = numberIn(cell);
  // Adding fractions in another order changes the last digits.
  return value === filled.length || Math.abs(value - sum) <= 1e-9 * Math.abs(sum);
}

/** NaN unless the cell starts with a number. */
const numberIn = (cell: Json): number =>
  typeof cell === 'number' ? cell : typeof cell === 'string' ? parseFloat(cell.replace(',', '.')) : NaN;
