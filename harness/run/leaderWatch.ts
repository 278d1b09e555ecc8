/**
 * Polls every node for the current leader: periodically for display, and shortly before each fault, which may target
 * the leader. Samples of a Raft's state also name it. The highest term wins. Polls are not part of the history.
 */
import type { NodeId } from '../base/ids.ts';
import { fieldsOf } from '../base/json.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { Op } from '../contract/event.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import type { RaftState } from '../contract/trace.ts';
import type { BackgroundRequests } from './backgroundRequests.ts';

export interface LeaderWatchOptions {
  /** The current nodes. */
  readonly nodes: () => readonly NodeId[];
  readonly profile: ApiProfile;
  /** The polling interval when no fault needs the leader. */
  readonly pollMs: number;
  /** The assumed leader, until a node reports one. */
  readonly assumed?: NodeId | undefined;
  readonly requests: BackgroundRequests;
  /** When the leader is next needed: in the past if a fault is waiting, and infinite if it is not needed. */
  readonly wantedNs: () => number;
  /** Called when the known leader changes. */
  readonly onChange?: () => void;
}

const pollTimeoutMs = 1000;
/** Poll this long before the leader is needed: responses take time to arrive, but also go stale. */
const aheadMs = 40;
/** Statuses that mean the route does not exist. */
const noRouteStatuses: readonly number[] = [404, 405, 501];
/** The polling interval while a fault is waiting for a leader. */
const urgentPollMs = 60;
/** How many writes are examined to infer the leader. */
const inferenceWrites = 8;

export function isAcknowledgedWrite(op: Op): op is Op & { readonly node: NodeId } {
  return op.type === 'ok' && op.f !== 'read' && op.f !== 'leader' && op.node !== undefined;
}

export class LeaderWatch {
  leader: NodeId | null = null;
  term: number | null = null;
  /** The number of observed leader changes, and of observed terms with a leader. */
  changes = 0;
  elections = 0;
  /** A node responded without reporting a leader. Third-party programs need not have a route for that. */
  isUnreported = false;
  private readonly options: LeaderWatchOptions;
  private polledNs = -Infinity;
  /** The samples of the nodes' state include their roles. */
  private hasRoles = false;
  private lacksRoute = false;
  /** The known leader has since shown another role in its term. */
  private isDisowned = false;
  private readonly writers: NodeId[] = [];

  constructor(options: LeaderWatchOptions) {
    this.options = options;
    this.leader = options.assumed ?? null;
  }

  /**
   * Polls every node that has no poll in flight. Returns the time of the next poll, or null if there is no leader
   * route.
   */
  poll(nowNs: number): number | null {
    const { nodes, profile, requests } = this.options;
    const { leader: request } = profile;
    if (request === undefined || (this.hasRoles && this.lacksRoute)) return null;
    this.polledNs = nowNs;
    const onOutcome = this.onPollOutcome.bind(this);
    for (const node of nodes())
      requests.request(
        { purpose: `leader ${node}`, node, request, timeoutMs: pollTimeoutMs, onOutcome },
        nowNs,
      );
    return this.nextNs;
  }

  /** The time of the next poll, which comes early if the leader is needed now or soon. */
  get nextNs(): number | null {
    const { profile, pollMs, wantedNs } = this.options;
    if (profile.leader === undefined || (this.hasRoles && this.lacksRoute)) return null;
    const wantedPollNs = Math.max(this.polledNs + urgentPollMs * 1e6, wantedNs() - aheadMs * 1e6);
    return Math.min(this.polledNs + pollMs * 1e6, wantedPollNs);
  }

  /**
   * Corrects the assumed leader of a program that does not report one. While the first writes are all acknowledged by the
   * same node, that node leads. If several nodes acknowledge them, followers forward writes and the assumption stands.
   */
  observe(op: Op): void {
    const { assumed, nodes, onChange } = this.options;
    if (assumed === undefined || this.elections > 0 || !isAcknowledgedWrite(op)) return;
    const { node } = op;
    if (this.writers.length >= inferenceWrites || this.writers.push(node) === 1) return;
    const isOnlyWriter = nodes().includes(node) && this.writers.every((writer) => writer === node);
    const leader = isOnlyWriter ? node : assumed;
    if (leader === this.leader) return;
    this.leader = leader;
    onChange?.();
  }

  onSample(node: NodeId, { role, term }: RaftState): void {
    if (role === undefined) return;
    this.hasRoles = true;
    this.isUnreported = false;
    if (role === 'leader') this.claim(node, term);
    // A sample from the middle of an update can show the old leader in the new term.
    else if (node === this.leader && term === this.term) this.isDisowned = true;
  }

  private onPollOutcome(outcome: WireOutcome): void {
    if (outcome.kind !== 'answer') return;
    const { leader, term } = outcome.status === 200 ? fieldsOf(outcome.body) : {};
    // Accept both `n2` and `2`.
    const name = typeof leader === 'string' || typeof leader === 'number' ? `${leader}` : '';
    const node = this.options.nodes().find((known) => known === name || known === `n${name}`);
    if (node === undefined) {
      if (noRouteStatuses.includes(outcome.status) || (outcome.status === 200 && leader !== null))
        this.markUnreported();
      return;
    }
    this.claim(node, typeof term === 'number' ? term : undefined);
  }

  /** A claim without a term overrides earlier ones. */
  private claim(node: NodeId, term: number | undefined): void {
    const isNew = this.leader !== node;
    const isCorrection = this.isDisowned && isNew && term === this.term;
    if (term === undefined ? !isNew : term <= (this.term ?? -1) && !isCorrection) return;
    this.isDisowned = false;
    this.elections++;
    if (this.term !== null && isNew) this.changes++;
    this.leader = node;
    if (term !== undefined) this.term = term;
    if (isNew) this.options.onChange?.();
  }

  private markUnreported(): void {
    this.lacksRoute = true;
    if (this.isUnreported || this.hasRoles || this.leader !== null) return;
    this.isUnreported = true;
    this.options.onChange?.();
  }
}
