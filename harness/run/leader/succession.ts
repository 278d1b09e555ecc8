/**
 * Counts changes of leader without relying on terms. A deposed leader may go on naming itself while the others
 * name its successor, so a statement is news only if its node has changed its mind.
 */
import type { NodeId } from '../../base/ids.ts';

/** A node's statement that it leads. Later claims have higher numbers. */
export interface Claim {
  readonly leader: NodeId | null;
  readonly number: number;
}

export class Succession {
  /** Since the first fault. Before it, nodes may still be finding their first leader. */
  changes = 0;
  /** Nodes named different leaders although there had been no fault, as they do if each is a primary. */
  isDisputed = false;
  private hasHadFault = false;
  private leader: NodeId | null = null;
  /** The leader according to each node that names one. */
  private readonly views = new Map<NodeId, NodeId>();
  /** Those that have not been withdrawn, oldest first. */
  private claims: readonly Claim[] = [];
  private claimCount = 0;

  /** The newest claim that stands. It has no leader if there is none. */
  get latestClaim(): Claim {
    return this.claims.at(-1) ?? { leader: null, number: this.claimCount };
  }

  onFault(): void {
    this.hasHadFault = true;
  }

  onStatement(node: NodeId, leader: NodeId | null): void {
    const { views } = this;
    if (leader === (views.get(node) ?? null)) return;
    if (leader === null) views.delete(node);
    else views.set(node, leader);
    this.claims = this.claims.filter((claim) => claim.leader !== node);
    if (leader === node) this.claims = [...this.claims, { leader, number: ++this.claimCount }];
    if (!this.hasHadFault) {
      const named = [...new Set(views.values())];
      this.isDisputed = named.length > 1;
      this.leader = named[0] ?? this.leader;
    } else if (leader !== null && !this.isDisputed) {
      if (this.leader !== null && this.leader !== leader) this.changes++;
      this.leader = leader;
    }
  }
}
