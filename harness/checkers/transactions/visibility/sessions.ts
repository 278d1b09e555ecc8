/** Groups transactions by session. An open transaction precedes nothing, so it forms a session of its own. */
import { never } from '../../../history/columns/operations.ts';
import type { Footprints } from '../search/footprints.ts';

export const noTransaction = -1;

export interface Sessions {
  /** The transactions of each session, in order. */
  readonly members: readonly (readonly number[])[];
  /**
   * Per transaction: its session, its position there, and its process's last completed transaction or
   * `noTransaction`.
   */
  readonly session: Int32Array;
  readonly place: Int32Array;
  readonly before: Int32Array;
}

/** O(transactions). */
export function sessionsOf({ count, row, operations }: Footprints): Sessions {
  const members: number[][] = [];
  const session = new Int32Array(count);
  const place = new Int32Array(count);
  const before = new Int32Array(count).fill(noTransaction);
  const ofProcess = new Map<number, number>();
  for (let txn = 0; txn < count; txn++) {
    const process = operations.process[row[txn] ?? 0] ?? 0;
    const isOpen = operations.end[row[txn] ?? 0] === never;
    const known = ofProcess.get(process);
    const own = (isOpen ? undefined : known) ?? members.length;
    before[txn] = (known === undefined ? undefined : members[known]?.at(-1)) ?? noTransaction;
    if (own === members.length) members.push([]);
    if (!isOpen) ofProcess.set(process, own);
    session[txn] = own;
    place[txn] = (members[own]?.push(txn) ?? 1) - 1;
  }
  return { members, session, place, before };
}
