/**
 * Buffers writes that arrive before their dependencies. The buffer is bounded per origin, so that a node that is far
 * behind does not fill its memory with writes it cannot apply yet. Anti-entropy redelivers any that are dropped,
 * so the buffer need not be durable.
 */
import { counterOf, type Vector } from '../kernel/vector.ts';
import type { Write } from './messages.ts';

/** How far a write's sequence number may be ahead of the last one applied from its origin. */
const windowMax = 1000;

export class Buffer {
  size = 0;
  /** By origin, sorted by sequence number, without duplicates. */
  private readonly waiting = new Map<string, Write[]>();

  /** Buffers a write, unless it is already applied or beyond the window. O(1) if writes arrive in order. */
  add(write: Write, applied: Vector): void {
    const { origin, sequence } = write;
    if (sequence <= counterOf(applied, origin) || sequence > counterOf(applied, origin) + windowMax) return;
    const writes = this.waiting.get(origin) ?? [];
    const before = writes.findLastIndex((other) => other.sequence <= sequence);
    if (writes[before]?.sequence === sequence) return;
    writes.splice(before + 1, 0, write);
    this.waiting.set(origin, writes);
    this.size++;
  }

  /** Removes and returns an applicable write that is the first of its origin, or null if there is none. O(nodes). */
  next(isApplicable: (write: Write) => boolean): Write | null {
    for (const writes of this.waiting.values()) {
      const [first] = writes;
      if (first === undefined || !isApplicable(first)) continue;
      writes.shift();
      this.size--;
      return first;
    }
    return null;
  }

  /** Drops the writes that `applied` covers, as after a state transfer. */
  dropApplied(applied: Vector): void {
    for (const [origin, writes] of this.waiting) {
      const remaining = writes.filter(({ sequence }) => sequence > counterOf(applied, origin));
      this.size -= writes.length - remaining.length;
      this.waiting.set(origin, remaining);
    }
  }
}
