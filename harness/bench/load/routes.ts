/**
 * Chooses the first node to try for an operation. All clients share what they learn: the leader, whether reads must
 * go to it too, and which nodes refuse connections. If there is no leader, or any node can serve the operation, the
 * choice is random, among the nodes nearest to the client if it has a location.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Prng } from '../../base/prng.ts';
import type { WireOutcome } from '../../contract/runtime.ts';

export interface Route {
  readonly node: NodeId;
  /** The client cannot reach any other node. */
  readonly isPinned?: true;
}

/** How long to avoid a node that refused a connection. */
const backoffMs = 500;

export class Routes {
  /** The node that accepted the last write, in a system with a leader. */
  leader: NodeId | null = null;
  /** The nodes in the isolated minority. A client located at one of them can reach only that node. */
  cutOff: readonly NodeId[] = [];
  private readonly nodes: readonly NodeId[];
  private readonly hasLeader: boolean;
  private readonly prng: Prng;
  /** A read has been redirected to the leader. */
  private readsNeedLeader = false;
  private readonly backoffUntilNs = new Map<NodeId, number>();

  constructor(nodes: readonly NodeId[], hasLeader: boolean, prng: Prng) {
    this.nodes = nodes;
    this.hasLeader = hasLeader;
    this.prng = prng;
  }

  /** Whether operations of this kind go to the leader, wherever the client is. */
  needsLeader(isRead: boolean): boolean {
    return this.hasLeader && (this.readsNeedLeader || !isRead);
  }

  choose(isRead: boolean, nowNs: number, near = this.nodes): Route {
    const leader = this.needsLeader(isRead) ? this.leader : null;
    if (this.cutOff.length === 0) return { node: leader ?? this.anyNode(nowNs, near) };
    const localNode = this.anyNode(nowNs, near);
    return this.cutOff.includes(localNode)
      ? { node: localNode, isPinned: true }
      : { node: leader ?? localNode };
  }

  anyNode(nowNs: number, nodes = this.nodes): NodeId {
    const { prng, backoffUntilNs } = this;
    if (backoffUntilNs.size === 0) return prng.pick(nodes);
    const isUp = (node: NodeId): boolean => (backoffUntilNs.get(node) ?? 0) <= nowNs;
    // Clients whose nearest nodes are down go further.
    const available = (nodes.some(isUp) ? nodes : this.nodes).filter(isUp);
    return prng.pick(available.length > 0 ? available : nodes);
  }

  /** Call when all nodes are up: those that refused connections were only starting. */
  clearBackoff(): void {
    this.backoffUntilNs.clear();
  }

  /** Records the outcome of an attempt at a node. */
  onOutcome(node: NodeId, outcome: WireOutcome, nowNs: number): void {
    if (outcome.kind === 'answer') {
      this.backoffUntilNs.delete(node);
      return;
    }
    if (outcome.kind === 'refused') this.backoffUntilNs.set(node, nowNs + backoffMs * 1e6);
    if (this.leader === node) this.leader = null;
  }

  /** Records that an operation first sent to `firstNode` succeeded at `servedBy`. */
  onSuccess(isRead: boolean, firstNode: NodeId, servedBy: NodeId): void {
    if (!this.hasLeader) return;
    if (!isRead) this.leader = servedBy;
    else if (firstNode !== servedBy) this.readsNeedLeader = true;
  }
}
