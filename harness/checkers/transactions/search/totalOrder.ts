/**
 * An acyclic graph with a topological order that is maintained incrementally (Pearce & Kelly, JEA 11, 2006).
 *
 * Invariant: place[from] < place[to] for every edge. Removing an edge never requires a repair, so backtracking is
 * free and the order retains the progress of abandoned attempts.
 */
import { enlarged } from '../../../history/columns/growing.ts';
import { firstOrder } from './firstOrder.ts';

/** The initial edges have the labels −1, −2, …. Inserted edges have the label passed to `insert`. */
export const isKnownEdge = (label: number): boolean => label < 0;

/** Points and the known edges between them. */
export interface PartialOrder {
  readonly points: number;
  readonly from: Int32Array;
  readonly to: Int32Array;
  /** Per point: an estimate of its position relative to the others. The result does not depend on it. */
  readonly hint: Float64Array;
}

export class TotalOrder {
  readonly points: number;
  readonly hint: Float64Array;
  /** `place` maps a point to its position, and `at` is the inverse. */
  readonly place: Int32Array;
  readonly at: Int32Array;
  /** The points of a cycle of known edges, if there is one. In that case no order exists. */
  readonly cycle: readonly number[] | undefined;
  /** The position ranges in which points were moved, encoded as low · points + high. The consumer clears it. */
  readonly moves: number[] = [];
  /** The number of points visited. */
  visited = 0;
  from: Int32Array;
  label: Int32Array;
  private to: Int32Array;
  private edges = 0;
  // Per-point edge lists. The most recent edge is at the head of both of its lists.
  private readonly firstOut: Int32Array;
  private readonly firstIn: Int32Array;
  private nextOut: Int32Array;
  private nextIn: Int32Array;
  private readonly stamp: Int32Array;
  private round = 0;
  private readonly via: Int32Array;
  private readonly ahead: Int32Array;
  private readonly behind: Int32Array;
  private readonly pool: Int32Array;

  /** O(points · log points + edges). */
  constructor({ points, from, to, hint }: PartialOrder) {
    const capacity = from.length + 1024;
    this.points = points;
    this.hint = hint;
    this.from = new Int32Array(capacity);
    this.to = new Int32Array(capacity);
    this.label = new Int32Array(capacity);
    this.nextOut = new Int32Array(capacity);
    this.nextIn = new Int32Array(capacity);
    this.firstOut = new Int32Array(points).fill(-1);
    this.firstIn = new Int32Array(points).fill(-1);
    this.stamp = new Int32Array(points);
    this.via = new Int32Array(points);
    this.ahead = new Int32Array(points);
    this.behind = new Int32Array(points);
    this.pool = new Int32Array(points);
    for (let edge = 0; edge < from.length; edge++)
      this.link(from[edge] as number, to[edge] as number, -1 - edge);
    const { firstOut, firstIn, nextOut, nextIn } = this;
    const graph = {
      points,
      from: this.from,
      to: this.to,
      edges: this.edges,
      firstOut,
      firstIn,
      nextOut,
      nextIn,
    };
    const { at, cycle } = firstOrder(graph, hint);
    this.at = at;
    this.cycle = cycle;
    this.place = new Int32Array(points);
    for (let place = 0; place < points; place++) this.place[at[place] as number] = place;
  }

  /**
   * Inserts a → b and repairs the order. If there is a path from b to a, changes nothing and returns the edges of a
   * short such path. Visits only points positioned between the two.
   */
  insert(a: number, b: number, label: number): readonly number[] | undefined {
    const low = this.place[b] as number;
    const high = this.place[a] as number;
    if (high >= low) {
      const count = this.searchForward(b, a, high);
      if (count < 0) return this.pathBetween(b, a);
      this.reorder(this.searchBackward(a, low), count);
      this.moves.push(low * this.points + high);
    }
    this.link(a, b, label);
    return undefined;
  }

  /** Removes the most recently inserted edge. */
  removeLast(): void {
    const edge = --this.edges;
    this.firstOut[this.from[edge] as number] = this.nextOut[edge] as number;
    this.firstIn[this.to[edge] as number] = this.nextIn[edge] as number;
  }

  private link(a: number, b: number, label: number): void {
    const edge = this.edges++;
    if (edge === this.from.length) {
      this.from = enlarged(this.from);
      this.to = enlarged(this.to);
      this.label = enlarged(this.label);
      this.nextOut = enlarged(this.nextOut);
      this.nextIn = enlarged(this.nextIn);
    }
    this.from[edge] = a;
    this.to[edge] = b;
    this.label[edge] = label;
    this.nextOut[edge] = this.firstOut[a] as number;
    this.firstOut[a] = edge;
    this.nextIn[edge] = this.firstIn[b] as number;
    this.firstIn[b] = edge;
  }

  /**
   * Fills `ahead` with the points reachable from `start` up to position `high`, breadth first. Returns their number,
   * or −1 if `goal` is reachable.
   */
  private searchForward(start: number, goal: number, high: number): number {
    const { place, stamp, via, ahead, firstOut, nextOut, to } = this;
    const round = ++this.round;
    let count = 1;
    ahead[0] = start;
    stamp[start] = round;
    for (let next = 0; next < count; next++) {
      for (let edge = firstOut[ahead[next] as number] as number; edge >= 0; edge = nextOut[edge] as number) {
        const point = to[edge] as number;
        if ((place[point] as number) > high || stamp[point] === round) continue;
        stamp[point] = round;
        via[point] = edge;
        if (point === goal) {
          this.visited += count;
          return -1;
        }
        ahead[count++] = point;
      }
    }
    return count;
  }

  private pathBetween(start: number, goal: number): readonly number[] {
    const path: number[] = [];
    for (let point = goal; point !== start; point = this.from[this.via[point] as number] as number)
      path.push(this.via[point] as number);
    return path.reverse();
  }

  /** Fills `behind` with the points that reach `goal`, down to position `low`. Returns their number. */
  private searchBackward(goal: number, low: number): number {
    const { place, stamp, behind, firstIn, nextIn, from } = this;
    const round = ++this.round;
    let count = 1;
    behind[0] = goal;
    stamp[goal] = round;
    for (let next = 0; next < count; next++) {
      for (let edge = firstIn[behind[next] as number] as number; edge >= 0; edge = nextIn[edge] as number) {
        const point = from[edge] as number;
        if ((place[point] as number) < low || stamp[point] === round) continue;
        stamp[point] = round;
        behind[count++] = point;
      }
    }
    return count;
  }

  /** Reassigns the positions of both sets, `behind` first and then `ahead`, preserving the order within each. */
  private reorder(behindCount: number, aheadCount: number): void {
    const { at, place, behind, ahead, pool } = this;
    const total = behindCount + aheadCount;
    for (let i = 0; i < behindCount; i++) pool[i] = place[behind[i] as number] as number;
    for (let i = 0; i < aheadCount; i++) pool[behindCount + i] = place[ahead[i] as number] as number;
    pool.subarray(0, behindCount).sort();
    pool.subarray(behindCount, total).sort();
    for (let i = 0; i < total; i++) ahead[i] = at[pool[i] as number] as number;
    pool.subarray(0, total).sort();
    for (let i = 0; i < total; i++) {
      at[pool[i] as number] = ahead[i] as number;
      place[ahead[i] as number] = pool[i] as number;
    }
    this.visited += total;
  }
}
