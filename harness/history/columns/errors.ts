/** Sparse storage for error messages. Most events have none, and most errors are repeats. */
import { GrowableArray } from './growing.ts';
import { Names } from './interner.ts';

export class Errors {
  readonly texts = new Names();
  /** Ascending event indices. `ids` holds the id of each event's message. */
  private readonly events = new GrowableArray(Int32Array, 16);
  private readonly ids = new GrowableArray(Int32Array, 16);

  /** Attaches the message with this id in `texts` to an event. Events must be added in ascending order. */
  add(event: number, id: number): void {
    this.events.push(event);
    this.ids.push(id);
  }

  /** The error message of an event. O(log n). */
  of(event: number): string | undefined {
    let low = 0;
    let high = this.events.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.events.at(middle) ?? 0) < event) low = middle + 1;
      else high = middle;
    }
    return this.events.at(low) === event ? this.texts.get(this.ids.at(low) ?? 0) : undefined;
  }
}
