/** A segment tree over integers: adds to a range, and finds the first small entry of a range, each in O(log n). */
import { none } from './scratch.ts';

const padding = 2 ** 30;

export class MinTree {
  /** The number of leaves, a power of two. Node 1 is the root, and node n has the children 2n and 2n + 1. */
  private readonly width: number;
  /** What was added to the whole range of a node. */
  private readonly added: Int32Array;
  /** The least entry below a node, without what was added to the node's ancestors. */
  private readonly least: Int32Array;

  /** Entries must stay below 2^30. */
  constructor(entries: ArrayLike<number>) {
    this.width = 2 ** Math.ceil(Math.log2(Math.max(1, entries.length)));
    this.added = new Int32Array(2 * this.width);
    this.least = new Int32Array(2 * this.width).fill(padding);
    this.least.set(entries, this.width);
    for (let node = this.width - 1; node >= 1; node--) this.update(node);
  }

  /** Adds `amount` to the entries from `from` up to but not including `to`. */
  add(from: number, to: number, amount: number): void {
    const { width } = this;
    for (let left = from + width, right = to + width; left < right; left >>= 1, right >>= 1) {
      if (left & 1) this.addTo(left++, amount);
      if (right & 1) this.addTo(--right, amount);
    }
    for (let left = (from + width) >> 1, right = (to - 1 + width) >> 1; left >= 1; left >>= 1, right >>= 1) {
      this.update(left);
      if (right !== left) this.update(right);
    }
  }

  /** The first index from `from` up to but not including `to` whose entry is at most `limit`, or `none`. */
  firstAtMost(from: number, to: number, limit: number): number {
    return this.descend(1, 0, this.width, from, to, limit);
  }

  private descend(node: number, low: number, high: number, from: number, to: number, limit: number): number {
    if (high <= from || to <= low || (this.least[node] as number) > limit) return none;
    if (high - low === 1) return low;
    const middle = (low + high) >> 1;
    const below = limit - (this.added[node] as number);
    const found = this.descend(2 * node, low, middle, from, to, below);
    return found === none ? this.descend(2 * node + 1, middle, high, from, to, below) : found;
  }

  private addTo(node: number, amount: number): void {
    this.added[node] = (this.added[node] as number) + amount;
    this.least[node] = (this.least[node] as number) + amount;
  }

  private update(node: number): void {
    const { least, added } = this;
    least[node] =
      Math.min(least[2 * node] as number, least[2 * node + 1] as number) + (added[node] as number);
  }
}
