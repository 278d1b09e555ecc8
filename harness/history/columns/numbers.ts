/**
 * A table of distinct numbers. Small integers are looked up in an array, and all others in a hash table. Both are
 * typed arrays, taking about twenty bytes per number; a Map needs more than twice that and holds at most sixteen
 * million entries.
 */
import { enlarged, GrowableArray } from './growing.ts';

/** The array grows only while its length is at most this many times the count of numbers. */
const sparsityMax = 8;

/** Assigns ordinals from 0 in order of first appearance. −0 equals 0. */
export class Numbers {
  private readonly numbers = new GrowableArray(Float64Array);
  /**
   * Ordinal + 1, indexed by the integer itself. 0 if it is unknown or has not been looked up since the array grew.
   */
  private direct = new Int32Array(256);
  /** The hash table for all other numbers: ordinal + 1, or 0 for an empty slot. At most half full. */
  private slots = new Int32Array(64);
  private slotsUsed = 0;

  get size(): number {
    return this.numbers.length;
  }

  /** The ordinal of a number, which is added if it is new. */
  ordinalOf(value: number): number {
    const known = this.find(value);
    if (known !== -1) return known;
    // Adding 0 turns −0 into 0.
    this.numbers.push(value + 0);
    const ordinal = this.size - 1;
    if (isDirect(value, this.direct.length)) this.direct[value] = ordinal + 1;
    else this.addToSlots(value, ordinal);
    return ordinal;
  }

  /** The ordinal of a number, or −1 if it was never seen. */
  find(value: number): number {
    if (!isDirect(value, this.direct.length) && !this.growsTo(value)) return this.findInSlots(value);
    const known = this.direct[value] ?? 0;
    if (known !== 0) return known - 1;
    // It may have been added to the hash table while the array was smaller.
    const ordinal = this.slotsUsed === 0 ? -1 : this.findInSlots(value);
    this.direct[value] = ordinal + 1;
    return ordinal;
  }

  get(ordinal: number): number {
    const value = this.numbers.at(ordinal);
    if (value === undefined) throw new RangeError(`no number has the ordinal ${ordinal}`);
    return value;
  }

  /** Enlarges the array for an integer just beyond it, if there are enough numbers to justify that. */
  private growsTo(value: number): boolean {
    const { length } = this.direct;
    if (!isDirect(value, 2 * length) || length > sparsityMax * this.size) return false;
    this.direct = enlarged(this.direct);
    return true;
  }

  private findInSlots(value: number): number {
    return (this.slots[this.slotOf(value)] ?? 0) - 1;
  }

  private addToSlots(value: number, ordinal: number): void {
    if (2 * ++this.slotsUsed > this.slots.length) this.rehash();
    this.slots[this.slotOf(value)] = ordinal + 1;
  }

  /** The slot that holds the number, or the empty slot where it belongs. */
  private slotOf(value: number): number {
    const { slots, numbers } = this;
    const mask = slots.length - 1;
    let slot = hashOfNumber(value) & mask;
    for (;;) {
      const held = slots[slot] ?? 0;
      if (held === 0 || numbers.at(held - 1) === value) return slot;
      slot = (slot + 1) & mask;
    }
  }

  private rehash(): void {
    const old = this.slots;
    this.slots = new Int32Array(2 * old.length);
    for (const held of old) if (held !== 0) this.slots[this.slotOf(this.numbers.at(held - 1) ?? 0)] = held;
  }
}

function isDirect(value: number, length: number): boolean {
  return value >= 0 && value < length && value === Math.trunc(value);
}

const double = new Float64Array(1);
const halves = new Int32Array(double.buffer);

/**
 * Mixes the bits thoroughly. Otherwise consecutive numbers would cluster, and linear probing would scan whole
 * clusters.
 */
function hashOfNumber(value: number): number {
  double[0] = value + 0;
  let hash = (halves[0] ?? 0) ^ Math.imul(halves[1] ?? 0, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  hash = Math.imul(hash ^ (hash >>> 12), 0x297a2d39);
  return hash ^ (hash >>> 15);
}
