/** Integers grouped by a dense id, in flat arrays: edges by source, operations by key, reads by write. */
import { zeros } from './arrays.ts';

/** The members of group g are `items[start[g]]` up to, but excluding, `items[start[g + 1]]`. */
export interface Groups {
  readonly start: Int32Array;
  readonly items: Int32Array;
}

/**
 * Groups the indices of `groupOf` by its values, which are below `count`; a negative value is in no group. A stable
 * counting sort, O(count + length).
 */
export function groupBy(groupOf: Int32Array, count: number): Groups {
  // Shifted by one: while items are placed, start[g + 1] advances from the start of group g to its end.
  const start = zeros(count + 2);
  for (let at = 0; at < groupOf.length; at++) {
    const group = groupOf[at] as number;
    if (group >= 0) start[group + 2] = (start[group + 2] as number) + 1;
  }
  for (let at = 2; at < start.length; at++) start[at] = (start[at] as number) + (start[at - 1] as number);
  const items = zeros(start[count + 1] as number);
  for (let at = 0; at < groupOf.length; at++) {
    const group = groupOf[at] as number;
    if (group < 0) continue;
    const place = start[group + 1] as number;
    items[place] = at;
    start[group + 1] = place + 1;
  }
  return { start: start.subarray(0, count + 1), items };
}

/** A view, not a copy. */
export function membersOfGroup({ start, items }: Groups, group: number): Int32Array {
  return items.subarray(start[group], start[group + 1]);
}

/** Groups that are built incrementally, in one pass. Each item is in at most one list; −1 ends a list. */
export class LinkedLists {
  private readonly head: Int32Array;
  private readonly successor: Int32Array;

  constructor(lists: number, items: number) {
    this.head = new Int32Array(lists).fill(-1);
    this.successor = new Int32Array(items);
  }

  prepend(list: number, item: number): void {
    if (list < 0) return;
    this.successor[item] = this.head[list] ?? -1;
    this.head[list] = item;
  }

  first(list: number): number {
    return this.head[list] ?? -1;
  }

  next(item: number): number {
    return this.successor[item] ?? -1;
  }
}

/** Appends to the list under a key, which need not be a small integer. */
export function appendTo<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}
