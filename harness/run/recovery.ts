/**
 * Waits for the system to recover. If nodes have a readiness route, it is polled. Otherwise every client-facing node
 * is probed with a key that was never written, until it returns a value, reports the key missing, or names the leader
 * (which must respond too). An error also shows that a node is alive, since some systems reject unknown keys. But a
 * node that has no leader yet returns errors too, so they count only after a grace period. Probes are not part of the
 * history.
 */
import type { NodeId } from '../base/ids.ts';
import type { WireRequest } from '../contract/wire.ts';
import { attemptOutcome, type AttemptOutcome } from '../client/outcome.ts';
import { toWire } from '../client/profile.ts';
import type { Workload } from '../generator/workload.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import { probeKey, type Action, type Service } from '../contract/action.ts';
import type { NemesisEvent } from '../contract/event.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { BackgroundRequests } from './backgroundRequests.ts';
import { timingsDefault } from './runnerOptions.ts';

export interface RecoveryOptions {
  /** The nodes that clients can currently connect to. */
  readonly nodes: () => readonly NodeId[];
  /** Nodes that could not be restarted, and so are not expected to respond. */
  readonly down: () => readonly NodeId[];
  readonly profile: ApiProfile;
  /** The probe sent to every node. Null if the service supports no suitable action. */
  readonly probe: Action | null;
  /** The leader that a node has caught up with, if the nodes' state shows that. */
  readonly followed?: (node: NodeId) => NodeId | undefined;
  /** Whether status 421 without a leader's name shows a follower, once another node has served the probe. */
  readonly trustsRefusals?: boolean;
  readonly requests: BackgroundRequests;
  /** A node has responded to `probe`. */
  readonly onResponse?: (node: NodeId) => void;
  /** The clients' timeout. Probes use it too if it was raised above the default. */
  readonly attemptTimeoutMs?: number;
  /** How many times longer than usual an election takes. */
  readonly stretch?: number;
  /** How long the clients must have been idle before the system counts as recovered. */
  readonly quietMs?: number;
}

const probeTimeoutMs = 500;
const pauseMs = 50;
const notLeader = 421;
/**
 * How long a node must keep returning errors before it counts as recovered. Most elections finish within this time.
 */
const errorGraceMs = 3_000;

/** Picks a read-only probe. Prefers a kind that the workload uses, because the service may reject others. */
export function probeOf({ needs }: Pick<Workload, 'needs'>, service: Service): Action | null {
  const needed = needs.find((kinds) => kinds.every((kind) => service.supports(kind))) ?? [];
  const kinds = ['read', 'count', 'stock', 'elements'] as const;
  const kind =
    kinds.find((kind) => needed.includes(kind) && service.supports(kind)) ??
    kinds.find((kind) => service.supports(kind));
  return kind === undefined ? null : { kind, key: probeKey };
}

export class Recovery {
  private readonly options: RecoveryOptions;
  private readonly ready = new Set<NodeId>();
  /** When each node started returning errors. */
  private readonly failingSinceNs = new Map<NodeId, number>();
  /** The nodes whose last response said that they do not lead. */
  private readonly refusing = new Set<NodeId>();
  private hasServed = false;
  private idleSinceNs: number | undefined;
  private idleMs = 0;

  constructor(options: RecoveryOptions) {
    this.options = options;
  }

  get quietMs(): number {
    return this.options.quietMs ?? 0;
  }

  /** Whether there is nothing more to wait for. */
  get recovered(): boolean {
    return this.awaited.length === 0 && this.idleMs >= this.quietMs;
  }

  /**
   * Nodes that have not responded or did not start. If the service cannot be probed, final reads reveal unresponsive
   * nodes.
   */
  get missing(): readonly NodeId[] {
    return [...new Set([...this.options.down(), ...this.awaited])];
  }

  /** Records unresponsive nodes in the history, because the contents of their disks are unknown. */
  get events(): readonly NemesisEvent[] {
    const nodes = this.missing;
    return nodes.length === 0 ? [] : [{ f: 'no-answer', value: { nodes } }];
  }

  private get awaited(): readonly NodeId[] {
    const { nodes, down, probe, profile } = this.options;
    if (probe === null && profile.ready === undefined) return [];
    return nodes().filter((node) => !this.ready.has(node) && !down().includes(node));
  }

  /** Probes the nodes that have not recovered, and returns the time of the next round. */
  poll(nowNs: number, areClientsIdle = true): number {
    if (areClientsIdle) this.idleSinceNs ??= nowNs;
    this.idleMs = (nowNs - (this.idleSinceNs ?? nowNs)) / 1e6;
    const { probe, profile, requests, stretch = 1 } = this.options;
    const nextNs = nowNs + stretch * pauseMs * 1e6;
    if (profile.ready !== undefined) {
      for (const node of this.awaited) this.pollReadiness(node, profile.ready, nowNs);
      return nextNs;
    }
    if (probe === null) return nextNs;
    for (const [node, sinceNs] of this.failingSinceNs) {
      const leader = this.options.followed?.(node);
      if (nowNs >= sinceNs + stretch * errorGraceMs * 1e6 || (leader !== undefined && this.ready.has(leader)))
        this.ready.add(node);
    }
    if (this.hasServed && this.options.trustsRefusals === true)
      for (const node of this.refusing) this.ready.add(node);
    const request = toWire(profile, probe);
    const { attemptTimeoutMs = 0 } = this.options;
    const timeoutMs = attemptTimeoutMs > timingsDefault.attemptTimeoutMs ? attemptTimeoutMs : probeTimeoutMs;
    for (const node of this.awaited) {
      const onOutcome = (outcome: WireOutcome): void =>
        this.onProbeOutcome(node, attemptOutcome(profile, probe, outcome), outcome, nowNs);
      requests.request({ purpose: `probe ${node}`, node, request, timeoutMs, onOutcome }, nowNs);
    }
    return nextNs;
  }

  private pollReadiness(node: NodeId, request: WireRequest, nowNs: number): void {
    const onOutcome = (outcome: WireOutcome): void => {
      if (outcome.kind === 'answer' && outcome.status === 200) this.ready.add(node);
    };
    const purpose = `ready ${node}`;
    this.options.requests.request({ purpose, node, request, timeoutMs: probeTimeoutMs, onOutcome }, nowNs);
  }

  private onProbeOutcome(node: NodeId, attempt: AttemptOutcome, outcome: WireOutcome, sentNs: number): void {
    if (outcome.kind === 'answer') this.options.onResponse?.(node);
    const namesLeader =
      attempt.kind === 'noEffect' && attempt.leader !== undefined && attempt.leader !== node;
    const isNotFound = outcome.kind === 'answer' && outcome.status === 404;
    this.hasServed ||= attempt.kind === 'ok';
    if (outcome.kind === 'answer' && outcome.status === notLeader) this.refusing.add(node);
    else this.refusing.delete(node);
    if (attempt.kind === 'ok' || namesLeader || isNotFound) this.ready.add(node);
    // A broken connection counts as an error response: the program may fail on this key or use another protocol.
    else if (outcome.kind !== 'answer' && outcome.kind !== 'broken') this.failingSinceNs.delete(node);
    else if (!this.failingSinceNs.has(node)) this.failingSinceNs.set(node, sentNs);
  }
}
