/**
 * Groups the values of each key into blocks that are contiguous in any sequential order. A block starts with a blind
 * write or the initial value, followed by the chain of cas operations that derive from it.
 */
import { fromInitial, none, readsNothing, type ReadsFrom } from '../readsFrom.ts';

/** Each node is a value, identified by the number of its write or by the key's `initialNode`. */
export class Blocks {
  /** Per node, the first node of its block, and its position in the block. */
  readonly head: Int32Array;
  readonly place: Int32Array;
  /** Per node, the cas that matched it, or `none`. */
  readonly next: Int32Array;
  /** Pairs of cas operations that matched the same value. */
  readonly forks: (readonly [number, number])[] = [];
  private readonly readsFrom: ReadsFrom;

  /** Requires that no cas depends on itself. O(operations). */
  constructor(readsFrom: ReadsFrom) {
    const { length, keyCount, writes, from } = readsFrom;
    const count = length + keyCount;
    this.readsFrom = readsFrom;
    this.head = new Int32Array(count).fill(none);
    this.place = new Int32Array(count);
    this.next = new Int32Array(count).fill(none);
    for (let id = 0; id < length; id++)
      if (writes[id] === 1 && from[id] !== readsNothing) this.link(this.seenNode(id), id);
    for (let node = 0; node < count; node++) {
      const isHead = node >= length || (writes[node] === 1 && from[node] === readsNothing);
      if (isHead) this.numberBlock(node);
    }
  }

  initialNode(key: number): number {
    return this.readsFrom.length + key;
  }

  isInitial(node: number): boolean {
    return node >= this.readsFrom.length;
  }

  /** The value that an operation saw. */
  seenNode(id: number): number {
    const source = this.readsFrom.from[id] ?? none;
    return source === fromInitial ? this.initialNode(this.readsFrom.key[id] ?? 0) : source;
  }

  /** The key's value after an operation: the value that it wrote, or else the value that it saw. */
  resultNode(id: number): number {
    return this.readsFrom.writes[id] === 1 ? id : this.seenNode(id);
  }

  /** The cas operations that lead from one value of a block to a later one. */
  changesBetween(earlier: number, later: number): number[] {
    const changes: number[] = [];
    for (let node = earlier; node !== later && node !== none;) {
      node = this.next[node] ?? none;
      if (node !== none) changes.push(node);
    }
    return changes;
  }

  private link(seen: number, cas: number): void {
    const other = this.next[seen] ?? none;
    if (other === none) this.next[seen] = cas;
    else this.forks.push([other, cas]);
  }

  private numberBlock(head: number): void {
    let place = 0;
    for (let node = head; node !== none; node = this.next[node] ?? none) {
      this.head[node] = head;
      this.place[node] = place++;
    }
  }
}
