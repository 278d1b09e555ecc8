/**
 * Injects a run's faults. It turns nemesis actions into commands, one batch at a time, and records the resulting
 * events. It tracks the leader so that faults can target it, and applies membership changes as the cluster confirms
 * them.
 */
import type { NodeId } from '../base/ids.ts';
import { testsReferenceModel } from '../contract/config.ts';
import { hookedFault, hookRequests } from '../contract/memberHooks.ts';
import type { Phrase } from '../contract/messages/index.ts';
import { roundEvents } from '../contract/round.ts';
import type { ClientPool } from '../client/clientPool.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { NemesisEvent, Op } from '../contract/event.ts';
import type { ProcessFailure } from '../contract/processFailure.ts';
import type { BreakpointReport, Held, Report } from '../contract/runtime.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { isLeaderless } from '../contract/systemDescription.ts';
import type { TrapReport } from '../contract/trap.ts';
import { FailedStarts, withFailures } from '../faults/failedStarts.ts';
import { exitWarning, problemWarning } from '../faults/faultReports.ts';
import { losesMemory } from '../faults/intervals.ts';
import { isHeld } from '../faults/heldFault.ts';
import { Nemesis, type NemesisStep } from '../faults/nemesis.ts';
import { openingMsOf } from '../faults/schedule.ts';
import { isOfSituation } from '../faults/situationEntries.ts';
import { isTriggered, TriggeredFaults } from '../faults/triggered.ts';
import type { BackgroundRequests } from './backgroundRequests.ts';
import { Batches, type Performed } from './batches.ts';
import type { DirectedFaults } from './director.ts';
import { LeaderWatch, type LeaderWatchOptions, type RouteTrust } from './leader/leaderWatch.ts';
import { MemberChanges } from './memberChanges.ts';
import type { RunnerOptions, RunTimings } from './runnerOptions.ts';
import type { FaultTimer, RuntimePort } from './runtimePort.ts';
import { diskFailedEvent } from '../contract/diskTrouble.ts';

/** The other parts of the run. */
interface Parts {
  readonly port: RuntimePort;
  readonly requests: BackgroundRequests;
  readonly profile: ApiProfile;
  readonly timings: RunTimings;
  /** The client pool records events and must know the current nodes and what happens to them. */
  readonly clients: Pick<ClientPool, 'recordNemesis' | 'setNodes' | 'onPerformed'>;
  readonly onHealed: () => void;
  readonly onStatus: Required<LeaderWatchOptions>['onStatus'];
}

type FaultsReport = Exclude<
  Report,
  | { readonly kind: 'start' | 'wake' | 'outcome' | 'state' | 'violated' | 'interrupt' | 'from-function' }
  | BreakpointReport
>;

/** How long an interrupted run waits for restarts: a little longer than the hooks of a restart may go on. */
const interruptedRestartMs = 8000;

export class FaultInjection implements DirectedFaults {
  /** See `RunObservations`. */
  healingLagNs: number | undefined;
  readonly leaderWatch: LeaderWatch;
  readonly warnings: Phrase[] = [];
  private readonly parts: Parts;
  private readonly nemesis: Nemesis;
  private readonly changes: MemberChanges | null;
  /** Null if the schedule has no traps, and once the cluster is being healed. */
  private triggered: TriggeredFaults | null;
  private readonly batches: Batches;
  private readonly failedStarts = new FailedStarts();
  private knownNodes: readonly NodeId[];
  private downNodes: readonly NodeId[] = [];
  private leaderAwaitedUntilNs = 0;
  private isBeforeFirstWrite: boolean;
  /** When the actions began whose events are still to come. */
  private actingSinceNs: number | undefined;

  constructor(parts: Parts, options: RunnerOptions) {
    const { port, requests, profile, timings } = parts;
    const { config, description, memberHooks } = options;
    const { schedule } = config;
    const { all: nodes, roles, fronts } = description.roster;
    // Proxies know only the nodes that existed when they started.
    const ownRequests = fronts.length === 0 ? options.membership : undefined;
    const membership = memberHooks ? hookRequests : (ownRequests ?? null);
    this.parts = parts;
    this.knownNodes = nodes;
    this.isBeforeFirstWrite = openingMsOf(schedule) !== undefined;
    const timed = schedule.filter((entry) => !isTriggered(entry) && !isHeld(entry) && !isOfSituation(entry));
    this.triggered = schedule.some(isTriggered) ? new TriggeredFaults(schedule) : null;
    this.leaderWatch = new LeaderWatch({
      trust: trustOf(options),
      isSampled: options.state?.raft !== undefined && options.sampling !== undefined,
      assumed: options.leader,
      nodes: () => (fronts.length === 0 ? this.nodes : this.nodes.filter((node) => !fronts.includes(node))),
      profile,
      pollMs: timings.leaderPollMs,
      requests,
      wantedNs: () => (port.nowNs < this.leaderAwaitedUntilNs ? 0 : port.atMs(this.nemesis.nextStartMs)),
      // A fault that targets the leader may be waiting for this.
      onChange: () => port.timers.set('nemesis', port.nowNs),
      onStatus: parts.onStatus,
    });
    const nemesis = new Nemesis({
      nodes,
      knowledge: this.leaderWatch,
      roles,
      schedule: timed,
      firstFreeId: schedule.reduce((free, { id }) => Math.max(free, id + 1), 0),
      changesMembers: membership !== null,
      hooked: memberHooks?.nodesAt(nodes.length),
    });
    this.nemesis = nemesis;
    this.batches = new Batches({
      port,
      timeoutMs: timings.performTimeoutMs,
      awaitsRestarts: testsReferenceModel(config),
      onActions: (actions) => parts.clients.onPerformed(actions),
      onBatch: (performed, starting) => this.completeBatch(performed, starting),
      onStartFailed: (node) => this.nemesis.startFailed(node),
      onRestart: (node, performed) => this.completeRestart(node, performed),
    });
    const follow = this.follow.bind(this);
    this.changes =
      membership &&
      new MemberChanges({ membership, nemesis, requests, follow, hookMs: memberHooks?.limitMs });
  }

