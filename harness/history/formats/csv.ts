/**
 * Reads tables: a header, then one operation or event per row. Cells are separated by commas, semicolons, tabs or bars and
 * may be quoted as in RFC 4180.
 */
import { cellsOf, delimiters, isRule } from '../../text/spreadsheet.ts';
import { defaultReading } from '../columns/events.ts';
import { rejecting, type RejectAt } from '../historyWriter.ts';
import type { ByteSource } from './byteWindow.ts';
import { withBytesOf } from './fileBytes.ts';
import type { HistoryFormat, HistoryRead } from './format.ts';
import { linesOf, notUtf8, type Line } from './lines.ts';
import { withinNesting } from './nesting.ts';
import { literalOf } from '../tables/cells.ts';
import type { Mapping } from '../tables/mapping.ts';
import { readTable } from '../tables/readTable.ts';
import { columnsOf } from '../tables/roles.ts';
import { Table, type Row } from '../tables/table.ts';
import { withoutTotals } from '../tables/totals.ts';

/** Titles and empty lines may precede the header. */
const titlesMax = 20;
const cellsMin = 3;
/** A database console's row count, or the end of a Markdown code block. */
const footer = /^(?:\(?\d+ rows?(?: in set\b.*)?\)?|```)\r?$/;
/** Stops an unclosed quote from consuming the rest of the file. */
const cellLinesMax = 100;

interface CellRow {
  readonly line: number;
  readonly cells: readonly string[];
}

/** Reads a table. `file` is used in messages. O(bytes), plus sorting if the rows are operations. */
export function readCsv(file: string, source: ByteSource, mapping?: Mapping): HistoryRead {
  const { table, warnings } = withoutTotals(Table.of(file, rowsOfTable(file, source)), mapping?.columns);
  const read = readTable(table, mapping, true);
  return { ...read, warnings: [...warnings, ...read.warnings] };
}

function* rowsOfTable(file: string, source: ByteSource): Generator<Row, undefined> {
  const reject = rejecting(file);
  const lines = linesOf(source, reject);
  const { names, delimiter, line } =
    headerIn(lines) ?? reject(1, `expected a table with a header row such as ${example}`);
  const duplicate = names.find((name, at) => name !== '' && names.indexOf(name) < at);
  if (duplicate !== undefined) reject(line, `duplicate column '${duplicate}'`);
  for (const row of cellRows(lines, delimiter, reject)) {
    const isComment = row.cells.length < names.length && row.cells[0]?.startsWith('#') === true;
    if (isComment || row.cells.every((cell) => isRule.test(cell))) continue;
    if (row.cells.length > names.length && row.cells.slice(names.length).some((cell) => cell.trim() !== ''))
      reject(row.line, `expected ${names.length} cells as in line ${line}, found ${row.cells.length}`);
    const fields = withinNesting(file, row.line, () =>
      names.map((name, at) => [name, literalOf(row.cells[at]?.trim() ?? '')] as const),
    );
    yield { line: row.line, fields: Object.fromEntries(fields) };
  }
}

const example = 'process,op,key,value,output,start,end';

interface Header {
  readonly names: readonly string[];
  readonly delimiter: string;
  readonly line: number;
}

/** The first line with several cells. */
function headerIn(lines: Iterator<Line>): Header | undefined {
  for (let seen = 0; seen < titlesMax; seen++) {
    const next = lines.next();
    const isSkipped = next.done === true || /^(?:#|```)/.test(next.value.text);
    const header = isSkipped ? undefined : headerOf(next.value);
    if (header !== undefined) return header;
  }
  return undefined;
}

function headerOf({ text, number }: Line): Header | undefined {
  const widths = delimiters.map((delimiter) => ({ delimiter, cells: cellsOf(text, delimiter).cells }));
  const widest = widths.reduce((a, b) => (b.cells.length > a.cells.length ? b : a));
  const names = widest.cells.map((name) => name.trim());
  while (names.at(-1) === '') names.pop();
  if (names.length < cellsMin || names.filter((name) => name !== '').length < cellsMin) return undefined;
  return { names, delimiter: widest.delimiter, line: number };
}

function isHeader(names: readonly string[]): boolean {
  const { f, start, end, process } = columnsOf(names);
  return f !== undefined && ((start !== undefined && end !== undefined) || process !== undefined);
}

/** Rows whose quoted cells may span several lines. */
function* cellRows(lines: Iterator<Line>, delimiter: string, reject: RejectAt): Generator<CellRow> {
  for (let next = lines.next(); next.done !== true; next = lines.next()) {
    const { number, isBroken = false } = next.value;
    if (isBroken) reject(number, notUtf8);
    let { text } = next.value;
    if (footer.test(text)) continue;
    let row = cellsOf(text, delimiter);
    while (row.isOpen) {
      const more = lines.next();
      if (more.done === true || more.value.number - number > cellLinesMax)
        return reject(number, 'a quoted cell has no closing quote');
      text += `\n${more.value.text}`;
      row = cellsOf(text, delimiter);
    }
    yield { line: number, cells: row.cells };
  }
}

export const csv: HistoryFormat = {
  name: 'csv',
  meaning: `a table with a header row such as ${example}`,
  readings: [{ of: 'operations', reading: defaultReading }],
  recognises: (file, head) =>
    /\.(?:csv|tsv|tab)(?:\.gz)?$/i.test(file) ||
    (!/^\s*[[({;#<]/.test(head) &&
      head.split('\n', titlesMax).some((text) => isHeader(headerOf({ text, number: 1 })?.names ?? []))),
  read: (file, onBytes, mapping) => withBytesOf(file, (source) => readCsv(file, source, mapping), onBytes),
  rows: rowsOfTable,
};
