/**
 * The leader's replication progress and flow control for one follower (§3.5, §10.2). Invariant: 0 ≤ match < next.
 *
 *     probe      one message at a time, until the leader finds where the logs match
 *     replicate  pipelined: `next` advances as messages are sent, up to a window of unacknowledged messages
 *     snapshot   the follower needs compacted entries; only chunks and empty heartbeats are sent
 */
import { assert } from '../../harness/base/assert.ts';
import type { Index, Term } from './messages.ts';

/** The window of unacknowledged AppendEntries per follower. While it is full, entries accumulate into a batch. */
const inFlightMax = 8;

export class Progress {
  private matchIndex: Index = 0;
  private nextIndex: Index;
  /** The last index of each unacknowledged message, in the order in which they were sent. */
  private inFlight: Index[] = [];
  private mode: 'probe' | 'replicate' = 'probe';
  private isProbeInFlight = false;
  /** The snapshot being sent, if the follower needs one. */
  outgoing: OutgoingSnapshot | null = null;
  /** The latest heartbeat round that was sent, and the latest that was acknowledged. */
  sentRound = 0;
  ackedRound = 0;
  /** When the follower last responded. */
  lastAckMs: number;

  constructor(next: Index, nowMs: number) {
    assert(next > 0, 'the next index must be positive');
    this.nextIndex = next;
    this.lastAckMs = nowMs;
  }

  get match(): Index {
    return this.matchIndex;
  }

  get next(): Index {
    return this.nextIndex;
  }

  /** Whether a message with entries may be sent now. */
  get maySendEntries(): boolean {
    return this.mode === 'probe' ? !this.isProbeInFlight : this.inFlight.length < inFlightMax;
  }

  /** Records that `count` entries starting at `next` were sent. */
  sent(count: number): void {
    assert(this.maySendEntries, 'the window of unacknowledged entries is full');
    if (this.mode === 'probe') {
      this.isProbeInFlight = true;
      return;
    }
    this.nextIndex += count;
    this.inFlight.push(this.nextIndex - 1);
  }

  /** Records that the follower's log matches up to `match`. Stale acknowledgements have no effect. */
  acknowledged(match: Index): void {
    this.matchIndex = Math.max(this.matchIndex, match);
    if (this.mode === 'probe' && match >= this.nextIndex - 1) this.mode = 'replicate';
    this.nextIndex = Math.max(this.nextIndex, this.matchIndex + 1);
    while ((this.inFlight[0] ?? Infinity) <= match) this.inFlight.shift();
  }

  /**
   * Records that the follower's log conflicts at `previousIndex` and may match up to `possibleMatch`. Returns false
   * for a stale rejection: one for an index that has since been acknowledged, or for an earlier probe.
   */
  rejected(previousIndex: Index, possibleMatch: Index): boolean {
    if (previousIndex <= this.matchIndex) return false;
    if (this.mode === 'probe' && previousIndex !== this.nextIndex - 1) return false;
    this.mode = 'probe';
    this.isProbeInFlight = false;
    this.inFlight = [];
    this.nextIndex = Math.max(this.matchIndex + 1, Math.min(previousIndex, possibleMatch + 1));
    assert(this.matchIndex < this.nextIndex, 'match < next');
    return true;
  }

  /** Called on every heartbeat, because the probe may have been lost. */
  retryProbe(): void {
    this.isProbeInFlight = false;
  }

  /** Records that the follower has installed the snapshot that ends at `index`. */
  installed(index: Index): void {
    this.outgoing = null;
    this.mode = 'probe';
    this.isProbeInFlight = false;
    this.matchIndex = Math.max(this.matchIndex, index);
    this.nextIndex = this.matchIndex + 1;
  }
}

/** A snapshot being sent to a follower, one chunk at a time. */
export interface OutgoingSnapshot {
  readonly lastIndex: Index;
  readonly lastTerm: Term;
  readonly text: string;
  offset: number;
  /** When the chunk at `offset` was sent, or null if it has not been. */
  sentAtMs: number | null;
}
