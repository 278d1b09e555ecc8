/**
 * The points of each transaction and their known order. A transaction reads at its begin point and writes at its
 * commit point. The two are merged when nothing can come between them: always under serializability, and for
 * read-only or write-only transactions under snapshot isolation.
 */
import { GrowableArray } from '../../../history/columns/growing.ts';
import { never } from '../../../history/columns/operations.ts';
import type { OrderKind } from '../successors.ts';
import type { Footprints } from './footprints.ts';
import type { PartialOrder } from './totalOrder.ts';

/** The constraints that a level places on an order. */
export interface PromisedOrder {
  /** Whether a transaction may read from a snapshot and commit later. */
  readonly isSnapshot: boolean;
  readonly order: OrderKind;
}

export interface Points extends PartialOrder {
  /** Per transaction. */
  readonly begin: Int32Array;
  readonly commit: Int32Array;
  /** Per point: its transaction, or `moment`. */
  readonly txn: Int32Array;
}

/** Marks a point that separates completed transactions from those that have not yet started. */
export const moment = -1;

/** O(n log n) in transactions, reads and writes. */
export function pointsOf(footprints: Footprints, { isSnapshot, order }: PromisedOrder): Points {
  const points = new PointsBuilder(footprints, isSnapshot);
  points.followReads();
  if (order === 'process') points.followSessions();
  if (order === 'realtime') points.followTime();
  return points.points();
}

class PointsBuilder {
  private readonly footprints: Footprints;
  private readonly begin: Int32Array;
  private readonly commit: Int32Array;
  private readonly txn = new GrowableArray(Int32Array);
  private readonly hint = new GrowableArray(Float64Array);
  private readonly from = new GrowableArray(Int32Array);
  private readonly to = new GrowableArray(Int32Array);

  constructor(footprints: Footprints, isSnapshot: boolean) {
    const { count, row, operations, firstRead, firstWrite } = footprints;
    this.footprints = footprints;
    this.begin = new Int32Array(count);
    this.commit = new Int32Array(count);
    for (let txn = 0; txn < count; txn++) {
      const start = operations.start[row[txn] ?? 0] ?? 0;
      const end = operations.end[row[txn] ?? 0] ?? never;
      // Hint both points at the midpoint. Hinting them at the invocation and the completion violates twice as many
      // rules.
      const middle = end === never ? start : (start + end) / 2;
      const reads = (firstRead[txn + 1] ?? 0) > (firstRead[txn] ?? 0);
      const writes = (firstWrite[txn + 1] ?? 0) > (firstWrite[txn] ?? 0);
      const begin = this.point(txn, middle);
      const isSplit = isSnapshot && reads && writes;
      const commit = isSplit ? this.point(txn, middle) : begin;
      if (isSplit) this.edge(begin, commit);
      this.begin[txn] = begin;
      this.commit[txn] = commit;
    }
  }

  points(): Points {
    const { begin, commit } = this;
    return {
      points: this.txn.length,
      begin,
      commit,
      txn: this.txn.filled(),
      hint: this.hint.filled(),
      from: this.from.filled(),
      to: this.to.filled(),
    };
  }

  /** A writer commits before its readers begin, and before writers that are known to be later. */
  followReads(): void {
    const { count, firstRead, readFrom, earlier, later } = this.footprints;
    for (let txn = 0; txn < count; txn++)
      for (let read = firstRead[txn] ?? 0; read < (firstRead[txn + 1] ?? 0); read++)
        if ((readFrom[read] ?? 0) >= 0) this.follow(readFrom[read] ?? 0, txn);
    for (let at = 0; at < earlier.length; at++) this.follow(earlier[at] ?? 0, later[at] ?? 0);
  }

  /** An open transaction may take effect at any later time, so nothing follows it in session or real-time order. */
  followSessions(): void {
    const { count, row, operations } = this.footprints;
    const last = new Map<number, number>();
    for (let txn = 0; txn < count; txn++) {
      const process = operations.process[row[txn] ?? 0] ?? 0;
      const before = last.get(process);
      if (before !== undefined) this.follow(before, txn);
      if (operations.end[row[txn] ?? 0] !== never) last.set(process, txn);
    }
  }

  /**
   * Encodes real time as a chain of moments instead of an edge per pair, with one moment wherever an invocation
   * follows a completion.
   */
  followTime(): void {
    const { count, row, operations } = this.footprints;
    const ended = byEnd(this.footprints);
    let next = 0;
    let last = -1;
    for (let txn = 0; txn < count; txn++) {
      const start = operations.start[row[txn] ?? 0] ?? 0;
      const hasEnded = (at: number): boolean =>
        at < ended.length && (operations.end[row[ended[at] ?? 0] ?? 0] ?? never) < start;
      if (hasEnded(next)) {
        // The hint of −1 places the moment as early as possible.
        const now = this.point(moment, -1);
        if (last >= 0) this.edge(last, now);
        for (; hasEnded(next); next++) this.edge(this.commit[ended[next] ?? 0] ?? 0, now);
        last = now;
      }
      if (last >= 0) this.edge(last, this.begin[txn] ?? 0);
    }
  }

  private follow(before: number, after: number): void {
    this.edge(this.commit[before] ?? 0, this.begin[after] ?? 0);
  }

  private point(txn: number, hint: number): number {
    this.txn.push(txn);
    this.hint.push(hint);
    return this.txn.length - 1;
  }

  private edge(from: number, to: number): void {
    this.from.push(from);
    this.to.push(to);
  }
}

/** The completed transactions, in completion order. */
function byEnd({ count, row, operations }: Footprints): Int32Array {
  const order = new Float64Array(count);
  let completed = 0;
  for (let txn = 0; txn < count; txn++) {
    const end = operations.end[row[txn] ?? 0] ?? never;
    if (end !== never) order[completed++] = end * count + txn;
  }
  return Int32Array.from(order.subarray(0, completed).sort(), (each) => each % count);
}
