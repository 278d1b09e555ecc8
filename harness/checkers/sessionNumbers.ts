/**
 * Sessions: what a process did, one operation after the other. An operation without a response may take effect at any later
 * time, also after what its process does next: where that goes on, the open operation is a session of its own.
 */
import type { History } from '../history/columns/history.ts';
import { Numbers } from '../history/columns/numbers.ts';
import { okOutcome } from '../history/columns/operations.ts';

export interface SessionNumbers {
  /** By place in the rows that were asked for: a number below `count`. */
  readonly session: Int32Array;
  readonly count: number;
}

/**
 * The sessions of some rows of `history.operations`, which are in their order. A process goes on where one of `followers`
 * comes later: rows that may take no part themselves. O(rows).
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
    const goesOn = (lastRow[session[at] ?? 0] ?? 0) > row;
    if (goesOn && outcome[row] !== okOutcome) session[at] = count++;
  }
  return { session, count };
}
