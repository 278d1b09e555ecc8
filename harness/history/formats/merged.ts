/**
 * Merges several files, each with the operations of different clients, into one table. Their times must come from one
 * clock.
 */
import { basename, extname } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { keyText } from '../../specs/describe.ts';
import { HistoryFileError } from '../historyWriter.ts';
import type { MappedTable } from '../tables/mapping.ts';
import { readTable } from '../tables/readTable.ts';
import { columnsOf } from '../tables/roles.ts';
import { Table } from '../tables/table.ts';
import { Times } from '../tables/times.ts';
import { withoutTotals } from '../tables/totals.ts';
import { csv } from './csv.ts';
import { withBytesOf } from './fileBytes.ts';
import type { HistoryFormat, HistoryRead, RowsOf } from './format.ts';
import { sortedByTime } from './timeOrder.ts';
import { Unchecked } from './unchecked.ts';

/** A line number in the merged table is the file's index times this constant, plus the line in that file. */
const linesPerFile = 2 ** 32;

export interface Part {
  readonly file: string;
  readonly format: HistoryFormat;
}

/**
 * A format that reads these files and ignores the name passed to it. Clients in different files are different
 * processes.
 */
export function mergedFormat(parts: readonly [Part, ...Part[]]): HistoryFormat {
  const [{ format }] = parts;
  return {
    ...format,
    read: (name, onBytes, mapping) => {
      const notes: string[] = [];
      const unread: Pick<HistoryRead, 'skipped'> = {};
      const all = Table.of(
        name,
        parts.flatMap((part, at) => {
          const unchecked = new Unchecked();
          const rows = withBytesOf(
            part.file,
            (bytes) => [...readerOf(part)(part.file, bytes, unchecked, mapping)],
            onBytes,
          );
          const { warnings = [] } =
            part.format === csv ? withoutTotals(Table.of(part.file, rows), mapping?.columns) : {};
          notes.push(...warnings, ...unchecked.warnings(part.file));
          Object.assign(unread, unchecked.skipped(part.file));
          return rows
            .slice(0, rows.length - warnings.length)
            .map(({ line, fields }) => ({ line: at * linesPerFile + line, fields }));
        }),
      );
      const { process = 'process' } = columnsOf(all.names, mapping?.columns);
      const table = all.with(process, clientsOf(all, process, parts));
      const found = readTable(table, mapping, format === csv);
      const read = { ...found, ...unread, warnings: [...notes, ...found.warnings] };
      if (read.mapped === undefined) return read;
      rejectIncomparable(read.mapped, format === csv);
      if (read.mapped.mapping.columns.event === undefined) return read;
      const { origin, ...sorted } = sortedByTime(name, read.history, read.warnings);
      return { ...read, ...sorted, lineOf: (index) => read.lineOf?.(origin[index] ?? 0) ?? 1 };
    },
  };
}

/** Names each row's client. A client without a name takes its file's, and a name in several files is qualified. */
function clientsOf(all: Table, column: string, parts: readonly Part[]): (row: number) => string {
  const fileOf = (row: number): string => parts[Math.floor((all.lines[row] ?? 0) / linesPerFile)]?.file ?? '';
  const nameOf = (row: number): string =>
    keyText(all.cell(column, row) ?? basename(fileOf(row), extname(fileOf(row))));
  const firstFiles = new Map<string, string>();
  // A file called `nemesis` holds a client.
  const shared = new Set(['nemesis']);
  for (let row = 0; row < all.length; row++) {
    const name = nameOf(row);
    if (!firstFiles.has(name)) firstFiles.set(name, fileOf(row));
    else if (firstFiles.get(name) !== fileOf(row)) shared.add(name);
  }
  return (row) => {
    const name = nameOf(row);
    return shared.has(name) && all.cell(column, row) !== 'nemesis' ? `${fileOf(row)}:${name}` : name;
  };
}

function readerOf({ file, format: { name, rows } }: Part): RowsOf {
  if (rows !== undefined) return rows;
  throw new UsageError(
    `${file}: only tables and JSON can be merged; concatenate ${name} files and pass --sort time`,
  );
}

/**
 * Only times can order events across files, and a column with a different name in each file would be read as two
 * columns.
 */
function rejectIncomparable({ table, mapping: { columns } }: MappedTable, hasHeader: boolean): void {
  const times = new Times();
  const { names } = table;
  for (let row = 0; row < table.length; row++) {
    if (columns.event !== undefined && times.read(table.cell(columns.time, row)) === undefined)
      table.reject(row, 'merging needs a time on every event; name the time column with --columns time=NAME');
    const missing = hasHeader ? names.find((name) => !table.has(name, row)) : undefined;
    if (missing !== undefined)
      table.reject(row, `merged tables need the same columns, but this one has no '${missing}'`);
  }
}

/** The same error, with a line of the merged table replaced by its own file and line. */
export function inPart(error: unknown, files: readonly string[]): unknown {
  if (!(error instanceof HistoryFileError) || files.includes(error.file)) return error;
  const file = files[Math.floor(error.line / linesPerFile)] ?? error.file;
  return new HistoryFileError(file, error.line % linesPerFile, error.problem);
}