  /** The current nodes. */
  get nodes(): readonly NodeId[] {
    return this.knownNodes;
  }

  /**
   * Nodes that failed their last start, or have exited unexpectedly since. Healing retries failed starts, so only the
   * last attempt counts. Also the nodes that a hook failed to add again.
   */
  get down(): readonly NodeId[] {
    return this.downNodes.concat(this.nemesis.abandoned);
  }

  get members(): readonly NodeId[] {
    return this.nemesis.members;
  }

  awaitLeaderUntil(untilNs: number): void {
    this.leaderAwaitedUntilNs = untilNs;
    this.parts.port.timers.set('leader', this.leaderWatch.nextNs);
  }

  private get leaderTarget(): NodeId | null {
    return this.leaderWatch.target;
  }

  get active(): Nemesis['active'] {
    return this.nemesis.active;
  }

  start(): void {
    if (this.triggered !== null) this.parts.port.setTraps(this.triggered.traps);
    this.planNemesis();
  }

  onTimer(name: FaultTimer): void {
    const { port } = this.parts;
    switch (name) {
      case 'nemesis':
        return this.follow(this.nemesis.advance(port.elapsedMs(), this.leaderTarget));
      case 'perform':
        return this.batches.settle();
      case 'leader':
        return port.timers.set('leader', this.leaderWatch.poll(port.nowNs));
      case 'members':
        this.changes?.poll(this.nodes, this.leaderWatch.target, port.nowNs);
        return port.timers.set('members', this.changes?.nextNs ?? null);
    }
  }

  /** Handles what the runtime says about its nodes and actions. A batch that has already timed out is ignored. */
  handle(report: FaultsReport): void {
    switch (report.kind) {
      case 'performed':
        return this.batches.onPerformed(report.id, { problems: report.problems, down: report.down ?? [] });
      case 'damaged':
        return this.nemesis.damaged(report.node, report);
      case 'disk-failed':
        return this.record({ f: diskFailedEvent, value: { node: report.node, ...report.failure } });
      case 'writes':
        return this.record({ f: 'disk-writes', value: { node: report.node, ...report.writes } });
      case 'held':
        return this.onHeld(report);
      case 'slow-sync':
        return this.record({ f: roundEvents.slowSync, value: { node: report.node, ms: report.ms } });
      case 'thread-pause':
        return this.record({ f: roundEvents.threadPause, value: { ...report.pause } });
      case 'exited':
        return this.onExited(report.node, report.why, report.failure);
      case 'not-started':
        return this.failedStarts.add(report.node, report.failure);
      case 'lease-lost':
        return this.record({ f: 'lease-lost', value: { node: report.node, why: report.why } });
      case 'trap':
        return this.onTrap(report);
    }
  }

  private record(event: NemesisEvent): void {
    this.parts.clients.recordNemesis(event, this.parts.port.nowNs);
  }

  private onHeld(held: Held): void {
    this.record(this.nemesis.held(held));
    this.batches.onHeld(held);
    if (held.fault !== hookedFault) return;
    if (!held.isDown && !held.hasFailedToStart)
      this.downNodes = this.downNodes.filter((node) => node !== held.node);
    // Actions on the node may have been waiting for this.
    this.onTimer('nemesis');
  }

  /** Called with every event of the history. */
  observe(op: Op): void {
    if (this.triggered === null || !isAcknowledgedWrite(op)) return;
    // A write to another shard does not show that the others have moved on.
    if (this.leaderWatch.keyOwners.isSharded) return;
    const shortened = this.triggered.onWrite(op.node, this.parts.port.elapsedMs());
    for (const { id, endMs } of shortened) this.nemesis.endAt(id, endMs);
    if (shortened.length > 0) this.planNemesis();
  }

  private onTrap(report: TrapReport): void {
    if (this.triggered === null) return;
    const { port } = this.parts;
    const { events, entries } = this.triggered.on(report, port.elapsedMs());
    for (const event of events) this.record(event);
    if (entries.length > 0) this.follow(this.nemesis.startSoon(entries, port.elapsedMs(), this.leaderTarget));
  }

