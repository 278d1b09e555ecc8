/**
 * Handles incoming peer batches. A batch is delivered immediately. Its response is sent once the effects of those
 * steps are released (law 2), and piggybacks the messages then queued for that peer. These are mostly
 * acknowledgements of the batch, which thus need no request of their own. If the response is lost, so are its
 * messages (law 4).
 *
 * The peer paces its requests by the responses, so none is held indefinitely: a sweep sends an empty response after
 * between `holdMs` and twice that.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import type { PeerBatch } from './hostApi.ts';

const holdMs = 50;

export interface ExchangeParts {
  readonly deliver: (from: NodeId, message: unknown) => void;
  readonly whenReleased: (callback: () => void) => void;
  /** Dequeues the messages for this peer, as JSON. */
  readonly takeFor: (node: NodeId) => readonly string[];
}

/** Sends the response, as JSON. */
type Respond = (text: string) => void;

export class Exchange {
  private readonly parts: ExchangeParts;
  /** Pending responses, in two generations. The next sweep sends those still in `older`. */
  private older = new Set<Respond>();
  private newer = new Set<Respond>();
  private sweepTimer: NodeJS.Timeout | undefined;

  constructor(parts: ExchangeParts) {
    this.parts = parts;
  }

  take({ from, messages }: PeerBatch, respond: Respond, onGone: (gone: () => void) => void): void {
    for (const message of messages) this.parts.deliver(from, message);
    this.newer.add(respond);
    this.parts.whenReleased(() => {
      if (this.removePending(respond)) respond(responseBodyOf(this.parts.takeFor(from)));
    });
    // Do not dequeue messages for a peer that has disconnected.
    onGone(() => this.removePending(respond));
    if (this.newer.has(respond)) this.sweepTimer ??= setTimeout(() => this.sweep(), holdMs);
  }

  stop(): void {
    clearTimeout(this.sweepTimer);
    this.older.clear();
    this.newer.clear();
  }

  /** Removes a pending response. Returns whether it was still pending. */
  private removePending(respond: Respond): boolean {
    return this.newer.delete(respond) || this.older.delete(respond);
  }

  private sweep(): void {
    for (const respond of this.older) respond(responseBodyOf([]));
    this.older = this.newer;
    this.newer = new Set();
    this.sweepTimer = this.older.size === 0 ? undefined : setTimeout(() => this.sweep(), holdMs);
  }
}

function responseBodyOf(messages: readonly string[]): string {
  return `{"messages":[${messages.join(',')}]}`;
}
