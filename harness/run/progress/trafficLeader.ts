/**
 * Guesses the leader of a program that shows no state. In a calm cluster, some kinds of message go from one node to all the
 * others, and come from no other node. Whoever starts to send those has probably been elected. The guess only times faults:
 * no verdict depends on it.
 */
import type { NodeId } from '../../base/ids.ts';

interface Ends {
  readonly senders: Set<NodeId>;
  readonly receivers: Set<NodeId>;
}

/** After this many binary messages without a leader's, its kinds are given up, and the run goes on as if it had learnt none. */
const leaderlessMax = 100;

export class TrafficLeader {
  /** By kind, while the calm cluster is observed. */
  private calm: Map<string, Ends> | undefined;
  private readonly leadersKinds = new Set<string>();
  /** The messages of learnt kinds since the last of a leader. */
  private leaderless = 0;
  /** The nodes whose last message was a leader's. A deposed leader stays here until it hears of its successor. */
  readonly claimants = new Set<NodeId>();
  /** The node that joined them last. */
  newest: NodeId | undefined;

  get hasLearned(): boolean {
    return this.leadersKinds.size > 0;
  }

  startLearning(): void {
    this.calm = new Map();
  }

  endLearning(): void {
    for (const [kind, { senders, receivers }] of this.calm ?? []) {
      if (senders.size > 1 || receivers.size < 2) continue;
      this.leadersKinds.add(kind);
      for (const sender of senders) this.claim(sender);
    }
    this.calm = undefined;
  }

  /** `isLearnt` marks the kind of a binary message. If those are compressed, their kinds drift, and soon show no leader. */
  onSend(from: NodeId, to: NodeId, kind: string, isLearnt = false): void {
    if (this.calm !== undefined) {
      const ends = this.calm.get(kind) ?? { senders: new Set(), receivers: new Set() };
      ends.senders.add(from);
      ends.receivers.add(to);
      this.calm.set(kind, ends);
    } else if (this.leadersKinds.has(kind)) this.claim(from);
    else {
      this.claimants.delete(from);
      if (isLearnt && ++this.leaderless > leaderlessMax) this.forget();
    }
  }

  private forget(): void {
    this.leadersKinds.clear();
    this.claimants.clear();
  }

  private claim(node: NodeId): void {
    this.leaderless = 0;
    if (!this.claimants.has(node)) this.newest = node;
    this.claimants.add(node);
  }
}
