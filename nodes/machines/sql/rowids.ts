/**
 * Keeps rowids deterministic. SQLite allocates the next rowid after a table's highest, but picks one at random once
 * that is 2^63 - 1, which would make nodes diverge. So no request may leave a rowid of 2^62 or more, and from below
 * that no statement can count up to the maximum. One loophole remains: a statement could insert the maximum rowid,
 * get a random one, and then delete its first row. Statements that could do so are rejected.
 */
import type { Connection } from './databases.ts';
import { quoted, rowsOf, type Instruction } from './instructions.ts';

const rowidLimit = 2n ** 62n;

/** The checks to run before and after a statement that assigns rowids. */
export interface RowidChecks {
  /** The reason to reject the statement, or null. */
  readonly rejection: string | null;
  /** Queries that each find a row whose rowid is too high, if there is one. */
  readonly searches: readonly string[];
}

/** `opened` maps each cursor to its table. Applies to INSERT, REPLACE, UPDATE and DELETE; no others assign rowids. */
export function rowidChecksOf(
  connection: Connection,
  instructions: readonly Instruction[],
  opened: ReadonlyMap<number, string>,
): RowidChecks {
  const hasOpcode = (opcode: string, cursor?: number): boolean =>
    instructions.some((each) => each.opcode === opcode && (cursor === undefined || each.p1 === cursor));
  const isMultiRow = hasOpcode('InitCoroutine') || hasOpcode('Next') || hasOpcode('Prev');
  const searches = new Set<string>();
  for (const [cursor, table] of opened) {
    // Tables WITHOUT ROWID have only IdxInsert.
    if (!hasOpcode('Insert', cursor)) continue;
    if (isMultiRow && hasOpcode('NewRowid', cursor) && hasOpcode('MustBeInt') && hasOpcode('Delete', cursor))
      return {
        rejection:
          'a statement that replaces rows by rowid may write only one row; use one statement per row',
        searches: [],
      };
    const name = rowidAliasOf(connection, table);
    if (name === undefined)
      return { rejection: `the columns of ${table} shadow every alias of rowid`, searches: [] };
    searches.add(`SELECT 1 FROM ${quoted(table)} WHERE ${name} >= ${rowidLimit} LIMIT 1`);
  }
  return { rejection: null, searches: [...searches] };
}

/** The reason to roll back if a rowid is too high, or null. O(log n) per table. */
export function rowidProblem(connection: Connection, searches: readonly string[]): string | null {
  const isTooHigh = searches.some((search) => rowsOf(connection, search).length > 0);
  return isTooHigh ? 'rowids must be less than 2^62' : null;
}

/** An alias of rowid that none of the table's columns shadows. */
function rowidAliasOf(connection: Connection, table: string): string | undefined {
  const columns = rowsOf(connection, `PRAGMA table_xinfo(${quoted(table)})`);
  const taken = new Set(columns.map(([, name]) => String(name).toLowerCase()));
  return ['rowid', 'oid', '_rowid_'].find((name) => !taken.has(name));
}
