/**
 * Analyses a statement's bytecode (EXPLAIN) before it runs, to find the functions that it calls and an upper bound on
 * the rows that it visits. With a time limit, one node could finish a statement that another aborts. This bound
 * depends only on the statement and the tables, so every node makes the same decision.
 *
 * Rows. Rows come from tables and indexes, or are literals in the statement. All table loops are assumed to be
 * nested, so their sizes are multiplied. A loop over a sorter or an ephemeral table visits rows that a counted loop
 * produced, except for literal rows, each of which has its own instruction. A duplicated ephemeral cursor (OpenDup:
 * the same view used twice) may be scanned once per row, so it multiplies by all tables again. Recursion is rejected
 * earlier (text.ts). Sequential loops are multiplied too, which is a safe overestimate. For example, a join of three
 * tables with 200 rows each is rejected.
 *
 * Lengths. Every value originates in the file, the parameters or the text. An instruction that combines values
 * produces at most a known multiple of its longest argument, so the product of these factors bounds every value, in
 * any order. Buffered rows contain each row of a table once per iteration of the other loops.
 */
import { allowedFunctions } from './functions.ts';
import { pageBytes, type Connection } from './databases.ts';
import { instructionsOf, quoted, rowsOf, type Instruction } from './instructions.ts';
import { rowidChecksOf, type RowidChecks } from './rowids.ts';
import { effectOf } from './text.ts';
import { lengthProblem } from './views.ts';

/** The maximum number of rows that one request may visit, which takes a few tenths of a second. */
export const rowsVisitedMax = 2_000_000;
/** The maximum sizes of one value, and of all rows that a statement buffers. */
export const valueBytesMax = 32 * 1024 * 1024;
export const bufferedBytesMax = 512 * 1024 * 1024;

/** The analysis of a statement's bytecode. Valid until the schema changes. */
export interface Program {
  /** The reason to reject the statement, or null. */
  readonly rejection: string | null;
  /** The table of each loop over a table or an index. A table that is scanned twice appears twice. */
  readonly tables: readonly string[];
  /** The number of duplicated cursors, each of which may rescan all these tables, and a factor for literal rows. */
  readonly copies: number;
  readonly literalRows: number;
  /** The maximum factor by which a value can grow. */
  readonly growth: number;
  /** Queries that detect whether the statement assigned a rowid that is too high. */
  readonly searches: RowidChecks['searches'];
}

/** Upper bounds on a statement's cost, given the current tables. */
export interface Work {
  readonly rows: number;
  readonly valueBytes: number;
  readonly bufferedBytes: number;
}

const callOpcodes = new Set(['Function', 'PureFunc', 'AggStep', 'AggInverse']);
const loopOpcodes = new Set(['Next', 'Prev']);
const yieldOpcodes = new Set(['Yield']);
const insertOpcodes = new Set(['Insert', 'IdxInsert']);

/** Analyses a statement against the current schema. */
export function programOf(connection: Connection, sql: string): Program {
  const tooLong = lengthProblem(connection, sql);
  if (tooLong !== null)
    return { rejection: tooLong, tables: [], copies: 0, literalRows: 1, growth: 1, searches: [] };
  const instructions = instructionsOf(connection, sql);
  const tables: string[] = [];
  const opened = tablesOfCursors(connection, instructions);
  const sorters = new Set(instructions.filter(({ opcode }) => opcode === 'SorterOpen').map(({ p1 }) => p1));
  /** Counts the instructions with these opcodes that act on the same cursor or coroutine. */
  const count = (p1: number, opcodes: ReadonlySet<string>): number =>
    instructions.filter((other) => other.p1 === p1 && opcodes.has(other.opcode)).length;
  let [copies, literalRows, growth] = [0, 1, 1];
  // Skip CREATE: a table that is being created has no root page yet, and cannot be inspected.
  const rowids =
    effectOf(sql) === 'changes'
      ? rowidChecksOf(connection, instructions, opened)
      : { rejection: null, searches: [] };
  let rejection: string | null = rowids.rejection;
  for (const { opcode, p1, p4 } of instructions) {
    if (callOpcodes.has(opcode)) {
      const called = p4.replace(/\(.*/, '').toLowerCase();
      if (!allowedFunctions.has(called)) rejection = `${called}() is not a supported function`;
      growth *= growthOf(called, instructions.length);
    }
    if (opcode === 'Concat') growth *= 2;
    // Only the connection's first database is the replicated file.
    if (opcode === 'Transaction' && p1 !== 0)
      rejection = 'temporary tables are not allowed: they would not be replicated';
    if (opcode === 'VOpen') rejection = 'virtual tables are not supported';
    if (opcode === 'OpenDup') copies++;
    if (opcode === 'InitCoroutine') literalRows *= count(p1, yieldOpcodes);
    if (!loopOpcodes.has(opcode)) continue;
    const table = opened.get(p1);
    if (table !== undefined) tables.push(table);
    else if (!sorters.has(p1)) literalRows *= count(p1, insertOpcodes) || instructions.length;
  }
  return { rejection, tables, copies, literalRows, growth, searches: rowids.searches };
}

/** The maximum length of a function's result, as a multiple of its longest argument. */
function growthOf(name: string, instructions: number): number {
  if (name === 'hex' || name === 'group_concat' || name === 'string_agg') return 2;
  if (name === 'quote') return 3;
  // Variadic functions. Each argument takes an instruction to load, which bounds their number.
  if (name === 'concat' || name === 'concat_ws' || name === 'char' || name === 'json_extract')
    return instructions;
  return 1;
}

/** Maps each cursor that is opened on a table or one of its indexes to the table's name. */
function tablesOfCursors(
  connection: Connection,
  instructions: readonly Instruction[],
): ReadonlyMap<number, string> {
  const opens = instructions.filter(({ opcode }) => opcode === 'OpenRead' || opcode === 'OpenWrite');
  if (opens.length === 0) return new Map();
  const schema = rowsOf(connection, 'SELECT rootpage, tbl_name FROM sqlite_schema WHERE rootpage > 0');
  const names = new Map(schema.map(([root, name]) => [Number(root), String(name)]));
  return new Map(opens.map(({ p1, p2 }) => [p1, names.get(p2) ?? 'sqlite_schema']));
}

/** `inputBytes` is the size of the text and parameters in bytes. O(pages of the scanned tables). */
export function workOf(
  connection: Connection,
  { tables, copies, literalRows, growth }: Program,
  inputBytes: number,
): Work {
  const sizes = new Map([...new Set(tables)].map((table) => [table, rowCount(connection, table)]));
  const loops = tables.map((table) => Math.max(1, sizes.get(table) ?? 1));
  const rows = loops.reduce((product, size) => product * size, 1) ** (1 + copies) * literalRows;
  const file = fileBytes(connection);
  const rounds = loops.length * (rows / Math.min(...loops, rows));
  return {
    rows,
    valueBytes: growth * (file + inputBytes),
    bufferedBytes: growth * (file * rounds + rows * inputBytes),
  };
}

function fileBytes(connection: Connection): number {
  const [row] = rowsOf(connection, 'PRAGMA page_count');
  return Number(row?.[0] ?? 0) * pageBytes;
}

function rowCount(connection: Connection, table: string): number {
  const [row] = rowsOf(connection, `SELECT count(*) FROM ${quoted(table)}`);
  return Number(row?.[0] ?? 0);
}
