/**
 * Executes a fault schedule. The active entries define the desired cluster state, and its difference from the current
 * state becomes actions. The nemesis is pure: it takes times and reports, and returns actions and history events. One
 * batch of actions is in flight at a time, and its events are emitted once it has taken effect. A slow restart
 * outlasts its batch, and ends with `node-ready` or `node-not-ready`.
 *
 * Events: `start-FAULT`, `stop-FAULT`, `unavailable-FAULT` (no such target), `members-changed` (once confirmed),
 * `disk-damaged` (a power loss hit unsynced data), `disk-intact` (it found none), `node-exited`, `node-stopped` and
 * `node-released` (by a user's own fault), and `heal`. Recovery emits `no-answer`.
 */
import { assert } from '../base/assert.ts';
import type { NodeId } from '../base/ids.ts';
import { createPrng } from '../base/prng.ts';
import { hookedFault } from '../contract/memberHooks.ts';
import { message } from '../contract/messages/index.ts';
import {
  healthy,
  nodesHitBy,
  repairActions,
  transition,
  unionOf,
  withoutDiscarded,
  type ClusterState,
} from './clusterState.ts';
import type { FaultEffect } from './fault.ts';
import { recovered, recoveryMsOf } from './badDisks.ts';
import { damagedBy } from './disk.ts';
import { describeFault } from './faultReports.ts';
import { drifted, nextDriftMs } from './clock.ts';
import { effectOf } from './entryEffect.ts';
import { faultOf } from './index.ts';
import { aimedEffect, type LeaderKnowledge } from './leaderAim.ts';
import { MembershipTracker, type DueChange, type MemberStatus } from './membershipTracker.ts';
import type { Roles } from '../contract/roster.ts';
import type { ActiveFault } from '../contract/runView.ts';
import type { ClusterAction, Held, PowerLoss } from '../contract/runtime.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { NemesisEvent } from '../contract/event.ts';

/** The result of a step: actions to perform (call `performed` afterwards), and events to record now. */
export interface NemesisStep {
  readonly actions: readonly ClusterAction[];
  readonly events: readonly NemesisEvent[];
}

export interface NemesisOptions {
  readonly nodes: readonly NodeId[];
  readonly roles?: Roles | undefined;
  readonly schedule: readonly ScheduleEntry[];
  /** The id of the first unscheduled entry. Default: 0. */
  readonly firstFreeId?: number;
  /** Whether the cluster supports membership changes. */
  readonly changesMembers?: boolean;
  /** The nodes that have `join` and `leave` hooks, if hooks make those changes. */
  readonly hooked?: readonly NodeId[] | undefined;
  /** Given if the `leader` that the methods receive may be a guess. */
  readonly knowledge?: LeaderKnowledge;
}

interface PendingEvent extends NemesisEvent {
  /** The actions alone change nothing; a later `members-changed` or `disk-damaged` event reports any change. */
  readonly isReportedLater?: boolean;
  /** The calls that start a user's own fault. Nothing else shows whether it took effect. */
  readonly calls?: FaultEffect['custom'];
}

/** An active schedule entry. */
interface Active {
  readonly entry: ScheduleEntry;
  readonly effect: FaultEffect;
  readonly startMs: number;
  endMs: number;
}

/** How long an entry waits for its target (a leader, or a stable membership) before it is skipped as unavailable. */
const targetWaitMs = 1500;

export class Nemesis {
  /** The nodes that will exist once the batch in flight has taken effect. */
  private nodes: readonly NodeId[];
  private existingNodes: readonly NodeId[];
  private readonly roles: Roles | undefined;
  private readonly knowledge: LeaderKnowledge | undefined;
  private readonly tracker: MembershipTracker;
  private hasGivenUp = false;
  private readonly hadBadDisk = new Set<NodeId>();
  /** Entries that have not started, in reverse order of time. */
  private readonly waiting: ScheduleEntry[];
  private readonly actives: Active[] = [];
  /** Nodes that exited on their own. They stay down until `heal`. */
  private readonly exitedNodes = new Set<NodeId>();
  /** Nodes whose restart has outlasted its batch. */
  private readonly starting = new Set<NodeId>();
  /** The entry that waits for one of them. Only one may, or they would all start at once. */
  private blocked: ScheduleEntry | null = null;
  /** Nodes that a membership hook keeps down or is starting. An action on one would hold up its batch. */
  private readonly rejoining = new Set<NodeId>();
  /** Nodes that a hook failed to add again. They are killed, so that the final reads do not take them for replicas. */
  abandoned: readonly NodeId[] = [];
  /** The cluster state once the batch in flight has taken effect. */
  private state: ClusterState = healthy;
  /** The cached desired state; null if it must be recomputed. */
  private desired: ClusterState | null = healthy;
  private performing = false;
  private healing = false;
  private isHealed = false;
  /** The events of the batch in flight, recorded when it completes. */
  private pending: PendingEvent[] = [];
  private problems: string[] = [];
  /** The nodes whose start has failed, until an event records that. */
  private readonly notStarted = new Set<NodeId>();
  private actionCount = 0;
  private nextId: number;
  private sawProblems = false;
  private repaired = false;
  private lastAdvanceMs = -1;
  /** The waiting entries up to this time have been tried, and found no target. */
  private triedMs = -1;

