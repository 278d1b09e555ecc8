/**
 * Replays a total order as a store would execute it, and reports violations of two rules:
 *
 *     R  if t reads key k from w, every other writer o of k commits before w does, or after t begins
 *     W  of two writers of a key, one commits before the other begins (snapshots: the first committer wins)
 *
 * A total order is a valid execution if and only if it extends the known edges and satisfies these rules.
 */
import { ownersOf } from '../links.ts';
import type { Footprints } from './footprints.ts';
import { moment, type Points } from './points.ts';
import type { Replay, Report } from './solver.ts';
import type { TotalOrder } from './totalOrder.ts';

/** Maximum number of intervening writers reported per read. A replay does not have to report every violation. */
const reportedMax = 4;

export function replayOf(
  footprints: Footprints,
  points: Points,
  isSnapshot: boolean,
  order: TotalOrder,
): Replay {
  const replayer = new Replayer(footprints, points, isSnapshot, order);
  return (low, high, report) => replayer.replay(low, high, report);
}

class Replayer {
  private readonly footprints: Footprints;
  private readonly points: Points;
  private readonly isSnapshot: boolean;
  private readonly order: TotalOrder;
  /** Per write and per read: its transaction. */
  private readonly writer: Int32Array;
  private readonly reader: Int32Array;
  /** Per write: a linked list of its reads. */
  private readonly firstReader: Int32Array;
  private readonly nextReader: Int32Array;
  /** Per key, the last write so far; per write, the previous write. */
  private readonly last: Int32Array;
  private readonly before: Int32Array;
  /** Per key: a linked list of writes whose transactions begin in the replayed range and commit after it. */
  private readonly open: Int32Array;
  private readonly nextOpen: Int32Array;
  private report: Report = () => undefined;

  constructor(footprints: Footprints, points: Points, isSnapshot: boolean, order: TotalOrder) {
    const { keyCount, readKey, readFrom, writeKey, firstRead, firstWrite } = footprints;
    this.footprints = footprints;
    this.points = points;
    this.isSnapshot = isSnapshot;
    this.order = order;
    this.writer = ownersOf(firstWrite, writeKey.length);
    this.reader = ownersOf(firstRead, readKey.length);
    this.firstReader = new Int32Array(writeKey.length).fill(-1);
    this.nextReader = new Int32Array(readKey.length);
    this.last = new Int32Array(keyCount).fill(-1);
    this.before = new Int32Array(writeKey.length);
    this.open = new Int32Array(keyCount).fill(-1);
    this.nextOpen = new Int32Array(writeKey.length);
    for (let read = 0; read < readKey.length; read++) {
      const source = readFrom[read] as number;
      if (source < 0) continue;
      let write = firstWrite[source] as number;
      while (writeKey[write] !== readKey[read]) write++;
      this.nextReader[read] = this.firstReader[write] as number;
      this.firstReader[write] = read;
    }
  }

  replay(low: number, high: number, report: Report): void {
    this.report = report;
    const { txn, begin, commit } = this.points;
    const { at } = this.order;
    for (let place = low; place <= high; place++) {
      const point = at[place] as number;
      const own = txn[point] as number;
      if (own === moment) continue;
      if (begin[own] === point) this.onBegin(own, high);
      if (commit[own] === point) this.onCommit(own, high);
    }
    this.reset(low, high);
  }

  private onBegin(txn: number, high: number): void {
    const { firstRead, readKey, readFrom, firstWrite, writeKey } = this.footprints;
    const { last, before, writer, open, nextOpen } = this;
    const readsEnd = firstRead[txn + 1] as number;
    for (let read = firstRead[txn] as number; read < readsEnd; read++) {
      let write = last[readKey[read] as number] as number;
      for (let left = reportedMax; left > 0 && write >= 0 && writer[write] !== readFrom[read]; left--) {
        this.reportRead(read, writer[write] as number);
        write = before[write] as number;
      }
    }
    // Track only transactions that commit after the range. Tracking all that have begun would be quadratic in a long
    // range.
    if (!this.isSnapshot || (this.order.place[this.points.commit[txn] as number] as number) <= high) return;
    const writesEnd = firstWrite[txn + 1] as number;
    for (let write = firstWrite[txn] as number; write < writesEnd; write++) {
      const key = writeKey[write] as number;
      nextOpen[write] = open[key] as number;
      open[key] = write;
    }
  }

  private onCommit(txn: number, high: number): void {
    const { firstWrite, writeKey } = this.footprints;
    const { begin, commit } = this.points;
    const { last, before, writer } = this;
    const { place } = this.order;
    const isPartial = high < place.length - 1;
    const beginAt = place[begin[txn] as number] as number;
    const writesEnd = firstWrite[txn + 1] as number;
    for (let write = firstWrite[txn] as number; write < writesEnd; write++) {
      const key = writeKey[write] as number;
      const previous = last[key] as number;
      if (this.isSnapshot) {
        if (previous >= 0 && (place[commit[writer[previous] as number] as number] as number) > beginAt)
          this.reportOverlap(writer[previous] as number, txn);
        for (let other = this.open[key] as number; other >= 0; other = this.nextOpen[other] as number)
          this.reportOverlap(txn, writer[other] as number);
      }
      if (previous >= 0 && isPartial) this.checkLaterReaders(previous, txn, high);
      before[write] = previous;
      last[key] = write;
    }
  }

  /** Readers of `previous` that begin after the range would now see a different write. */
  private checkLaterReaders(previous: number, txn: number, high: number): void {
    const { firstReader, nextReader, reader } = this;
    const { begin } = this.points;
    for (let read = firstReader[previous] as number; read >= 0; read = nextReader[read] as number)
      if ((this.order.place[begin[reader[read] as number] as number] as number) > high)
        this.reportRead(read, txn);
  }

  /** Reports a violation of R. The initial value precedes every write. */
  private reportRead(read: number, other: number): void {
    const { begin, commit } = this.points;
    const source = this.footprints.readFrom[read] as number;
    const readPoint = begin[this.reader[read] as number] as number;
    const writePoint = commit[other] as number;
    if (source < 0) this.report(-1, -1, readPoint, writePoint);
    else this.report(writePoint, commit[source] as number, readPoint, writePoint);
  }

  /** Reports a violation of W. */
  private reportOverlap(a: number, b: number): void {
    const { begin, commit } = this.points;
    this.report(commit[a] as number, begin[b] as number, commit[b] as number, begin[a] as number);
  }

  private reset(low: number, high: number): void {
    const { firstWrite, writeKey } = this.footprints;
    const { txn } = this.points;
    const { at } = this.order;
    for (let place = low; place <= high; place++) {
      const own = txn[at[place] as number] as number;
      if (own === moment) continue;
      const writesEnd = firstWrite[own + 1] as number;
      for (let write = firstWrite[own] as number; write < writesEnd; write++) {
        const key = writeKey[write] as number;
        this.last[key] = -1;
        this.open[key] = -1;
      }
    }
  }
}
