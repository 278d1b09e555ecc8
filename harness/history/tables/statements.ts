/** Turns a table with one row per statement into one with a row per transaction. */
import type { Json } from '../../base/json.ts';
import { keyText } from '../../specs/describe.ts';
import { microNamed, transactionF } from '../formats/transactions.ts';
import { inEnglish } from '../inEnglish.ts';
import { flaggedRows, refusals, statusIn } from './flags.ts';
import type { MappedTable } from './mapping.ts';
import type { Role } from './roles.ts';
import { Table, type Row } from './table.ts';
import { Times } from './times.ts';

const commit = /^(?:commit|end)(?:transaction)?$/;
const abort = /^(?:abort|rollback)(?:transaction)?$/;
const control = /^(?:begin|start|commit|end|abort|rollback)(?:transaction)?$/;

/** Returns the same table unless some transaction has several statements. O(rows log rows). */
export function groupedByTransaction(mapped: MappedTable): MappedTable {
  const { table, mapping } = mapped;
  const { txn, process, node, start, end, time } = mapping.columns;
  if (txn === undefined) return mapped;
  const cell = (role: Role, row: number): Json => table.cell(mapping.columns[role], row);
  const wordOf = (row: number): string => inEnglish(mapping.operations[keyText(cell('f', row))] ?? '');
  const transactions = statementsByTransaction(mapped);
  if (transactions.length === table.length) return mapped;
  if (table.lines.every((_, row) => cell('txn', row) === 0))
    table.reject(
      0,
      `expected transaction ids in ${txn}, found the value 0 in every row; remove the column if there are no transactions`,
    );
  if ((start === undefined) !== (end === undefined))
    table.reject(0, 'statements need both a start and an end time; pass --columns start=NAME,end=NAME');
  const hasCommits = table.lines.some((_, row) => commit.test(wordOf(row)));
  const flagged = flaggedRows(mapped);
  const isAbsent = (row: number): boolean => flagged.get(row) === refusals.read;
  const isOk = (row: number): boolean =>
    (!flagged.has(row) || isAbsent(row)) && statusIn(mapped, '', row) === 'ok';

  const rowOf = (rows: readonly number[]): Row[] => {
    const [first = 0, last = 0] = [rows[0], rows.at(-1)];
    const has = (words: RegExp): boolean => rows.some((row) => words.test(wordOf(row)));
    const statements = rows
      .filter((row) => !control.test(wordOf(row)))
      .map((row) => ({ row, f: microNamed(wordOf(row)) ?? table.reject(row, notAStatement(cell('f', row))) }))
      .filter(({ row, f }) => f !== 'r' || isOk(row));
    const isOpen =
      (hasCommits && !has(commit)) ||
      (flagged.has(last) && commit.test(wordOf(last))) ||
      statements.some(({ row }) => !isOk(row));
    const status = has(abort) ? 'fail' : isOpen ? 'info' : cell('status', last);
    const isCommitted = !has(abort) && !isOpen && (status === null || isOk(last));
    const result = mapping.columns.output === undefined ? 'value' : 'output';
    const value = statements.map(({ row, f }) => [
      f,
      cell('key', row),
      f !== 'r' ? cell('value', row) : isCommitted && !isAbsent(row) ? cell(result, row) : null,
    ]);
    const fields = { ...table.fields(first), [end ?? '']: cell('end', last), f: transactionF, value, status };
    return value.length === 0 ? [] : [{ line: table.lines[first] ?? 1, fields }];
  };
  const kept = Object.entries({ process, node, start, end, time }).filter(([, name]) => name !== undefined);
  return {
    table: Table.of(table.file, transactions.flatMap(rowOf)),
    mapping: {
      ...mapping,
      columns: { ...Object.fromEntries(kept), f: 'f', value: 'value', status: 'status' },
      flags: {},
      operations: { [transactionF]: transactionF },
      statuses: { ...mapping.statuses, fail: 'fail', info: 'info' },
    },
  };
}

const notAStatement = (f: Json): string =>
  `expected a read, write or append in a transaction, found ${JSON.stringify(f)}`;

/** The rows of each transaction, by start time if every row has one. A row without an id is its own transaction. */
function statementsByTransaction({ table, mapping: { columns } }: MappedTable): number[][] {
  const times = new Times();
  const starts = table.lines.map(
    (_, row) => times.read(table.cell(columns.start ?? columns.time, row)) ?? NaN,
  );
  const rows = [...starts.keys()];
  if (!starts.includes(NaN)) rows.sort((a, b) => (starts[a] ?? 0) - (starts[b] ?? 0));
  const transactions = new Map<string | number, number[]>();
  for (const row of rows) {
    const id = table.cell(columns.txn, row);
    const name = id === null ? row : JSON.stringify([table.cell(columns.process, row), id]);
    if (transactions.get(name)?.push(row) === undefined) transactions.set(name, [row]);
  }
  return [...transactions.values()];
}