  constructor(options: NemesisOptions) {
    this.nodes = options.nodes;
    this.existingNodes = options.nodes;
    this.roles = options.roles;
    this.nextId = options.firstFreeId ?? 0;
    this.knowledge = options.knowledge;
    this.tracker = new MembershipTracker(options.nodes, options.changesMembers !== true, options.hooked);
    this.waiting = options.schedule.toSorted((a, b) => a.atMs - b.atMs || a.id - b.id).reverse();
    for (const entry of this.waiting) faultOf(entry);
  }

  /** When to call `advance` next; null when only a report can change anything. */
  get nextMs(): number | null {
    if (this.performing || this.healing) return null;
    // An overdue entry is waiting for its target.
    const starts = this.waiting
      .filter((entry) => entry !== this.blocked)
      .map(({ atMs }) => (atMs > this.triedMs ? atMs : atMs + targetWaitMs));
    const changes = this.actives.flatMap(({ effect, startMs, endMs }) => [
      Math.min(endMs, startMs + nextDriftMs(effect, this.lastAdvanceMs - startMs)),
      ...[recoveryMsOf(effect, startMs, endMs)].filter((atMs) => atMs > this.lastAdvanceMs),
    ]);
    const next = Math.min(...starts, ...changes);
    return next === Infinity ? null : next;
  }

  /** The next entry's scheduled start: in the past if it is waiting for its target, Infinity if none is left. */
  get nextStartMs(): number {
    return this.waiting.at(-1)?.atMs ?? Infinity;
  }

  /** Whether `heal` was called and has taken effect. */
  get healed(): boolean {
    return this.isHealed;
  }

  /** All existing nodes, up or down. Returns the same array until the set changes. */
  get known(): readonly NodeId[] {
    return this.existingNodes;
  }

  /** The nodes that a fault may hit. One that a hook has removed is still one of its role. */
  get members(): readonly NodeId[] {
    return this.tracker.hooked
      ? this.nodes
      : this.tracker.members.filter((node) => this.nodes.includes(node));
  }

  /** The membership changes to request. A new node is added only once it has been created. */
  get dueChanges(): readonly DueChange[] {
    if (this.hasGivenUp) return [];
    return this.tracker.dueChanges.filter(
      ({ kind, node }) => kind === 'remove' || this.existingNodes.includes(node),
    );
  }

  /** Whether the node is down or discarded, for any reason, and so cannot be the leader. */
  isDown(node: NodeId): boolean {
    return this.state.down.has(node) || this.starting.has(node) || !this.nodes.includes(node);
  }

  get hasActive(): boolean {
    return this.actives.length > 0;
  }

  /** The active entries, for display. */
  get active(): readonly ActiveFault[] {
    return this.actives.map(({ entry, effect, startMs }) => ({
      entry: entry.id,
      fault: entry.fault,
      description: describeFault(entry.fault, effect.resolved),
      sinceMs: startMs,
    }));
  }

  /** Starts and ends the entries that are due. */
  advance(nowMs: number, leader: NodeId | null): NemesisStep {
    if (this.performing) return { actions: [], events: [] };
    if (!this.healing) {
      this.lastAdvanceMs = nowMs;
      this.triedMs = nowMs;
      this.endWhere(({ endMs }) => endMs <= nowMs);
      this.startDue(nowMs, leader !== null && this.isDown(leader) ? null : leader);
    }
    return this.reconcile();
  }

