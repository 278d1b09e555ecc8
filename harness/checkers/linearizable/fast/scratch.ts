/**
 * Arrays that are reused for every key of a history, so that many small keys add no per-key allocation cost. They
 * live as long as the events do. Only their capacity carries over from one decision to the next.
 */
import type { Events } from '../../../history/columns/events.ts';

/** No cluster, element or rank. */
export const none = -1;

export class Scratch {
  /** Per value id, a note for the current special case's own use. Must be `none` between decisions. */
  notes = new Int32Array(0);
  /** Indexed by event. A decision may read only the entries that it wrote. */
  readonly atEvent: Int32Array;
  private readonly bySlot: Int32Array[] = [];

  constructor(events: Events) {
    this.atEvent = new Int32Array(events.length);
  }

  /** Grows `notes` to cover the value ids below `count`. */
  reserveNotes(count: number): void {
    if (count <= this.notes.length) return;
    const larger = new Int32Array(Math.max(count, 2 * this.notes.length)).fill(none);
    larger.set(this.notes);
    this.notes = larger;
  }

  /**
   * The array of a slot, with at least `length` entries and arbitrary contents. Callers of the same slot share it.
   */
  array(slot: number, length: number): Int32Array {
    const known = this.bySlot[slot];
    if (known && known.length >= length) return known;
    const array = new Int32Array(Math.max(length, 2 * (known?.length ?? 8)));
    this.bySlot[slot] = array;
    return array;
  }
}

const scratches = new WeakMap<Events, Scratch>();

/** The scratch arrays for these events, created on first use. */
export function scratchOf(events: Events): Scratch {
  const known = scratches.get(events);
  if (known) return known;
  const scratch = new Scratch(events);
  scratches.set(events, scratch);
  return scratch;
}
