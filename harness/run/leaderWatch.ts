/**
 * Asks every node who leads: now and then, because it is shown to people, and shortly before each fault, which may be aimed
 * at the leader. The answer with the highest term wins. It is not part of the history.
 */
import type { NodeId } from '../../nodes/kernel/ids.ts';
import { fieldsOf } from '../../nodes/kernel/wire.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { Op } from '../contract/event.ts';
import type { WireOutcome } from '../contract/world.ts';
import type { BackgroundRequests } from './backgroundRequests.ts';

export interface LeaderWatchOptions {
  /** The nodes that there are now. */
  readonly nodes: () => readonly NodeId[];
  readonly profile: ApiProfile;
  /** How often nodes are asked though nobody wants to know. */
  readonly pollMs: number;
  /** Who leads as long as no node tells. */
  readonly assumed?: NodeId | undefined;
  readonly requests: BackgroundRequests;
  /** When somebody wants to know who leads: in the past if he waits for it, infinite if nobody does. */
  readonly wantedNs: () => number;
  /** Another node than before is known to lead. */
  readonly onChange?: () => void;
}

/** An answer that does not come is given up after this long. */
const pollTimeoutMs = 1000;
/** So long before somebody wants to know it, nodes are asked: answers need a while, and get old. */
const aheadMs = 40;
/** What servers answer where they have no such route. */
const withoutRoute: readonly number[] = [404, 405, 501];
/** While somebody waits for an answer, nodes are asked so often. */
const urgentPollMs = 60;
/** How many writes are examined to infer the leader. */
const inferenceWrites = 8;

export class LeaderWatch {
  leader: NodeId | null = null;
  term: number | null = null;
  /** How often another node than the last known one was found to lead, and how many terms with a leader were seen. */
  changes = 0;
  elections = 0;
  /** Some node has answered, and said nothing of a leader: programs of others need not have a route for that. */
  isUntold = false;
  private readonly options: LeaderWatchOptions;
  private polledNs = -Infinity;
  private readonly writers: NodeId[] = [];

  constructor(options: LeaderWatchOptions) {
    this.options = options;
    this.leader = options.assumed ?? null;
  }

  /** Asks every node that owes no answer. The time of the next poll, or null when nodes do not tell. */
  poll(nowNs: number): number | null {
    const { nodes, profile, requests } = this.options;
    const { leader: request } = profile;
    if (request === undefined) return null;
    this.polledNs = nowNs;
    const onOutcome = this.learn.bind(this);
    for (const node of nodes())
      requests.ask({ purpose: `leader ${node}`, node, request, timeoutMs: pollTimeoutMs, onOutcome }, nowNs);
    return this.nextNs;
  }

  /** When to ask next: sooner than usual if somebody wants to know, or waits for it. */
  get nextNs(): number | null {
    const { profile, pollMs, wantedNs } = this.options;
    if (profile.leader === undefined) return null;
    const wantedPollNs = Math.max(this.polledNs + urgentPollMs * 1e6, wantedNs() - aheadMs * 1e6);
    return Math.min(this.polledNs + pollMs * 1e6, wantedPollNs);
  }

  /**
   * Corrects the assumed leader of a program that does not report one. While the first writes are all acknowledged by the
   * same node, that node leads. If several nodes acknowledge them, followers forward writes and the assumption stands.
   */
  observe({ type, f, node }: Op): void {
    const { assumed, nodes, onChange } = this.options;
    const isWrite = type === 'ok' && f !== 'read' && f !== 'leader';
    if (assumed === undefined || this.elections > 0 || !isWrite || node === undefined) return;
    if (this.writers.length >= inferenceWrites || this.writers.push(node) === 1) return;
    const isOnlyWriter = nodes().includes(node) && this.writers.every((writer) => writer === node);
    const leader = isOnlyWriter ? node : assumed;
    if (leader === this.leader) return;
    this.leader = leader;
    onChange?.();
  }

  private learn(outcome: WireOutcome): void {
    if (outcome.kind !== 'answer') return;
    const { leader, term } = outcome.status === 200 ? fieldsOf(outcome.body) : {};
    // As n2 or as 2.
    const name = typeof leader === 'string' || typeof leader === 'number' ? `${leader}` : '';
    const node = this.options.nodes().find((known) => known === name || known === `n${name}`);
    if (node === undefined) {
      if (withoutRoute.includes(outcome.status) || (outcome.status === 200 && leader !== null)) this.giveUp();
      return;
    }
    // Who tells no term is believed whatever others say.
    if (typeof term === 'number' ? term <= (this.term ?? -1) : node === this.leader) return;
    const isNew = this.leader !== node;
    this.elections++;
    if (this.term !== null && isNew) this.changes++;
    this.leader = node;
    if (typeof term === 'number') this.term = term;
    if (isNew) this.options.onChange?.();
  }

  private giveUp(): void {
    if (this.isUntold || this.leader !== null) return;
    this.isUntold = true;
    this.options.onChange?.();
  }
}
