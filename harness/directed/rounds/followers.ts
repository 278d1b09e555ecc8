/** Learns whether the nodes that do not lead accept reads and updates, so that rounds stop asking those that never do. */
import type { Op } from '../../contract/event.ts';
import type { Operations } from './operations.ts';

/** A follower that is cut off, or knows no leader, fails even what it accepts. So they get this many operations to show it. */
const triesMax = 8;

/** The operations of one kind at followers. */
export class FollowerRequests {
  private readonly operations: Operations;
  private readonly sent: Op[] = [];
  private isAccepted = false;

  constructor(operations: Operations) {
    this.operations = operations;
  }

  get areWorthwhile(): boolean {
    this.isAccepted ||= this.sent.some((invocation) => this.operations.hasSucceeded(invocation));
    return this.isAccepted || this.sent.length < triesMax;
  }

  add(invocation: Op | undefined): void {
    if (invocation !== undefined && !this.isAccepted) this.sent.push(invocation);
  }
}