  /** Starts an unscheduled entry, which lasts until `stop`. No batch may be in flight. */
  start(fault: string, params: ScheduleEntry['params'], nowMs: number, leader: NodeId | null): NemesisStep {
    assert(!this.performing, 'faults must start in order');
    const id = this.nextId++;
    this.waiting.push({ id, fault, params, atMs: nowMs, durationMs: Infinity, seed: `${id}` });
    return this.advance(nowMs, leader);
  }

  /** Starts entries that are due now, or as soon as the batch in flight has taken effect. */
  startSoon(entries: readonly ScheduleEntry[], nowMs: number, leader: NodeId | null): NemesisStep {
    // Whole milliseconds, as in `startEntry`. An entry that is not later than the last advance would count as deferred.
    const atMs = this.performing ? Math.floor(nowMs) + 1 : nowMs;
    this.waiting.push(...entries.map((entry) => ({ ...entry, atMs })));
    this.waiting.sort((a, b) => b.atMs - a.atMs || b.id - a.id);
    return this.advance(nowMs, leader);
  }

  /** Moves the end of an active entry, in whole milliseconds. */
  endAt(id: number, endMs: number): void {
    for (const active of this.actives) if (active.entry.id === id) active.endMs = endMs;
  }

  /** Ends a fault's active entries early, or only the first of them or the named ones. No batch may be in flight. */
  stop(fault: string, isFirst: boolean = false, name?: string): NemesisStep {
    const matching = this.actives.filter(
      ({ entry }) => entry.fault === fault && (name === undefined || entry.params['as'] === name),
    );
    this.endWhere((active) => (isFirst ? active === matching[0] : matching.includes(active)));
    return this.reconcile();
  }

  /** Reports that the actions of the last step have completed or failed, except on the nodes that are `starting`. */
  performed(problems: readonly string[], starting: readonly NodeId[] = []): NemesisStep {
    assert(this.performing, 'the report lists actions that were not requested');
    this.performing = false;
    this.existingNodes = this.nodes;
    for (const node of starting) this.starting.add(node);
    this.problems.push(...problems);
    this.sawProblems ||= problems.length > 0;
    return this.reconcile();
  }

  /** Reports that a node's start has failed, before `performed` or `restarted` gives the message. */
  startFailed(node: NodeId): void {
    this.notStarted.add(node);
  }

  /** Reports the end of a restart that outlasted its batch. */
  restarted(node: NodeId, problems: readonly string[], isDown: boolean): NemesisStep {
    this.starting.delete(node);
    this.blocked = null;
    // Makes every overdue entry due at once.
    this.triedMs = -1;
    this.sawProblems ||= problems.length > 0;
    const f = isDown || problems.length > 0 ? 'node-not-ready' : 'node-ready';
    const notStarted = this.notStarted.delete(node) ? [node] : [];
    const event = { f, value: problems.length > 0 ? { node, problems, notStarted } : { node } };
    if (this.performing) return { actions: [], events: [event] };
    const { actions, events } = this.reconcile();
    return { actions, events: [event, ...events] };
  }

  /** Reports that a membership change for this node has been requested. */
  requested(node: NodeId): void {
    this.tracker.requested(node);
  }

  /** Reports the outcome of a membership change: confirmed, indeterminate, or rejected (null). */
  changed(node: NodeId, status: MemberStatus | null): NemesisStep {
    const entry = this.tracker.recordOutcome(node, status);
    if (status === 'member' || status === 'outside') {
      const fault = this.actives.find((active) => active.entry.id === entry)?.entry.fault ?? null;
      const members = this.tracker.confirmed;
      const value = { node, is: status, members, fault, entry: entry ?? null };
      this.pending.push({ f: 'members-changed', value });
    }
    return this.performing ? { actions: [], events: [] } : this.reconcile();
  }

  /** Finishes healing without waiting for the membership to be restored. */
  giveUp(): NemesisStep {
    this.hasGivenUp = true;
    if (this.tracker.hooked !== undefined) {
      this.abandoned = this.tracker.unsettled;
      // The kill must not wait, or a pending hook could start the node first.
      this.rejoining.clear();
      this.desired = null;
    }
    if (!this.tracker.isSettled)
      this.pending.push({ f: 'members-given-up', value: { members: this.tracker.confirmed } });
    return this.performing ? { actions: [], events: [] } : this.reconcile();
  }

