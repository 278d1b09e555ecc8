/** Completes a mapping from the header and cells of a table. Nothing here depends on a verdict. */
import type { Json } from '../../base/json.ts';
import { keyText } from '../../specs/describe.ts';
import { isTransaction } from '../formats/transactions.ts';
import { inEnglish } from '../inEnglish.ts';
import { withCallsSplit } from './calls.ts';
import { operationNamed, spellsNull } from './cells.ts';
import { rejectUnusableFlags } from './flags.ts';
import type { MappedTable, Mapping } from './mapping.ts';
import { columnsOf, namesOf, rejectMissingColumns, unitOfColumn, type Columns } from './roles.ts';
import { invocationField, isOutcome, statusNamed } from './statuses.ts';
import type { Table } from './table.ts';
import { nanosecondsIn, Times } from './times.ts';

/**
 * `isText` means that the format has no native null. Throws UsageError if a column is missing or ambiguous. O(cells).
 */
export function inferMapping(raw: Table, given: Mapping, isText: boolean): MappedTable {
  const nullTokens = raw.names.flatMap((name) =>
    isText ? [...new Set(raw.values(name).filter(spellsNull))] : [],
  );
  const { nulls = [...new Set(nullTokens)], columns: chosen = {}, flags } = given;
  const filled = isText ? withNulls(raw, nulls) : withFirstOfEnum(raw, columnsOf(raw.names, chosen).f);
  const table = withJoinedKey(withCallsSplit(filled, chosen), chosen);
  rejectMissingColumns(table.file, table.names, chosen);
  rejectUnusableFlags(table, flags);
  const event = chosen.event ?? eventColumn(table, chosen);
  const columns =
    event === undefined ? operationColumns(table, chosen) : eventColumns(table, { ...chosen, event });
  const isShared = holdsResponses(table, columns.status);
  const operations = meanings(table.values(columns.f), given.operations, operationNamed);
  const statuses = meanings(table.values(columns.status), given.statuses, (text) =>
    isShared && !isOutcome(text) ? undefined : statusNamed(text),
  );
  // The start and the end share a unit, but a duration often has a finer one.
  const hasBoth = columns.start !== undefined && columns.end !== undefined;
  const { timeUnit = hasBoth ? (unitOfColumn(columns.start) ?? unitOfColumn(columns.end)) : undefined } =
    given;
  return {
    table,
    mapping: { columns, operations, statuses, ...(flags && { flags }), nulls, ...(timeUnit && { timeUnit }) },
  };
}

/** The meaning of each distinct cell: the given one, or else the inferred one. */
function meanings<T>(
  cells: readonly Json[],
  given: Readonly<Record<string, T>> = {},
  infer: (text: string) => T | undefined,
): Record<string, T> {
  const entries = [...new Set(cells)].map(keyText).flatMap((text) => {
    const meaning = Object.hasOwn(given, text) ? given[text] : infer(text);
    return meaning === undefined ? [] : [[text, meaning] as const];
  });
  return Object.fromEntries(entries);
}

/** Only text tokens apply to every column: 0 may be a null response, but it is also a process and a time. */
function withNulls(table: Table, nulls: readonly Json[]): Table {
  const isNull = (cell: Json): boolean => typeof cell === 'string' && nulls.includes(cell);
  const replaced = (result: Table, name: string): Table =>
    result.with(name, (row) => (isNull(table.cell(name, row)) ? null : table.cell(name, row)));
  return nulls.length === 0 ? table : table.names.reduce(replaced, table);
}

/** Go writes an enum as a number, and `omitempty` leaves 0 out. */
function withFirstOfEnum(table: Table, name = ''): Table {
  const cells = table.values(name);
  const isEnum = cells.length > 0 && cells.every((cell) => typeof cell === 'number' && cell > 0);
  return isEnum ? table.with(name, (row) => table.cell(name, row) ?? 0) : table;
}

function withJoinedKey(table: Table, { key = '' }: Columns): Table {
  if (table.names.includes(key) || !key.includes('+')) return table;
  const parts = key.split('+').map((part) => {
    rejectMissingColumns(table.file, table.names, { key: part });
    return columnsOf(table.names, { key: part }).key;
  });
  return table.with(key, (row) =>
    parts.some((part) => table.has(part, row)) ? parts.map((part) => table.cell(part, row)) : null,
  );
}

/** The layout of a table is decided by its first rows. */
const firstRows = ({ lines }: Table): number[] => [...lines.slice(0, 100).keys()];

/** The column of event types, if the table has one row per event instead of one per operation. */
function eventColumn(table: Table, chosen: Columns): string | undefined {
  if (chosen.start !== undefined && chosen.end !== undefined && chosen.start !== chosen.end) return undefined;
  const { start, end } = columnsOf(table.names);
  const rows = start !== undefined && end !== undefined ? [0] : firstRows(table);
  return rows.map((row) => invocationField(table.fields(row))).find((name) => name !== undefined);
}

