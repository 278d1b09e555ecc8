/**
 * Sorts operations topologically, so that each follows its predecessor in its session, the write that it read from,
 * and the sources of any extra edges. This is Kahn's algorithm with a cursor per session instead of in-degree
 * counters.
 *
 * The result follows invocation order where possible, which keeps dependent operations close together in the order
 * and in memory.
 */
import type { Budget } from '../checker.ts';
import { groupBy, type Groups } from '../graph/groups.ts';
import { none, type ReadsFrom } from '../readsFrom.ts';
import type { Edges } from '../graph/edges.ts';

/** Number of operations to process between budget checks. */
export const stepsPerSpend = 4_096;

export interface Order {
  /** The operations that do not depend on a cycle, in topological order. */
  readonly sequence: Int32Array;
  /** Per session, its first operation that depends on a cycle, or the end of the session. */
  readonly reached: Int32Array;
}

/** Sorts all operations that can be ordered. Returns undefined if the budget runs out. O(operations + edges). */
export function orderOf(readsFrom: ReadsFrom, edges: Edges | undefined, budget: Budget): Order | undefined {
  const sort = new TopologicalSort(readsFrom, edges);
  const { byStart, session } = readsFrom;
  for (let at = 0; at < byStart.length; at++) {
    const id = byStart[at] ?? 0;
    sort.advance(session[id] ?? 0, at);
    if (at % stepsPerSpend === 0 && !budget.spend(stepsPerSpend)) return undefined;
  }
  return { sequence: sort.sequence.subarray(0, sort.length), reached: sort.reached };
}

class TopologicalSort {
  length = 0;
  readonly sequence: Int32Array;
  readonly reached: Int32Array;
  private readonly readsFrom: ReadsFrom;
  private readonly edges: Edges | undefined;
  /** The incoming edges of each operation. */
  private readonly incoming: Groups | undefined;
  /** Per session, the number of satisfied incoming edges of its next operation. */
  private readonly satisfied: Int32Array;
  private readonly isDone: Uint8Array;
  /** The position of each operation in invocation order. */
  private readonly place: Int32Array;
  /**
   * Linked lists of the sessions that wait for each operation: the head per operation, and the next link per session.
   */
  private readonly waiting: Int32Array;
  private readonly nextWaiting: Int32Array;
  private readonly isWaiting: Uint8Array;
  private readonly ready: Int32Array;
  private readyCount = 0;

  constructor(readsFrom: ReadsFrom, edges: Edges | undefined) {
    const { length, sessionCount, sessionStart, byStart } = readsFrom;
    this.readsFrom = readsFrom;
    this.edges = edges;
    this.incoming = edges && groupBy(edges.after.filled(), length);
    this.sequence = new Int32Array(length);
    this.reached = sessionStart.slice(0, sessionCount);
    this.satisfied = new Int32Array(sessionCount);
    this.isDone = new Uint8Array(length);
    this.place = new Int32Array(length);
    for (let at = 0; at < length; at++) this.place[byStart[at] ?? 0] = at;
    this.waiting = new Int32Array(length).fill(none);
    this.nextWaiting = new Int32Array(sessionCount).fill(none);
    this.isWaiting = new Uint8Array(sessionCount);
    // A session waits for one operation at a time, so it is on this stack at most once.
    this.ready = new Int32Array(sessionCount + 1);
  }

  /** Orders a session's operations up to invocation position `placeMax`, and then those that this unblocks. */
  advance(session: number, placeMax: number): void {
    if (this.isWaiting[session] === 1) return;
    this.ready[this.readyCount++] = session;
    while (this.readyCount > 0) this.advanceOne(this.ready[--this.readyCount] ?? 0, placeMax);
  }

  private advanceOne(session: number, placeMax: number): void {
    const end = this.readsFrom.sessionStart[session + 1] ?? 0;
    for (let id = this.reached[session] ?? 0; id < end && (this.place[id] ?? 0) <= placeMax; id++) {
      const missing = this.missingBefore(id, session);
      if (missing !== none) {
        this.nextWaiting[session] = this.waiting[missing] ?? none;
        this.waiting[missing] = session;
        this.isWaiting[session] = 1;
        return;
      }
      this.isDone[id] = 1;
      this.sequence[this.length++] = id;
      this.reached[session] = id + 1;
      this.satisfied[session] = 0;
      this.wake(id);
    }
  }

  private wake(id: number): void {
    for (let other = this.waiting[id] ?? none; other !== none; other = this.nextWaiting[other] ?? none) {
      this.isWaiting[other] = 0;
      this.ready[this.readyCount++] = other;
    }
    this.waiting[id] = none;
  }

  /** A dependency of this operation that is not ordered yet, or `none`. */
  private missingBefore(id: number, session: number): number {
    const source = this.readsFrom.from[id] ?? none;
    if (source >= 0 && this.isDone[source] === 0) return source;
    if (!this.incoming || !this.edges) return none;
    const { start, items } = this.incoming;
    const first = start[id] ?? 0;
    const count = (start[id + 1] ?? 0) - first;
    for (let at = this.satisfied[session] ?? 0; at < count; at++) {
      const before = this.edges.before.at(items[first + at] ?? 0) ?? none;
      if (this.isDone[before] === 0) {
        this.satisfied[session] = at;
        return before;
      }
    }
    return none;
  }
}
