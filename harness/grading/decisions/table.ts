/** Parses the teacher's table of decisions, as spreadsheets save it in English or Spanish. */
import Papa from 'papaparse';
import { visible } from '../../../reports/data/text.ts';
import { isPlaceholder } from '../../../reports/grade/decisionWords.ts';
import { UsageError } from '../../contract/exit.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { Amount } from '../../contract/storedDecisions.ts';
import { csvLine, delimiters, plainText } from '../../text/spreadsheet.ts';
import type { Row } from '../exports/cells.ts';
import { squashed } from '../exports/rowIndex.ts';
import { amountIn, isDate } from './amount.ts';

/** A row as the teacher wrote it. Its names have not been looked up. */
export interface DecisionRow {
  /** As a spreadsheet numbers it, from 1. */
  readonly row: number;
  readonly submission: string;
  readonly item: string;
  readonly amount: Amount;
  readonly reason: string;
  /** The one that the teacher uses. */
  readonly decimalSign: string;
  readonly source: Source;
}

/** A line of the file, and how it is read. */
interface Source {
  readonly cells: Row;
  readonly header: Row;
  readonly separator: string;
}

/** A row above the headings that is either a malformed decision or a long title. */
interface UnreadRow extends Pick<DecisionRow, 'row' | 'submission'> {
  readonly why: Phrase;
}

export interface DecisionTable {
  readonly separator: string;
  readonly rows: readonly DecisionRow[];
  readonly unread: readonly UnreadRow[];
}

/** The accepted headings of each column, without case and accents. */
const headings = {
  submission: ['submission', 'student', 'team', 'entrega', 'estudiante', 'alumno', 'equipo'],
  item: ['item', 'criterio'],
  points: ['points', 'puntos', 'puntuacion'],
  reason: ['reason', 'motivo', 'razon', 'justificacion'],
} as const;

type Column = keyof typeof headings;
const columns = Object.keys(headings) as readonly Column[];

/** The separator is the one under which some row has all the headings. `file` is only for errors. Throws UsageError. */
export function parseDecisions(text: string, file: string): DecisionTable {
  const lines = text.replace(/\r\n?/g, '\n');
  for (const separator of delimiters) {
    const { data, errors } = Papa.parse<string[]>(lines, { delimiter: separator, newline: '\n' });
    const headerAt = data.findIndex(isHeader);
    if (headerAt < 0) continue;
    const [error] = errors;
    if (error !== undefined) throw badRow(file, (error.row ?? 0) + 1, message('decisions.quotes'));
    const rows: DecisionRow[] = [];
    const unread: UnreadRow[] = [];
    // Sorting may have put rows above the header. Rows that are pasted from a grading's output bring their own, whose order may differ.
    let header = data[headerAt]!;
    for (const [at, cells] of data.entries()) {
      if (isHeader(cells)) header = cells;
      if (cells === header || isBlank(cells)) continue;
      const source = { cells, header, separator };
      const read = rowOf(source, at + 1);
      if (!('why' in read)) rows.push(read);
      else if (at > headerAt) throw badRow(file, read.row, read.why);
      else if (!isTitle(source)) unread.push(read);
    }
    return { separator, rows, unread };
  }
  throw new UsageError(message('decisions.no-header', { file }));
}

function rowOf(source: Source, row: number): DecisionRow | UnreadRow {
  const { cells, header, separator } = source;
  const cell = (column: Column): string => cellOf(source, column);
  const unread = (why: Phrase): UnreadRow => ({ row, submission: cell('submission'), why });
  // An unquoted `4,5` between commas must not be read as 4.
  if (!isBlank(cells.slice(header.length))) return unread(message('decisions.extra-cells'));
  const empty = columns.find((column) => cell(column) === '');
  if (empty !== undefined)
    return unread(
      message('decisions.empty-cell', { column: visible(header[indexOf(empty, header)!]!.trim()) }),
    );
  const [points, reason] = [cell('points'), cell('reason')];
  const amount = amountIn(points);
  if (amount === undefined)
    return unread(
      message(isDate(points) ? 'decisions.date' : 'decisions.not-points', { text: visible(points) }),
    );
  if (!/\p{L}/u.test(reason)) return unread(message('decisions.not-a-reason', { text: visible(reason) }));
  if (isPlaceholder(reason)) return unread(message('decisions.placeholder', { text: reason }));
  const decimalSign = /[.,]/.exec(points)?.[0] ?? (separator === ';' ? ',' : '.');
  return { row, submission: cell('submission'), item: cell('item'), amount, reason, decimalSign, source };
}

/** The row as a line of its table, with some cells replaced. */
export function rewritten({ source }: DecisionRow, changes: Partial<Record<Column, string>>): string {
  const cells = [...source.cells];
  for (const column of columns) {
    const changed = changes[column];
    // A spreadsheet would divide `-1/5`.
    if (changed !== undefined) cells[indexOf(column, source.header)!] = plainText(changed);
  }
  return csvLine(cells, source.separator);
}

function cellOf({ cells, header }: Source, column: Column): string {
  return cells[indexOf(column, header)!]?.trim() ?? '';
}

/** Whether a row is too short for a decision, under any separator, and has no points. */
function isTitle(source: Source): boolean {
  const parts = source.cells.flatMap((cell) => cell.split(/[,;\t|]/)).filter((part) => part.trim() !== '');
  return parts.length < 3 && amountIn(cellOf(source, 'points')) === undefined;
}

/** Earlier headings take precedence, so that a table may have `student` beside `submission`. */
function indexOf(column: Column, header: Row): number | undefined {
  const names = header.map(squashed);
  return headings[column].map((heading) => names.indexOf(heading)).find((at) => at >= 0);
}

function isHeader(cells: Row): boolean {
  return columns.every((column) => indexOf(column, cells) !== undefined);
}

function isBlank(cells: Row): boolean {
  return cells.every((cell) => cell.trim() === '');
}

function badRow(file: string, row: number, why: Phrase): UsageError {
  return new UsageError(message('decisions.bad-row', { file, row, why }));
}