  /** Reports that a power loss damaged unsynced data on this node, or with 0 `bytes`, that it found none. */
  damaged(node: NodeId, { what, bytes, broken }: PowerLoss): void {
    const entry = this.actives.find(({ effect }) => damagedBy(effect).includes(node))?.entry;
    // That loss is part of another fault.
    if (entry === undefined && this.hadBadDisk.has(node)) return;
    const cause = { fault: entry?.fault ?? null, entry: entry?.id ?? null };
    if (bytes === 0) this.pending.push({ f: 'disk-intact', value: { node, ...cause } });
    else
      this.pending.push({
        f: 'disk-damaged',
        value: { node, what, ...(bytes && { bytes }), ...broken, ...cause },
      });
  }

  /** Reports that a node exited on its own. */
  exited(node: NodeId, why: string): NemesisEvent {
    this.exitedNodes.add(node);
    this.desired = null;
    const paused = new Set(this.state.paused);
    paused.delete(node);
    this.state = { ...this.state, down: new Map([...this.state.down, [node, 'kill']]), paused };
    this.isHealed = false;
    return { f: 'node-exited', value: { node, why } };
  }

  /** Reports what a user's own fault or a hook did to its node. That, and not the nemesis, starts the node again. */
  held({ node, fault, isDown, hasFailedToStart }: Held): NemesisEvent {
    if (hasFailedToStart === true) this.startFailed(node);
    if (fault === hookedFault && isDown) this.rejoining.add(node);
    if (fault === hookedFault && !isDown) this.rejoining.delete(node);
    // The fault has had an effect, even if the node then fails to start.
    this.actionCount++;
    return { f: isDown ? 'node-stopped' : 'node-released', value: { node, fault } };
  }

  /** Ends all entries and drops the rest of the schedule. Healing is complete when `healed` is true. */
  heal(): NemesisStep {
    this.healing = true;
    this.isHealed = false;
    this.waiting.length = 0;
    this.endWhere(() => true);
    this.pending.push({ f: 'heal', value: { started: [...this.exitedNodes] } });
    this.exitedNodes.clear();
    if (this.performing) return { actions: [], events: [] };
    return this.reconcile();
  }

  private endWhere(isOver: (active: Active) => boolean): void {
    this.desired = null;
    for (const active of this.actives.splice(0))
      if (isOver(active)) this.end(active);
      else this.actives.push(active);
  }

  private end({ entry, effect }: Active): void {
    this.tracker.end(entry.id);
    this.pending.push({ f: `stop-${entry.fault}`, value: { entry: entry.id, ...effect.resolved } });
  }

  private startDue(nowMs: number, leader: NodeId | null): void {
    const deferred: ScheduleEntry[] = [];
    this.blocked = null;
    for (let entry = this.waiting.at(-1); entry !== undefined && entry.atMs <= nowMs;) {
      this.waiting.pop();
      if (this.startEntry(entry, nowMs, leader) === 'wait') deferred.push(entry);
      entry = this.waiting.at(-1);
    }
    this.waiting.push(...deferred.reverse());
  }

  private startEntry(entry: ScheduleEntry, nowMs: number, leader: NodeId | null): 'done' | 'wait' {
    const { view: membership } = this.tracker;
    const { members: nodes, roles } = this;
    const view = { nodes, leader, roles, ...(membership && { membership }) };
    const effect = effectOf(faultOf(entry), entry.params, view, createPrng(entry.seed));
    if ('unavailable' in effect) {
      if (effect.isTransient === true && nowMs < entry.atMs + targetWaitMs) return 'wait';
      return this.skip(entry, effect.unavailable);
    }
    const late = nodesHitBy(effect).find((node) => this.starting.has(node));
    if (late !== undefined) {
      // An unscheduled entry must not start after its `stop`.
      if (this.blocked !== null || entry.durationMs === Infinity)
        return this.skip(entry, message('target-starting', { node: late }).text);
      this.blocked = entry;
      return 'wait';
    }
    // Whole milliseconds round-trip through nanoseconds exactly. With a fraction, the timer could fire slightly early
    // forever.
    const endMs = Math.round(nowMs + entry.durationMs);
    const aimed = aimedEffect(effect, view, this.knowledge);
    this.actives.push({ entry, effect: aimed.effect, startMs: Math.floor(nowMs), endMs });
    const { members, disks = [] } = effect;
    for (const { node } of disks) this.hadBadDisk.add(node);
    if (members !== undefined) this.tracker.start(entry.id, members);
    this.pending.push({
      f: `start-${entry.fault}`,
      value: { entry: entry.id, ...aimed.effect.resolved, ...aimed.fields },
      calls: effect.custom,
      ...((members?.isLost === false || damagedBy(effect).length > 0) && { isReportedLater: true }),
    });
    return 'done';
  }

