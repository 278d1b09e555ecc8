/** Implements a breakpoint for the link proxies and the simulated network: counts a node's messages, then holds the rest. */
import type { NodeId } from '../base/ids.ts';
import type { Breakpoint, MessageLabel, ObservedMessage } from '../contract/breakpoint.ts';

/** Limits the number of reports, so that a chatty program cannot flood the run. */
const reportsMax = 1000;

export class MessageGate {
  private readonly breakpoint: Breakpoint;
  private readonly onMessage: (message: ObservedMessage) => void;
  private readonly counts = { sent: 0, received: 0 };
  private isClosed = false;

  constructor(breakpoint: Breakpoint, onMessage: (message: ObservedMessage) => void) {
    this.breakpoint = breakpoint;
    this.onMessage = onMessage;
  }

  /** The number of messages counted so far. */
  get total(): number {
    return this.counts.sent + this.counts.received;
  }

  holds(from: NodeId, to: NodeId): boolean {
    return this.isClosed && this.covers(from, to);
  }

  /** Counts a message that is being delivered. */
  count(from: NodeId, to: NodeId, label: MessageLabel): void {
    if (!this.covers(from, to)) return;
    const { node, after } = this.breakpoint;
    const direction = from === node ? 'sent' : 'received';
    const count = ++this.counts[direction];
    this.isClosed = direction === after?.direction && count === after.count;
    if (count <= reportsMax)
      this.onMessage({ node, peer: from === node ? to : from, direction, count, ...label });
  }

  private covers(from: NodeId, to: NodeId): boolean {
    return from === this.breakpoint.node || to === this.breakpoint.node;
  }
}
