/**
 * Lets a few writes wait at a node that is away, beyond the usual timeout. Clients that give up after a second never hear
 * what the node answers once it is back.
 */
import type { NodeId } from '../base/ids.ts';

/** At most this share of the clients wait, and at most `waitingWritesMax`. The others keep up the load. */
const share = 1 / 3;
export const waitingWritesMax = 3;

export class WaitingWrites {
  /** The threads whose write is waiting. */
  readonly threads = new Set<number>();
  readonly timeoutMs: number;
  /** Undefined behind a proxy, which may send any write to the absent node. */
  private readonly node: NodeId | undefined;
  private readonly max: number;
  private readonly onWrite: () => void;

  /** `onWrite` is called whenever a write begins to wait. */
  constructor(node: NodeId | undefined, concurrency: number, timeoutMs: number, onWrite: () => void) {
    this.node = node;
    this.max = concurrency < 2 ? 0 : Math.min(waitingWritesMax, Math.ceil(share * concurrency));
    this.timeoutMs = timeoutMs;
    this.onWrite = onWrite;
  }

  /** Whether a write that is about to go to this node has to wait there. One that was answered makes room for another. */
  admits(thread: number, node: NodeId): boolean {
    if (this.threads.size >= this.max || (this.node !== undefined && node !== this.node)) return false;
    this.threads.add(thread);
    this.onWrite();
    return true;
  }
}
