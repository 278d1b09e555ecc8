/**
 * Chooses the first node to try for an operation. All clients share what they learn: the leader, whether reads must
 * go to it too, and which nodes refuse connections. If there is no leader, or any node can serve the operation, the
 * choice is random.
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { Prng } from '../../../nodes/kernel/prng.ts';
import type { WireOutcome } from '../../contract/world.ts';

export interface Route {
  readonly node: NodeId;
  /** The client cannot reach any other node. */
  readonly isPinned?: true;
}

/** How long to avoid a node that refused a connection. */
const shunnedMs = 500;

export class Routes {
  /** The node that accepted the last write, in a system with a leader. */
  leader: NodeId | null = null;
  /** The nodes in the isolated minority. A client located at one of them can reach only that node. */
  cutOff: readonly NodeId[] = [];
  private readonly nodes: readonly NodeId[];
  private readonly hasLeader: boolean;
  private readonly prng: Prng;
  /** A read has been redirected to the leader. */
  private readsAreLed = false;
  private readonly shunnedUntilNs = new Map<NodeId, number>();

  constructor(nodes: readonly NodeId[], hasLeader: boolean, prng: Prng) {
    this.nodes = nodes;
    this.hasLeader = hasLeader;
    this.prng = prng;
  }

  choose(isRead: boolean, nowNs: number): Route {
    const leader = this.readsAreLed || !isRead ? this.leader : null;
    if (this.cutOff.length === 0) return { node: leader ?? this.anyNode(nowNs) };
    const beside = this.anyNode(nowNs);
    return this.cutOff.includes(beside) ? { node: beside, isPinned: true } : { node: leader ?? beside };
  }

  anyNode(nowNs: number): NodeId {
    const { prng, nodes, shunnedUntilNs } = this;
    if (shunnedUntilNs.size === 0) return prng.pick(nodes);
    const open = nodes.filter((node) => (shunnedUntilNs.get(node) ?? 0) <= nowNs);
    return prng.pick(open.length > 0 ? open : nodes);
  }

  /** Call when all nodes are up: those that refused connections were only starting. */
  forgive(): void {
    this.shunnedUntilNs.clear();
  }

  /** Records the outcome of an attempt at a node. */
  heard(node: NodeId, outcome: WireOutcome, nowNs: number): void {
    if (outcome.kind === 'answer') {
      this.shunnedUntilNs.delete(node);
      return;
    }
    if (outcome.kind === 'refused') this.shunnedUntilNs.set(node, nowNs + shunnedMs * 1e6);
    if (this.leader === node) this.leader = null;
  }

  /** Records that an operation first sent to `asked` succeeded at `by`. */
  answered(isRead: boolean, asked: NodeId, by: NodeId): void {
    if (!this.hasLeader) return;
    if (!isRead) this.leader = by;
    else if (asked !== by) this.readsAreLed = true;
  }
}
