/**
 * Assigns operations to sessions. A session is the sequence of operations of one process. An open operation may take
 * effect arbitrarily late, even after the next operation of its process, so if the process continues, the open
 * operation forms its own session.
 */
import type { History } from '../history/columns/history.ts';
import { Numbers } from '../history/columns/numbers.ts';
import { okOutcome } from '../history/columns/operations.ts';

export interface SessionNumbers {
  /** Per position in `rows`, a session number below `count`. */
  readonly session: Int32Array;
  readonly count: number;
}

/**
 * Numbers the sessions of `rows`, which are ascending rows of `history.operations`. A process counts as continuing if
 * it has a later row in `followers`, which may be a superset of `rows`. O(rows).
 */
export function sessionNumbers(
  { operations }: Pick<History, 'operations'>,
  rows: Int32Array,
  followers: Int32Array = rows,
): SessionNumbers {
  const { process, outcome } = operations;
  const processes = new Numbers();
  const ownerOf = (row: number): number => processes.ordinalOf(process[row] ?? 0);
  const session = rows.map(ownerOf);
  const owners = followers.map(ownerOf);
  const lastRow = new Int32Array(processes.size);
  for (let at = 0; at < followers.length; at++) lastRow[owners[at] ?? 0] = followers[at] ?? 0;
  let count = processes.size;
  for (let at = rows.length - 1; at >= 0; at--) {
    const row = rows[at] ?? 0;
    const continues = (lastRow[session[at] ?? 0] ?? 0) > row;
    if (continues && outcome[row] !== okOutcome) session[at] = count++;
  }
  return { session, count };
}
