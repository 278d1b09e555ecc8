/** Tables of databases have a row for each statement, and say to which transaction it belongs: here each becomes one row. */
import type { Json } from '../../../nodes/kernel/wire.ts';
import type { Columns, Role, Row } from './columnRoles.ts';
import { inEnglish } from '../inEnglish.ts';
import { keyText } from '../../specs/describe.ts';
import { usualOperation } from './operationNames.ts';
import { saysNoError } from './outcomes.ts';
import { microNamed, transactionF } from './transactions.ts';

const begins = /^(?:begin|start)(?:transaction)?$/;
const commits = /^(?:commit|end)(?:transaction)?$/;
const aborts = /^(?:abort|rollback)(?:transaction)?$/;

/** The columns of the rows that become of transactions. */
export const transactionColumns: Columns = {
  process: 'process',
  f: 'f',
  value: 'value',
  start: 'start',
  end: 'end',
  status: 'status',
  node: 'node',
};

interface Statement {
  readonly row: Row;
  /** As `inEnglish` has it. */
  readonly word: string;
}

export interface Understanding {
  readonly columns: Columns;
  readonly isOk: (status: Json) => boolean;
  readonly refuse: (line: number, problem: string) => never;
}

/**
 * A row for each transaction that did something, in the order in which they began in the file; undefined where each has one
 * statement, and is no more than that. O(rows).
 */
export function rowsOfTransactions(rows: readonly Row[], known: Understanding): readonly Row[] | undefined {
  const transactions = new Map<string, Statement[]>();
  for (const row of rows) {
    const id = cell(row, 'txn', known);
    // Without a number, a statement is a transaction of its own.
    const name = id === null ? `line ${row.line}` : JSON.stringify([cell(row, 'process', known), id]);
    const word = inEnglish(keyText(cell(row, 'f', known)));
    const statements = transactions.get(name);
    if (statements === undefined) transactions.set(name, [{ row, word }]);
    else statements.push({ row, word });
  }
  if (transactions.size === rows.length) return undefined;
  const first = rows[0];
  if (first !== undefined && rows.every((row) => cell(row, 'txn', known) === 0))
    known.refuse(
      first.line,
      `expected transaction ids in ${known.columns.txn}, found 0 in every ` +
        'row; remove the column if there are no transactions',
    );
  const all = [...transactions.values()];
  const areCommitted = all.some((statements) => statements.some(({ word }) => commits.test(word)));
  return all.flatMap((statements) => wholeRow(statements, areCommitted, known));
}

function wholeRow(
  statements: readonly Statement[],
  areCommitted: boolean,
  known: Understanding,
): readonly Row[] {
  const isSaid = (words: RegExp): boolean => statements.some(({ word }) => words.test(word));
  const [first, last] = [statements[0]?.row, statements.at(-1)?.row];
  const done = statements.filter(({ word }) => ![begins, commits, aborts].some((words) => words.test(word)));
  if (first === undefined || last === undefined || done.length === 0) return [];
  const isDone = ({ row }: Statement): boolean => {
    const status = cell(row, 'status', known);
    return status === null ? saysNoError(cell(row, 'error', known)) : known.isOk(status);
  };
  const operations = done.map((statement) => ({ ...microOf(statement, known), isDone: isDone(statement) }));
  // A write that may be missing leaves open what the transaction did.
  const isOpen =
    (areCommitted && !isSaid(commits)) || operations.some(({ micro, isDone }) => !isDone && micro[0] !== 'r');
  const status = isSaid(aborts) ? 'aborted' : isOpen ? 'info' : cell(last, 'status', known);
  const isSeen = status === null || known.isOk(status);
  const value = operations
    .filter(({ micro, isDone }) => isDone || micro[0] !== 'r')
    .map(({ micro: [f, key, given] }) => [f, key, f === 'r' && !isSeen ? null : given]);
  const fields = {
    process: cell(first, 'process', known),
    f: transactionF,
    value,
    start: cell(first, 'start', known),
    end: cell(last, 'end', known),
    status,
    node: cell(first, 'node', known),
  };
  return value.length === 0 ? [] : [{ line: first.line, fields }];
}

function microOf(
  { row, word }: Statement,
  known: Understanding,
): { readonly micro: readonly [string, Json, Json] } {
  const f = microNamed(word);
  if (f === undefined)
    return known.refuse(
      row.line,
      `expected a read, write or append in a transaction, found ${JSON.stringify(cell(row, 'f', known))}`,
    );
  const hasOutput = known.columns.output !== undefined;
  const [value, output] = [cell(row, 'value', known), cell(row, 'output', known)];
  const { asked, answered } = usualOperation(f === 'r' ? 'read' : f, value, output, { hasOutput });
  return { micro: [f, cell(row, 'key', known), f === 'r' ? answered : asked] };
}

function cell({ fields }: Row, role: Role, { columns }: Understanding): Json {
  const name = columns[role];
  return (name === undefined ? undefined : fields[name]) ?? null;
}
