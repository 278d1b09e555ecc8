/**
 * The leader's replication progress for one follower. At most one message with entries is in flight. Entries appended
 * meanwhile go into the next message, so a slow follower gets large batches. Invariant: 0 ≤ match < next.
 */
import { assert } from '../../harness/base/assert.ts';
import type { Index } from './messages.ts';

export class Progress {
  private matchIndex: Index = 0;
  private nextIndex: Index;
  /** When the message in flight was sent, or null if there is none. */
  private sentAtMs: number | null = null;
  /** The last index in that message. */
  private sentIndex: Index = 0;
  private isProbed = false;
  /** The latest round that was sent, and the latest that was acknowledged. */
  sentRound = 0;
  ackedRound = 0;
  /** When the follower last responded. */
  lastHeardMs: number;

  constructor(next: Index, nowMs: number) {
    assert(next > 0, 'the next index must be positive');
    this.nextIndex = next;
    this.lastHeardMs = nowMs;
  }

  get match(): Index {
    return this.matchIndex;
  }

  get next(): Index {
    return this.nextIndex;
  }

  /** Whether to send entries now, or a probe to find where the logs match. */
  shouldSend(lastIndex: Index): boolean {
    return this.sentAtMs === null && (!this.isProbed || this.nextIndex <= lastIndex);
  }

  /** Records that the entries up to `lastIndex` were sent. */
  sent(lastIndex: Index, nowMs: number): void {
    this.sentAtMs = nowMs;
    this.sentIndex = lastIndex;
  }

  /** Allows a resend if the message was sent by `beforeMs`, since it or its response may have been lost. */
  retry(beforeMs: number): void {
    if (this.sentAtMs !== null && this.sentAtMs <= beforeMs) this.sentAtMs = null;
  }

  /** Records that the follower's log matches up to `match`. Stale confirmations have no effect. */
  confirmed(match: Index): void {
    if (this.sentAtMs !== null && match >= this.sentIndex) {
      this.isProbed = true;
      this.sentAtMs = null;
    }
    this.matchIndex = Math.max(this.matchIndex, match);
    this.nextIndex = Math.max(this.nextIndex, this.matchIndex + 1);
  }

  /** Records a conflict at `previousIndex`; the logs may match up to `possibleMatch`. Ignores stale mismatches. */
  mismatched(previousIndex: Index, possibleMatch: Index): void {
    if (previousIndex <= this.matchIndex || previousIndex !== this.nextIndex - 1) return;
    this.sentAtMs = null;
    this.nextIndex = Math.max(this.matchIndex + 1, Math.min(previousIndex, possibleMatch + 1));
    assert(this.matchIndex < this.nextIndex, 'match < next');
  }
}
