/** The writes of each key, sorted by session, for finding the last write of a key that a clock covers. */
import { firstNotBelow } from '../../history/columns/sorted.ts';
import { groupBy, type Groups } from '../graph/groups.ts';
import { none, type ReadsFrom } from '../readsFrom.ts';

export class KeyWrites {
  private readonly lists: Groups;

  /** O(operations). */
  constructor({ length, key, keyCount, writes }: ReadsFrom) {
    const owner = new Int32Array(length);
    for (let id = 0; id < length; id++) owner[id] = writes[id] === 1 ? (key[id] ?? 0) : none;
    this.lists = groupBy(owner, keyCount);
  }

  /** The last write of `key` in [from, to), or `none`. O(log writes of the key). */
  lastWithin(key: number, from: number, to: number): number {
    const { start, items } = this.lists;
    const first = start[key] ?? 0;
    const after = firstNotBelow(items, to, first, start[key + 1] ?? 0);
    if (after === first) return none;
    const found = items[after - 1] ?? 0;
    return found >= from ? found : none;
  }
}