  private onExited(node: NodeId, why: string, failure?: ProcessFailure): void {
    this.warnings.push(exitWarning(node, why));
    this.downNodes = [...this.downNodes, node];
    const event = this.nemesis.exited(node, why);
    this.record(failure ? withFailures(event, { [node]: failure }) : event);
  }

  get isBusy(): boolean {
    return this.batches.isBusy;
  }

  /** Whether the fault that has to precede the first write is still taking effect. */
  get isOpening(): boolean {
    return this.isBeforeFirstWrite && this.isBusy;
  }

  get restartsDueNs(): number {
    return this.batches.restartsDueNs;
  }

  /** The verdict of an interrupted run must not wait for a slow node. */
  onInterrupt(): void {
    this.batches.finishBy(this.parts.port.inMs(interruptedRestartMs));
  }

  inject(fault: string, params: ScheduleEntry['params']): void {
    const { port } = this.parts;
    this.follow(this.nemesis.start(fault, params, port.elapsedMs(), this.leaderTarget));
  }

  stop(fault: string, isFirst?: boolean, name?: string): void {
    this.follow(this.nemesis.stop(fault, isFirst, name));
  }

  /** Undoes all faults. */
  heal(membersTimeoutMs: number): void {
    if (this.triggered !== null) this.parts.port.setTraps([]);
    for (const event of this.triggered?.stopAll() ?? []) this.record(event);
    this.triggered = null;
    this.awaitMembers(membersTimeoutMs);
    this.follow(this.nemesis.heal());
  }

  /** Sets the deadline for restoring the cluster's membership. */
  awaitMembers(timeoutMs: number): void {
    this.changes?.finishBy(this.parts.port.inMs(timeoutMs));
  }

  private completeBatch({ problems, down }: Performed, starting: readonly NodeId[]): void {
    this.downNodes = down;
    this.isBeforeFirstWrite = false;
    this.warnings.push(...problems.map(problemWarning));
    this.follow(this.nemesis.performed(problems, starting));
  }

  private completeRestart(node: NodeId, { problems, down }: Performed): void {
    this.downNodes = [...this.downNodes, ...down];
    this.warnings.push(...problems.map(problemWarning));
    this.follow(this.nemesis.restarted(node, problems, down.length > 0));
  }

  /** Executes a nemesis step: records its events and performs its actions. */
  private follow({ events, actions }: NemesisStep): void {
    const { port, onHealed } = this.parts;
    for (const event of this.failedStarts.attachTo(events)) {
      const lagNs = port.nowNs - (this.actingSinceNs ?? port.nowNs);
      if (event.f === 'stop-partition') this.healingLagNs = Math.max(this.healingLagNs ?? 0, lagNs);
      this.record(this.withDuration(event));
    }
    if (actions.length > 0) this.batches.perform(actions);
    this.actingSinceNs = this.batches.isBusy ? (this.actingSinceNs ?? port.nowNs) : undefined;
    this.batches.setFaulty(this.nemesis.hasActive);
    this.leaderWatch.setCalm(!this.nemesis.hasActive && this.batches.isIdle);
    this.updateClientNodes();
    this.planNemesis();
    this.changes?.schedulePoll(port.nowNs);
    port.timers.set('members', this.changes?.nextNs ?? null);
    if (this.nemesis.healed) onHealed();
  }

  /**
   * An event is recorded once all its actions are complete. A power loss or a graceful stop disrupts the service well before
   * that, and messages cross a partition as soon as its first link is open again.
   */
  private withDuration(event: NemesisEvent): NemesisEvent {
    if (this.actingSinceNs === undefined) return event;
    const isCrash = this.active.some(({ fault }) => event.f === `start-${fault}` && losesMemory(fault));
    if (!isCrash && event.f !== 'stop-partition') return event;
    const tookMs = Math.round((this.parts.port.nowNs - this.actingSinceNs) / 1e6);
    return { ...event, value: { ...event.value, tookMs } };
  }

  /** Updates the clients when nodes are added or removed. */
  private updateClientNodes(): void {
    const { known } = this.nemesis;
    if (known === this.knownNodes) return;
    this.knownNodes = known;
    this.parts.clients.setNodes(known);
  }

  private planNemesis(): void {
    const { port } = this.parts;
    const { nextMs } = this.nemesis;
    port.timers.set('nemesis', nextMs === null ? null : port.atMs(nextMs));
    port.timers.set('leader', this.leaderWatch.nextNs);
  }
}

function trustOf({ config, description }: RunnerOptions): RouteTrust {
  if (isLeaderless(description) || testsReferenceModel(config)) return 'certain';
  return config.submission === undefined ? 'status' : 'hint';
}

function isAcknowledgedWrite(op: Op): op is Op & { readonly node: NodeId } {
  return op.type === 'ok' && op.f !== 'read' && op.f !== 'leader' && op.node !== undefined;
}
