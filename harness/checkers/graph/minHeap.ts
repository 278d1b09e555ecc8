/** A binary min-heap of integers. */

export class MinHeap {
  size = 0;
  private readonly items: Int32Array;
  private readonly priorities: Float64Array | undefined;

  /**
   * `items` is the storage, and bounds the size. Items are ordered by `priorities[item]` if given, and otherwise by
   * value.
   */
  constructor(items: Int32Array, priorities?: Float64Array) {
    this.items = items;
    this.priorities = priorities;
  }

  push(item: number): void {
    const { items } = this;
    const own = this.priorityOf(item);
    let at = this.size++;
    for (; at > 0 && this.priorityAt((at - 1) >> 1) > own; at = (at - 1) >> 1)
      items[at] = items[(at - 1) >> 1] as number;
    items[at] = item;
  }

  /** Removes the least item. The heap must not be empty. */
  pop(): number {
    const { items } = this;
    const least = items[0] as number;
    const item = items[--this.size] as number;
    const own = this.priorityOf(item);
    let at = 0;
    for (let child = 1; child < this.size; child = 2 * at + 1) {
      if (child + 1 < this.size && this.priorityAt(child + 1) < this.priorityAt(child)) child++;
      if (this.priorityAt(child) >= own) break;
      items[at] = items[child] as number;
      at = child;
    }
    items[at] = item;
    return least;
  }

  private priorityAt(position: number): number {
    return this.priorityOf(this.items[position] as number);
  }

  private priorityOf(item: number): number {
    return this.priorities === undefined ? item : (this.priorities[item] as number);
  }
}
