/**
 * The proxy's view of the nodes behind it: the leader of the latest term, recent failures, and the requests in flight
 * to each node. The view may be stale, and only determines which node to try first.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import type { LeaderInfo } from './messages.ts';
import type { ProxyOptions } from './options.ts';
import type { Rules } from './rules.ts';

/** Below the host's limit of concurrent requests per node, beyond which the host drops requests unsent. */
const inFlightMax = 12;
/** How long reads avoid a node after a failure, if another node is available. */
const avoidedMs = 500;

export class ClusterView {
  leading: LeaderInfo | null = null;
  /** The highest term for which any node has reported a leader. */
  latestTerm = 0;
  private readonly nodes: readonly NodeId[];
  private readonly rules: Rules;
  private readonly inFlight = new Map<NodeId, number>();
  private readonly failedAtMs = new Map<NodeId, number>();
  private turn = 0;

  constructor(nodes: readonly NodeId[], rules: Rules) {
    this.nodes = nodes;
    this.rules = rules;
  }

  onLeaderInfo(reported: LeaderInfo): void {
    this.latestTerm = Math.max(this.latestTerm, reported.term);
    if (this.rules.supersedes(reported, this.leading)) this.leading = reported;
  }

  failed(node: NodeId, nowMs: number): void {
    this.failedAtMs.set(node, nowMs);
  }

  onResponse(node: NodeId): void {
    this.failedAtMs.delete(node);
  }

  /** Adjusts the number of requests in flight to `node`. */
  sent(node: NodeId, change: 1 | -1): void {
    this.inFlight.set(node, (this.inFlight.get(node) ?? 0) + change);
  }

  isFree(node: NodeId): boolean {
    return (this.inFlight.get(node) ?? 0) < inFlightMax;
  }

  /** The leader. If it is unknown, picks nodes round-robin, since followers redirect to the leader. */
  leader(): NodeId | null {
    return this.leading?.leader ?? this.nextOf(this.nodes);
  }

  /** Chooses the node for a read. Null if all are busy. */
  reader(target: ProxyOptions['reads'], nowMs: number): NodeId | null {
    if (target === 'leader') return this.leader();
    const leader = target === 'follower' ? this.leading?.leader : undefined;
    const isHealthy = (node: NodeId): boolean =>
      nowMs - (this.failedAtMs.get(node) ?? Number.NEGATIVE_INFINITY) >= avoidedMs;
    const followers = this.nodes.filter((node) => node !== leader);
    const free = followers.filter((node) => this.isFree(node));
    return (
      this.nextOf(free.filter(isHealthy)) ?? this.nextOf(this.nodes.filter(isHealthy)) ?? this.nextOf(free)
    );
  }

  private nextOf(nodes: readonly NodeId[]): NodeId | null {
    this.turn += 1;
    return nodes[this.turn % Math.max(1, nodes.length)] ?? null;
  }
}