function eventColumns(table: Table, chosen: Columns): Columns {
  const named = columnsOf(table.names, chosen);
  const time = named.time ?? named.start ?? table.names.find((name) => /^(?:time|ts)/i.test(name));
  const eventRoles = Object.entries(named).filter(
    ([role]) => !['start', 'end', 'duration', 'txn'].includes(role),
  );
  return { ...Object.fromEntries(eventRoles), ...(time !== undefined && { time }) };
}

/**
 * Whether the first rows of a column such as `result` hold only outcomes. Any other cell in it is then a response.
 */
export function holdsResponses(table: Table, name: string | undefined): boolean {
  return (
    namesOf('output').includes(inEnglish(name ?? '')) &&
    firstRows(table).every((row) => isOutcome(table.cell(name, row)))
  );
}

function operationColumns(table: Table, chosen: Columns): Columns {
  const { txn, ...named } = columnsOf(table.names, chosen);
  const { output, status, value } = named;
  if (output !== undefined && (status ?? chosen.output) === undefined && holdsResponses(table, output))
    return operationColumns(table, { ...chosen, status: output });
  // The id of a transaction that fits in one row is irrelevant.
  const isGrouped =
    txn !== undefined && !firstRows(table).some((row) => isTransaction(table.cell(value, row)));
  const columns = isGrouped ? { ...named, txn } : named;
  const untimed = untimedColumns(table, columns);
  if (untimed !== undefined) return untimed;
  const hasDuration = columns.duration !== undefined && (columns.start ?? columns.end) !== undefined;
  const missing = required.filter(([role]) => columns[role] === undefined && (role === 'f' || !hasDuration));
  if (missing.length > 0)
    table.reject(
      0,
      `no column found for ${missing.map(([, meaning]) => meaning).join(', ')}; the columns are ` +
        `${table.names.join(', ')}. Map them with --columns ${missing.map(([role]) => `${role}=NAME`).join(',')}`,
    );
  rejectAmbiguousTimes(table, columns, chosen);
  return columns;
}

const required = [
  ['f', 'the operation'],
  ['start', 'the start time'],
  ['end', 'the end time'],
] as const;

/** The columns of a log with at most one time per operation. Undefined if it has, or may have, two. */
function untimedColumns(table: Table, columns: Columns): Columns | undefined {
  const { start, end, process, f, duration } = columns;
  if ((start ?? end) !== undefined || process === undefined || f === undefined) return undefined;
  const { time = table.names.find((name) => /^(?:time|timestamp|ts|date|datetime)\b/i.test(name)) } = columns;
  const others = table.names.filter((name) => name !== time && !Object.values(columns).includes(name));
  if (others.filter((name) => new Times().read(table.cell(name, 0)) !== undefined).length > 1)
    return undefined;
  if (time === undefined) return columns;
  if (nanosecondsIn(table.cell(duration, 0), unitOfColumn(duration)) !== undefined)
    table.reject(
      0,
      `'${time}' could be the start or the end time; pass --columns start=${time} or --columns end=${time}`,
    );
  return { ...columns, time };
}

/** Part of a timestamp, or timestamps in different units, would put operations in the wrong order. */
function rejectAmbiguousTimes(table: Table, columns: Columns, chosen: Columns): void {
  const unused = columnsOf(table.names.filter((name) => !Object.values(columns).includes(name)));
  for (const role of ['start', 'end'] as const) {
    const [column, finer] = [columns[role], unused[role]];
    if (column === undefined || chosen[role] !== undefined || unitOfColumn(finer) === undefined) continue;
    if (
      new Set(table.values(finer)).size > 1 &&
      !table.values(column).some((time) => /[.,]\d/.test(keyText(time)))
    )
      table.reject(
        0,
        `${column} and ${finer} may be two parts of one timestamp; merge them ` +
          `into one column, or choose one with --columns ${role}=NAME`,
      );
  }
  const { start, end } = columns;
  const ended = firstRows(table).filter(
    (row) => table.cell(start, row) !== null && table.cell(end, row) !== null,
  );
  /** Unix time passed 1e9 seconds in 2001. */
  const isApart = (from: number, to: number): boolean => from >= 1e9 && to / from > 500;
  const areApart = ended.every((row) =>
    isApart(Number(table.cell(start, row)), Number(table.cell(end, row))),
  );
  if (ended.length > 0 && areApart && unitOfColumn(start) === undefined)
    table.reject(
      0,
      `${start} and ${end} seem to use different units; put the units in the column names, such as start_s and end_ms`,
    );
}
