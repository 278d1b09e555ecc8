/**
 * The recent writes of each origin, kept for peers that missed them. Per origin, they are consecutive and end at the
 * last applied write. Earlier writes were dropped, or arrived only as part of a state transfer.
 */
import { counterOf, type Vector } from '../kernel/vector.ts';
import type { Write } from './messages.ts';

/** The maximum number of writes per origin in one message. The peer gets the rest in later rounds. */
const batchMax = 200;

export class Log {
  private readonly writesByOrigin = new Map<string, Write[]>();
  private readonly keptMax: number;

  constructor(keptMax: number) {
    this.keptMax = keptMax;
  }

  /** Appends an applied write. Amortised O(1): the log is trimmed once every `keptMax` writes. */
  add(write: Write): void {
    const writes = this.writesByOrigin.get(write.origin) ?? [];
    writes.push(write);
    this.writesByOrigin.set(
      write.origin,
      writes.length >= 2 * this.keptMax ? writes.slice(-this.keptMax) : writes,
    );
  }

  /** Clears the log of each origin that a state transfer advanced, because the skipped writes are not available. */
  clearSkipped(before: Vector, after: Vector): void {
    for (const origin of Object.keys(after)) {
      if (counterOf(after, origin) > counterOf(before, origin)) this.writesByOrigin.delete(origin);
    }
  }

  /**
   * The writes that `ours` covers and `theirs` does not, in order per origin. Null if some are no longer kept.
   * O(missing writes).
   */
  lacking(theirs: Vector, ours: Vector): readonly Write[] | null {
    const found: Write[] = [];
    for (const [origin, count] of Object.entries(ours)) {
      const known = counterOf(theirs, origin);
      if (known >= count) continue;
      const writes = this.writesByOrigin.get(origin) ?? [];
      const position = known - (count - writes.length);
      if (position < 0) return null;
      found.push(...writes.slice(position, position + batchMax));
    }
    return found;
  }
}
