/**
 * Session order and real-time order, neither of which depends on the values read.
 *
 * Rows are in invocation order, so the transactions that started after a given one completed form a suffix of the
 * rows. Real-time order therefore takes one number per transaction instead of an edge per pair.
 */
import { firstNotBelow } from '../../history/columns/sorted.ts';
import { never, okOutcome } from '../../history/columns/operations.ts';
import type { History } from '../../history/columns/history.ts';
import { sessionNumbers } from '../sessionNumbers.ts';
import { committed, NotApplicable, type Transactions } from './transactions.ts';

export interface Order {
  /** Per transaction: whether it is known to have taken effect. */
  readonly isCommitted: Uint8Array;
  /** Per transaction: the next committed transaction of its process, or −1. */
  readonly nextOfProcess: Int32Array;
  /** Per transaction: the first transaction invoked after it completed, or `length` if there is none. */
  readonly firstAfter: Int32Array;
}

/** O(n log n) in transactions. */
export function orderOf({ history, length, status }: Transactions): Order {
  const { start, end, outcome } = history.operations;
  const isCommitted = new Uint8Array(length);
  const firstAfter = new Int32Array(length).fill(length);
  const rows = new Int32Array(length);
  let count = 0;
  for (let txn = 0; txn < length; txn++) {
    if (txn > 0 && (start[txn - 1] ?? 0) >= (start[txn] ?? 0))
      throw new NotApplicable('the operations are not in the order of their invocations');
    if (status[txn] !== committed) continue;
    isCommitted[txn] = 1;
    rows[count++] = txn;
    const endIndex = end[txn] ?? never;
    if (outcome[txn] === okOutcome && endIndex !== never)
      firstAfter[txn] = firstLater(start, txn + 1, length, endIndex);
  }
  return { isCommitted, nextOfProcess: nextInSession(history, rows.subarray(0, count), length), firstAfter };
}

/** Per transaction: the next of `rows` in its session, or −1. */
function nextInSession(history: History, rows: Int32Array, length: number): Int32Array {
  const { session, count } = sessionNumbers(history, rows);
  const next = new Int32Array(length).fill(-1);
  const last = new Int32Array(count).fill(-1);
  for (let at = 0; at < rows.length; at++) {
    const own = session[at] ?? 0;
    const before = last[own] ?? -1;
    const txn = rows[at] ?? 0;
    if (before >= 0) next[before] = txn;
    last[own] = txn;
  }
  return next;
}

/** The first row in `[from, to)` that starts after `index`. */
function firstLater(start: Int32Array, from: number, to: number, index: number): number {
  // Most transactions overlap few others, so gallop first and then binary search.
  let step = 1;
  let low = from;
  while (low + step < to && (start[low + step] ?? 0) <= index) {
    low += step;
    step *= 2;
  }
  return firstNotBelow(start, index + 1, low, Math.min(to, low + step));
}
