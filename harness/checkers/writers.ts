/** A hash table from key and value to the access that wrote it. It allocates nothing per write. */
import { noValue, type Accesses } from './accesses.ts';

/** No operation wrote the value. */
export const noWriter = -1;

/** The writers of a history's values. O(accesses) to build, O(1) per lookup. */
export class Writers {
  private readonly accesses: Accesses;
  /** Open addressing with a load factor of at most 1/2. A slot holds a value's first writer + 1, or 0 if empty. */
  private readonly slots: Int32Array;
  /** Per first writer, another writer of the same value, or `noWriter`. */
  private readonly second: Int32Array;

  constructor(accesses: Accesses) {
    this.accesses = accesses;
    const { length, left } = accesses;
    let writes = 0;
    for (let at = 0; at < length; at++) if (left[at] !== noValue) writes++;
    this.slots = new Int32Array(capacityFor(writes));
    this.second = new Int32Array(length).fill(noWriter);
    for (let at = 0; at < length; at++) if (left[at] !== noValue) this.add(at);
  }

  /** The first write of this value to this key, or `noWriter`. */
  firstOf(key: number, value: number): number {
    return (this.slots[this.slotOf(key, value)] ?? 0) - 1;
  }

  /** Given the first write of a value, another write of that value, or `noWriter`. */
  secondOf(first: number): number {
    return this.second[first] ?? noWriter;
  }

  /** The write of this value to this key if there is exactly one, else `noWriter`. */
  onlyOf(key: number, value: number): number {
    const first = this.firstOf(key, value);
    return this.secondOf(first) === noWriter ? first : noWriter;
  }

  private add(at: number): void {
    const slot = this.slotOf(this.accesses.key[at] ?? 0, this.accesses.left[at] ?? 0);
    const first = (this.slots[slot] ?? 0) - 1;
    if (first === noWriter) this.slots[slot] = at + 1;
    else this.second[first] = at;
  }

  /** The slot that holds the value, or the empty slot where it belongs. */
  private slotOf(key: number, value: number): number {
    const { slots } = this;
    const mask = slots.length - 1;
    const { key: keys, left } = this.accesses;
    let slot = mix(key, value) & mask;
    for (;;) {
      const at = (slots[slot] ?? 0) - 1;
      if (at === -1 || (left[at] === value && keys[at] === key)) return slot;
      slot = (slot + 1) & mask;
    }
  }
}

function capacityFor(writes: number): number {
  let capacity = 16;
  while (capacity < 2 * writes) capacity *= 2;
  return capacity;
}

/** A Murmur-style finaliser, which spreads consecutive ids across the table. */
function mix(key: number, value: number): number {
  let hash = Math.imul(key, 0x9e3779b1) ^ Math.imul(value, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return hash ^ (hash >>> 13);
}