  private skip({ id, fault, params }: ScheduleEntry, why: string): 'done' {
    this.pending.push({ f: `unavailable-${fault}`, value: { entry: id, ...params, why } });
    return 'done';
  }

  /** The next actions towards the desired state. If there are none, the batch is done and its events are emitted. */
  private reconcile(): NemesisStep {
    const provisioning = this.provision();
    const busy = this.rejoining.size === 0 ? this.starting : new Set([...this.starting, ...this.rejoining]);
    const { actions, next } =
      provisioning.length > 0
        ? { actions: provisioning, next: withoutDiscarded(this.state, provisioning) }
        : transition(this.state, (this.desired ??= this.unionOfActives()), this.nodes, busy);
    this.state = next;
    this.actionCount += actions.length;
    const batch = actions.length > 0 ? actions : this.repairs();
    if (batch.length > 0) {
      this.performing = true;
      return { actions: batch, events: [] };
    }
    if (this.healing) this.isHealed = this.starting.size === 0 && (this.hasGivenUp || this.tracker.isSettled);
    return { actions: [], events: this.flushEvents() };
  }

  /** Creates new nodes and discards permanently removed ones, before any other action on them. */
  private provision(): readonly ClusterAction[] {
    const due = this.tracker.nodes;
    const fresh = due.filter((node) => !this.nodes.includes(node));
    const gone = this.nodes.filter((node) => !due.includes(node));
    if (fresh.length + gone.length === 0) return [];
    this.nodes = due;
    for (const node of gone) this.exitedNodes.delete(node);
    return [
      ...fresh.map((node): ClusterAction => ({ kind: 'create', node })),
      ...gone.map((node): ClusterAction => ({ kind: 'discard', node })),
    ];
  }

  private unionOfActives(): ClusterState {
    const down = [...this.exitedNodes, ...this.abandoned].map((node) => ({ node, by: 'kill' as const }));
    const effects = this.actives.map(({ effect, startMs, endMs }) =>
      this.lastAdvanceMs >= recoveryMsOf(effect, startMs, endMs)
        ? recovered(effect)
        : drifted(effect, this.lastAdvanceMs - startMs),
    );
    return unionOf([...effects, { down, resolved: {} }]);
  }

  /**
   * After a failed action the cluster may differ from the tracked state. So, once, at the end of healing: start every
   * node (a no-op if it is up), resume it, reset its clock and open all links.
   */
  private repairs(): readonly ClusterAction[] {
    if (!this.healing || !this.sawProblems || this.repaired || this.starting.size > 0) return [];
    this.repaired = true;
    return repairActions(this.nodes.filter((node) => !this.abandoned.includes(node)));
  }

  private flushEvents(): NemesisEvent[] {
    const { pending, problems, actionCount } = this;
    const notStarted = [...this.notStarted].filter((node) => !this.starting.has(node));
    // The cluster has not healed until every node is back.
    this.pending = pending.filter(({ f }) => f === 'heal' && this.starting.size > 0);
    if (this.pending.length === 0 || this.pending.length < pending.length) {
      this.problems = [];
      for (const node of notStarted) this.notStarted.delete(node);
    }
    this.actionCount = 0;
    const due = pending.filter((event) => !this.pending.includes(event));
    return due.map(({ f, value, isReportedLater = false, calls = [] }) => ({
      f,
      value: {
        ...value,
        ...(f.startsWith('start-') && {
          changed: actionCount > problems.length && !isReportedLater && !haveAllFailed(calls, problems),
        }),
        ...(problems.length > 0 && { problems, notStarted }),
      },
    }));
  }
}

/** Other faults may have begun in the same batch. The problem of a call begins with the name of its fault. */
function haveAllFailed(calls: NonNullable<FaultEffect['custom']>, problems: readonly string[]): boolean {
  const own = problems.filter((problem) => calls.some(({ fault }) => problem.startsWith(`${fault}: `)));
  return calls.length > 0 && own.length >= calls.length;
}
