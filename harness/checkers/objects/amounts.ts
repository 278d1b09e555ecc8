/**
 * Prefix sums of amounts over the events of a history, used to bound how much had been added or removed by a given
 * index.
 */
import { GrowableArray } from '../../history/columns/growing.ts';
import { firstWhere } from '../../history/columns/sorted.ts';

/** Amounts keyed by the index of the event from which they count. They must be added in ascending index order. */
export class Amounts {
  private readonly indices = new GrowableArray(Int32Array, 8);
  private readonly sums = new GrowableArray(Float64Array, 8);

  /** The sum of all amounts. Exact while it is a safe integer. */
  get total(): number {
    return this.sums.at(this.sums.length - 1) ?? 0;
  }

  add(index: number, amount: number): void {
    this.sums.push(this.total + amount);
    this.indices.push(index);
  }

  /** The sum of the amounts before this index. O(log n). */
  before(index: number): number {
    const count = firstWhere(this.indices.length, (at) => (this.indices.at(at) ?? 0) >= index);
    return count === 0 ? 0 : (this.sums.at(count - 1) ?? 0);
  }
}
