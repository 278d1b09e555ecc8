/** Parses the teacher's table of decisions, as spreadsheets save it in English or Spanish. */
import Papa from 'papaparse';
import { visible } from '../../../reports/data/text.ts';
import { isPlaceholder } from '../../../reports/grade/decisionWords.ts';
import { UsageError } from '../../contract/exit.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { delimiters } from '../../text/spreadsheet.ts';
import type { Row } from '../exports/cells.ts';
import { squashed } from '../exports/rowIndex.ts';

/** A row as the teacher wrote it. Its names have not been looked up. */
export interface DecisionRow {
  /** As a spreadsheet numbers it, from 1. */
  readonly row: number;
  readonly submission: string;
  readonly item: string;
  readonly points: number;
  readonly reason: string;
}

export interface DecisionTable {
  readonly separator: string;
  readonly rows: readonly DecisionRow[];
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
    if (!data.some(isHeader)) continue;
    const [error] = errors;
    if (error !== undefined) throw badRow(file, (error.row ?? 0) + 1, message('decisions.quotes'));
    const rows: DecisionRow[] = [];
    // Rows that are pasted from a grading's output bring their own header, whose order may differ.
    let header: Row | undefined;
    for (const [at, cells] of data.entries()) {
      if (isHeader(cells)) header = cells;
      else if (header !== undefined && !isBlank(cells)) rows.push(rowOf(cells, header, at + 1, file));
    }
    return { separator, rows };
  }
  throw new UsageError(message('decisions.no-header', { file }));
}

function rowOf(cells: Row, header: Row, row: number, file: string): DecisionRow {
  const cell = (column: Column): string => cells[indexOf(column, header)!]?.trim() ?? '';
  // An unquoted `4,5` between commas must not be read as 4.
  if (!isBlank(cells.slice(header.length))) throw badRow(file, row, message('decisions.extra-cells'));
  const empty = columns.find((column) => cell(column) === '');
  if (empty !== undefined) {
    const column = visible(header[indexOf(empty, header)!]!.trim());
    throw badRow(file, row, message('decisions.empty-cell', { column }));
  }
  if (!/^(\d*[.,])?\d+$/.test(cell('points')))
    throw badRow(file, row, message('decisions.not-points', { text: visible(cell('points')) }));
  if (!/\p{L}/u.test(cell('reason')))
    throw badRow(file, row, message('decisions.not-a-reason', { text: visible(cell('reason')) }));
  if (isPlaceholder(cell('reason')))
    throw badRow(file, row, message('decisions.placeholder', { text: cell('reason') }));
  const points = Math.round(100 * Number(cell('points').replace(',', '.'))) / 100;
  return { row, submission: cell('submission'), item: cell('item'), points, reason: cell('reason') };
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
