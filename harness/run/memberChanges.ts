/**
 * Drives the membership changes that faults require, retrying each until the cluster confirms it. Requests go to the
 * leader, which rejects them while another change is in progress. At the end of a run, it gives up if membership is
 * not restored in time. Confirmed changes are recorded in the history, but the requests are not.
 */
import type { NodeId } from '../base/ids.ts';
import type { MembershipRequests } from '../contract/system.ts';
import { fieldsOf } from '../base/json.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import type { Nemesis, NemesisStep } from '../faults/nemesis.ts';
import type { DueChange } from '../faults/membershipTracker.ts';
import type { BackgroundRequests } from './backgroundRequests.ts';

export interface MemberChangesOptions {
  /** Builds the request for each kind of change. */
  readonly membership: MembershipRequests;
  readonly nemesis: Pick<Nemesis, 'dueChanges' | 'requested' | 'changed' | 'giveUp'>;
  readonly requests: BackgroundRequests;
  /** Executes the nemesis step that results from a response or from giving up. */
  readonly follow: (step: NemesisStep) => void;
  /** Set if the requests stand for calls of hooks: their `limitMs`. */
  readonly hookMs?: number | undefined;
}

/** Longer than a new node takes to catch up, or a deposed leader to notice. */
const attemptTimeoutMs = 3000;
const pauseMs = 100;

export class MemberChanges {
  /** When to call `poll`; null while nothing is due. */
  nextNs: number | null = null;
  private readonly options: MemberChangesOptions;
  private deadlineNs = Infinity;
  /** The leader named in the last response. Null if none was named, or if the request to it failed. */
  private hint: NodeId | null = null;
  private turn = 0;
  /**
   * The nodes whose `leave` failed and may yet take effect, with the time until which it is repeated. Otherwise `join`
   * could find the node still a member, just before it is removed.
   */
  private readonly leaving = new Map<NodeId, number>();

  constructor(options: MemberChangesOptions) {
    this.options = options;
  }

  /** Called at the end of the run. Changes still pending at the deadline are abandoned. */
  finishBy(deadlineNs: number): void {
    this.deadlineNs = deadlineNs;
  }

  /** Schedules a poll if a change has become due. */
  schedulePoll(nowNs: number): void {
    if (this.nextNs === null && this.options.nemesis.dueChanges.length > 0) this.nextNs = nowNs;
  }

  /** Requests every due change that is not already in flight, unless the deadline has passed. */
  poll(nodes: readonly NodeId[], leader: NodeId | null, nowNs: number): void {
    const { membership, nemesis, requests, follow, hookMs } = this.options;
    // A hook has its own deadline, and must not be called again before that.
    const timeoutMs = hookMs === undefined ? attemptTimeoutMs : Infinity;
    this.nextNs = null;
    if (nowNs >= this.deadlineNs) return follow(nemesis.giveUp());
    const { dueChanges } = nemesis;
    if (dueChanges.length > 0) this.nextNs = nowNs + pauseMs * 1e6;
    const known = [this.hint, leader].find((node) => node !== null && nodes.includes(node));
    for (const due of dueChanges) {
      const isLeaving = nowNs < (this.leaving.get(due.node) ?? 0);
      const change: DueChange = isLeaving ? { ...due, kind: 'remove' } : due;
      const purpose = `change ${change.node}`;
      if (requests.isOpen(purpose, nowNs)) continue;
      const node = known ?? nodes[this.turn++ % nodes.length];
      if (node === undefined) break;
      const request = membership[change.kind](change.node);
      const onOutcome = (outcome: WireOutcome): void => {
        if (hookMs !== undefined) this.onHookOutcome(change, outcome, nowNs + hookMs * 1e6);
        this.onOutcome(change, node, outcome);
      };
      requests.request({ purpose, node, request, timeoutMs, onOutcome }, nowNs);
      nemesis.requested(change.node);
    }
  }

  private onHookOutcome({ kind, node }: DueChange, outcome: WireOutcome, repeatUntilNs: number): void {
    if (outcome.kind !== 'broken') this.leaving.delete(node);
    else if (kind === 'remove' && !this.leaving.has(node)) this.leaving.set(node, repeatUntilNs);
  }

  private onOutcome({ kind, node }: DueChange, recipient: NodeId, outcome: WireOutcome): void {
    const { nemesis, follow } = this.options;
    if (outcome.kind === 'answer' && outcome.status === 200)
      return follow(nemesis.changed(node, kind === 'add' ? 'member' : 'outside'));
    const leader = outcome.kind === 'answer' ? fieldsOf(outcome.body)['leader'] : null;
    this.hint = typeof leader === 'string' && leader !== recipient ? (leader as NodeId) : null;
    follow(nemesis.changed(node, isRejection(outcome) ? null : 'unclear'));
  }
}

/** Whether the change was definitely not started: it was redirected or rejected (harness/contract/errors.ts). */
function isRejection(outcome: WireOutcome): boolean {
  if (outcome.kind === 'refused') return true;
  if (outcome.kind !== 'answer') return false;
  return outcome.status === 421 || outcome.status === 400 || fieldsOf(outcome.body)['code'] === 11;
}
