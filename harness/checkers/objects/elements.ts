/**
 * Assigns dense ids to the elements of collections. Reads of a large set list millions of elements, mostly small
 * integers, so those are looked up in an array and all others in a map.
 */
import { nameOfValue } from '../../specs/describe.ts';
import type { Json } from '../../base/json.ts';

/** Non-negative integers below this limit use the array. */
const tableLengthMax = 1 << 22;

export class Elements {
  /** Per small integer: 1 + its id. */
  private table = new Int32Array(256);
  private readonly numbers = new Map<Json, number>();
  private readonly composite = new Map<string, number>();
  private readonly values: Json[] = [];

  get size(): number {
    return this.values.length;
  }

  get(id: number): Json {
    return this.values[id] ?? null;
  }

  /** The id of an element, assigned on first use. O(1) for numbers, otherwise O(size of the element). */
  idOf(value: Json): number {
    if (typeof value === 'number' && value >= 0 && value < tableLengthMax && Number.isInteger(value))
      return this.idOfSmall(value);
    const isComposite = typeof value === 'object' && value !== null;
    return isComposite
      ? intern(this.composite, nameOfValue(value), value, this.values)
      : intern(this.numbers, value, value, this.values);
  }

  /** The number of occurrences of each element in a list, by id. */
  countsIn(list: readonly Json[]): Map<number, number> {
    const counts = new Map<number, number>();
    for (const element of list) {
      const id = this.idOf(element);
      counts.set(id, (counts.get(id) ?? 0) + 1);
    }
    return counts;
  }

  private idOfSmall(value: number): number {
    if (value >= this.table.length) this.grow(value);
    const known = this.table[value] ?? 0;
    if (known > 0) return known - 1;
    this.values.push(value);
    this.table[value] = this.values.length;
    return this.values.length - 1;
  }

  private grow(value: number): void {
    let length = this.table.length;
    while (length <= value) length *= 2;
    const larger = new Int32Array(length);
    larger.set(this.table);
    this.table = larger;
  }
}

function intern<K>(ids: Map<K, number>, name: K, value: Json, values: Json[]): number {
  const known = ids.get(name);
  if (known !== undefined) return known;
  ids.set(name, values.length);
  return values.push(value) - 1;
}
