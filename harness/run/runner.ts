/**
 * A run as a state machine without I/O: it consumes reports from a runtime and emits commands
 * (harness/contract/runtime.ts). It drives the clients and the nemesis through these phases:
 *
 *   warm-up → faults → heal → recovery → final reads → done
 *   └── the main generator ──┘    └ no new operations; the open ones end ┘
 *
 * The main generator may outlast the time limit (overtime.ts, faultScripts.ts). The phase of the final reads also
 * collects any evidence that is still missing (followUps.ts).
 *
 * A missing report cannot hang it, because attempts, action batches and phases all have deadlines. It is
 * deterministic: the same reports produce the same commands.
 */
import type { ConvergenceTiming } from '../contract/claim.ts';
import type { NodeId } from '../base/ids.ts';
import { createPrng } from '../base/prng.ts';
import type { RunObservations } from '../contract/evidence.ts';
import { message, withCoded, type Phrase } from '../contract/messages/index.ts';
import { roundEvents } from '../contract/round.ts';
import { entranceEventOf } from '../checkers/objects/behindProxy.ts';
import type { NodeResponse } from '../client/client.ts';
import { ClientPool } from '../client/clientPool.ts';
import { keyValueProfile } from '../client/profiles/keyValue.ts';
import type { RunConfig } from '../contract/config.ts';
import type { NemesisEvent, Op } from '../contract/event.ts';
import type { Phase, RunView } from '../contract/runView.ts';
import type { Command, FirstWrite, Report, Run } from '../contract/runtime.ts';
import { isLeaderless } from '../contract/systemDescription.ts';
import { faultyPhase } from '../faults/schedule.ts';
import { list } from '../generator/leaves.ts';
import { BackgroundRequests } from './backgroundRequests.ts';
import { FaultInjection } from './faultInjection.ts';
import { faultPolicyOf } from './faultPolicy.ts';
import { FaultScripts } from './faultScripts.ts';
import type { DirectedRun, Director, Next } from './director.ts';
import { firstWriteOf } from './firstWrite.ts';
import { FollowUps, followUpsMs } from './followUps.ts';
import { writeOrderOf } from './lossChecker.ts';
import { overtimeOf, type Overtime } from './overtime.ts';
import { catchUpMs } from './progress/catchUp.ts';
import { canCutFollower } from './progress/missedWrite.ts';
import { ProgressCheck } from './progress/progressCheck.ts';
import { Recovery } from './recovery.ts';
import { recoveryPolicyOf } from './recoveryPolicy.ts';
import { ResponseFacts } from './responseFacts.ts';
import { RouteCheck } from './routeCheck.ts';
import { RunRefusals } from './runRefusals.ts';
import { checkedLevels, timingsDefault, type RunnerOptions, type RunTimings } from './runnerOptions.ts';
import { randomRunFor, sessionsFor, settlingFor } from './sessions.ts';
import { StatePolls } from './state/statePolls.ts';
import { StateWatch } from './state/stateWatch.ts';
import { type TimerName, RuntimePort } from './runtimePort.ts';

export class Runner implements Run {
  readonly firstWrite: FirstWrite | undefined;
  readonly followUpsMs: number;
  readonly states: StateWatch | undefined;
  readonly watcher: Run['watcher'];
  private readonly progress: ProgressCheck;
  private readonly catchUpMs: number;
  private readonly statePolls: StatePolls | undefined;
  private readonly options: RunnerOptions;
  private readonly config: RunConfig;
  private readonly timings: RunTimings;
  /** How long replicas get to converge, if convergence is checked. */
  private readonly settling: ConvergenceTiming | undefined;
  /** Recorded only if the checkers depend on it. */
  private readonly entranceEvent: NemesisEvent | undefined;
  private readonly port = new RuntimePort();
  private readonly clients: ClientPool;
  private readonly faults: FaultInjection;
  private readonly recovery: Recovery;
  private readonly routeCheck: RouteCheck;
  /** If set, drives the main phase instead of the generator and the schedule. */
  private readonly director: Director | undefined;
  private readonly scripts: FaultScripts;
  /** Requests outside the history. */
  private readonly requests: BackgroundRequests;
  private readonly warnings: Phrase[] = [];
  private readonly history: Op[] = [];
  private readonly responses: ResponseFacts;
  private readonly refusals: RunRefusals;
  private readonly overtime: Overtime | undefined;
  private followUps: FollowUps | undefined;
  private viewChanged: boolean | undefined;
  private phase: Phase = 'warm-up';
  private interrupted = false;
  private recoveryOverdue = false;
  /** The deadline for the final reads, and the number of operations that succeeded before they started. */
  private finalReads = { endNs: 0, before: 0 };

  constructor(options: RunnerOptions) {
    const { config, workload, description, profile = keyValueProfile } = options;
    const { claim, roster } = description;
    const { fronts, all, entrances, roles } = roster;
    const { port } = this;
    const send = port.send.bind(port);
    const requests = (this.requests = new BackgroundRequests(send));
    this.options = options;
    this.config = config;
    this.timings = { ...timingsDefault, ...options.timings };
    this.settling = settlingFor(claim, config.guarantee);
    this.entranceEvent = this.settling && entranceEventOf(roster, isLeaderless(description));
    this.responses = new ResponseFacts(profile, claim.siblings === true);
    this.progress = new ProgressCheck({ ...options, port, requests, profile, timings: this.timings });
    const firstWrite = firstWriteOf({ ...options, profile, timings: this.timings });
    this.refusals = new RunRefusals({ ...options, profile, entrances });
    this.firstWrite = this.refusals.after(this.progress.observing(firstWrite));
    this.watcher = options.stalls && this.progress.watch;
    this.catchUpMs = catchUpMs(this.progress, options);
    this.followUpsMs = followUpsMs(options, this.timings, this.progress);
    const { attemptTimeoutMs, operationTimeoutMs } = this.timings;
    this.clients = new ClientPool({
      config,
      nodes: options.entrances ?? entrances,
      workload,
      profile,
      revision: options.revision,
      refusals: this.refusals.reader,
      deduplicates: description.deduplicates,
      sessions: sessionsFor(claim, config.guarantee),
      converges: this.settling,
      ...(options.lead === undefined && randomRunFor(claim, config.guarantee, options.revision)),
      attemptTimeoutMs,
      operationTimeoutMs,
      prng: createPrng(config.seed).fork('run'),
      record: (op) => this.recordOperation(op),
      amend: (call, completion, nowNs) => this.director?.amend?.(call, completion, nowNs) ?? completion,
      onWrite: (node, isAccepted) => this.onWrite(node, isAccepted),
      onResponse: (response) => this.onResponse(response),
      send,
      setTimer: (thread, atNs) => port.timers.set(thread, atNs),
    });
    this.faults = new FaultInjection({
      port,
      requests,
      profile,
      timings: this.timings,
      schedule: config.schedule,
      nodes: all,
      roles,
      fronts,
      // Proxies know only the nodes that existed when they started.
      membership: fronts.length === 0 ? (options.membership ?? null) : null,
      memberHooks: options.memberHooks,
      ...faultPolicyOf(options),
      clients: this.clients,
      onStatus: (node, named) => this.progress.watch.onStatus(node, named),
      onHealed: () => this.phase === 'heal' && this.recover(),
    });
    this.routeCheck = new RouteCheck({ port, requests, clients: this.clients, timeoutMs: attemptTimeoutMs });
    this.recovery = this.createRecovery(fronts, entrances);
    const parts = this.directedParts(fronts, entrances);
    this.director = options.lead?.(parts);
    this.scripts = new FaultScripts(parts, options);
    this.overtime = this.director ? undefined : overtimeOf(options, this.history);
    this.states = this.watchStates(fronts);
    this.statePolls =
      options.sampling === 'polled' && this.states ? new StatePolls(this.states, requests, port) : undefined;
  }

  private createRecovery(fronts: readonly NodeId[], entrances: readonly NodeId[]): Recovery {
    return new Recovery({
      ...recoveryPolicyOf(this.options),
      nodes: () => (fronts.length > 0 ? entrances : this.faults.nodes),
      down: () => this.faults.down,
      followed: (node) => this.states?.followedBy(node),
      requests: this.requests,
      onResponse: (node) => (this.responses.lastResponses.toProbe[node] = this.history.length),
      attemptTimeoutMs: this.timings.attemptTimeoutMs,
    });
  }

  private directedParts(fronts: readonly NodeId[], entrances: readonly NodeId[]): DirectedRun {
    const { port, clients, faults, requests, settling, firstWrite, progress } = this;
    const members = faults.nodes.filter((node) => !fronts.includes(node));
    return { port, clients, faults, requests, members, entrances, settling, firstWrite, progress };
  }

  private onWrite(node: NodeId, isAccepted: boolean): void {
    this.faults.leaderWatch.onWrite(node, isAccepted);
    if (isAccepted) this.progress.onWriteAccepted(node);
  }

  private onResponse(response: NodeResponse): void {
    if (this.isInEpilogue) return;
    this.responses.add(response, this.clients.isRecorded ? 'toClient' : 'toProbe', this.history.length);
    this.routeCheck.onResponse(response);
    this.director?.onResponse?.(response);
  }

  private recordOperation(op: Op): void {
    if (this.isInEpilogue) return;
    this.port.record(op);
    this.history.push(op);
    this.refusals.observe(op);
    this.states?.onOperation(op, this.port.nowNs);
    this.scripts.observe(op);
    if (this.director === undefined) this.faults.observe(op);
    else this.director.handle?.(op);
  }

  private watchStates(fronts: readonly NodeId[]): StateWatch | undefined {
    const { state: source, sampling, entrances } = this.options;
    if (source === undefined || sampling === undefined) return undefined;
    return new StateWatch({
      source,
      nodes: () => entrances ?? this.faults.nodes.filter((node) => !fronts.includes(node)),
      isChecking: () => !this.isInEpilogue,
      onRaft: (node, raft) => this.faults.leaderWatch.onSample(node, raft),
      onView: (node, view) => this.progress.watch.onView(node, view),
    });
  }

  on(report: Report, nowNs: number): readonly Command[] {
    if (this.phase === 'done') return [];
    this.port.advance(nowNs);
    this.statePolls?.onReport(report);
    this.handle(report);
    this.fireTimers();
    this.advance();
    const commands = this.port.take();
    if (this.states !== undefined)
      for (const command of commands) {
        this.states.onCommand(command);
        this.statePolls?.onCommand(command);
      }
    return commands;
  }

  /** Whether the first pass of the final reads is over. */
  get isFollowingUp(): boolean {
    return this.followUps !== undefined;
  }

  get caveats(): readonly Phrase[] {
    return [...this.progress.caveats, ...this.refusals.caveats];
  }

  get stall(): Run['stall'] {
    return this.progress.stall;
  }

  get observed(): RunObservations {
    const { port, viewChanged } = this;
    return {
      ordered: port.ordered.counts,
      ...this.responses.observed,
      ...this.progress.observed,
      leader: this.faults.leaderWatch.observed,
      ...(viewChanged !== undefined && { viewChanged }),
    };
  }

  get isProbing(): boolean {
    return this.followUps?.isProbing === true;
  }

  get isInEpilogue(): boolean {
    return this.followUps?.isInEpilogue === true;
  }

  /** A snapshot of the run. */
  view(nowNs: number): RunView {
    const now = Math.max(this.port.nowNs, nowNs);
    const elapsedMs = this.port.elapsedMs(now);
    const { leader, term, changes, elections } = this.faults.leaderWatch;
    return withCoded({
      phase: this.phase,
      elapsedMs,
      remainingMs: Math.max(0, this.config.timeLimitSeconds * 1000 - elapsedMs),
      ...this.clients.view(now),
      activeFaults: this.faults.active,
      leader,
      term,
      probes: { ...this.clients.probes, 'leader-changes': changes, elections },
      warnings: [this.faults.warnings, this.director?.warnings ?? [], this.warnings, this.caveats].flat(),
    });
  }

  private handle(report: Report): void {
    switch (report.kind) {
      case 'start':
        return this.start();
      case 'wake':
        return this.port.onWake();
      case 'outcome':
        if (!this.clients.onOutcome(report.id, report.outcome, this.port.nowNs))
          this.requests.onOutcome(report.id, report.outcome);
        return;
      case 'performed':
        return this.faults.onPerformed(report.id, report.problems, report.down);
      case 'damaged':
        return this.faults.onDamaged(report.node, report);
      case 'writes':
        return this.faults.onWrites(report.node, report.writes);
      case 'held':
        return this.faults.onHeld(report);
      case 'slow-sync': {
        const value = { node: report.node, ms: report.ms };
        return this.clients.recordNemesis({ f: roundEvents.slowSync, value }, this.port.nowNs);
      }
      case 'thread-pause': {
        const value = { ...report.pause };
        return this.clients.recordNemesis({ f: roundEvents.threadPause, value }, this.port.nowNs);
      }
      case 'state':
        return this.states?.add(report.sample, this.port.nowNs);
      case 'exited':
        this.states?.onEnded();
        if (this.followUps?.onExited(report.node, report.why) === true) return;
        return this.faults.onExited(report.node, report.why, report.failure);
      case 'not-started':
        return this.faults.onNotStarted(report.node, report.failure);
      case 'lease-lost':
        this.faults.onLeaseLost(report.node, report.why);
        if (this.isMainPhase) this.heal();
        return;
      case 'trap':
        return this.faults.onTrap(report);
      case 'breakpoint-set':
      case 'message':
        return this.director?.onBreakpoint?.(report);
      case 'from-function':
        return;
      case 'interrupt':
        this.interrupted = true;
        this.faults.onInterrupt();
        if (this.isMainPhase) return this.heal();
        return this.phase === 'heal' ? this.faults.awaitMembers(0) : this.finish();
    }
  }

  private start(): void {
    const { port } = this;
    port.start();
    port.timers.set('phase', port.atMs(faultyPhase(this.config.timeLimitSeconds).startMs));
    this.faults.start();
    if (this.statePolls !== undefined) port.timers.set('state', port.nowNs);
  }

  /** Handles every timer that is due. */
  private fireTimers(): void {
    const { nowNs, timers } = this.port;
    for (let name = timers.takeDue(nowNs); name !== null; name = timers.takeDue(nowNs)) this.onTimer(name);
  }

  private onTimer(name: TimerName): void {
    const { nowNs, timers } = this.port;
    if (typeof name === 'number') return this.clients.onTimer(name, nowNs);
    switch (name) {
      case 'phase':
        return this.onPhaseEnd();
      case 'recovery':
        if (this.phase === 'recovery')
          timers.set('recovery', this.recovery.poll(nowNs, this.clients.busy === 0));
        return;
      case 'state':
        return timers.set('state', this.statePolls?.poll(nowNs) ?? null);
      case 'generator':
      case 'situation':
        return;
      default:
        return this.faults.onTimer(name);
    }
  }

  /** Handles the deadline of the current phase. */
  private onPhaseEnd(): void {
    const { port } = this;
    if (this.phase === 'faults') {
      const heldUntilMs = this.faults.holdUntilMs() ?? this.scripts.holdUntilMs();
      const untilMs = heldUntilMs ?? this.overtime?.untilMs(port.elapsedMs()) ?? null;
      return untilMs === null ? this.heal() : port.timers.set('phase', port.atMs(untilMs));
    }
    if (this.phase === 'recovery') this.recoveryOverdue = true;
    if (this.phase === 'warm-up') {
      this.phase = 'faults';
      port.timers.set('phase', port.atMs(this.config.timeLimitSeconds * 1000));
    } else if (this.phase === 'final-reads') {
      const { endNs, before } = this.finalReads;
      if (port.nowNs < endNs && this.clients.succeeded > before) return port.timers.set('phase', endNs);
      this.warnings.push(message('final-reads-timed-out'));
      this.startFollowUps(false);
    }
  }

  /** Invokes all operations that are ready, and enters the next phase once the current one has no work left. */
  private advance(): void {
    switch (this.phase) {
      case 'warm-up':
      case 'faults':
        if (this.faults.isOpening) return;
        this.scripts.advance();
        return this.scheduleNext((this.director ?? this.clients).dispatch(this.port.nowNs), () =>
          this.stall === undefined ? this.heal() : this.finish(),
        );
      case 'final-reads':
        if (this.followUps !== undefined)
          return this.scheduleNext(this.followUps.dispatch(this.port.nowNs), () => this.finish());
        return this.scheduleNext(this.clients.dispatch(this.port.nowNs), () => this.endFinalReads());
      case 'recovery':
        if (this.clients.busy > 0 || !(this.recovery.recovered || this.recoveryOverdue)) return;
        return this.startFinalReads();
      case 'heal':
      case 'done':
        return;
    }
  }

  private scheduleNext(next: Next, done: () => void): void {
    if (next === 'done') done();
    else this.port.timers.set('generator', next.untilNs);
  }

  private heal(): void {
    this.director?.onEnd?.(this.interrupted);
    if (this.director?.skipsHealing === true) return this.finish();
    this.scripts.onEnd();
    this.phase = 'heal';
    this.port.timers.set('phase', null);
    this.port.timers.set('generator', null);
    this.clients.divide(null);
    this.port.clearBreakpoint();
    this.faults.heal(this.interrupted ? 0 : this.timings.membersTimeoutMs);
  }

  private recover(): void {
    const { port } = this;
    if (this.interrupted) return this.finish();
    this.phase = 'recovery';
    this.routeCheck.settle();
    port.timers.set('recovery', port.nowNs);
    port.timers.set('phase', port.inMs(this.timings.recoveryTimeoutMs + this.recovery.quietMs));
  }

  /**
   * Waits for convergence only if some final read succeeds. Skips final reads if the system never responded at all.
   */
  private startFinalReads(): void {
    const { port, clients } = this;
    for (const event of this.recovery.events) clients.recordNemesis(event, port.nowNs);
    if (this.recoveryOverdue && clients.succeeded === 0) return this.finish();
    if (this.director?.readsAll === true && this.settling === undefined) return this.startFollowUps(false);
    if (this.entranceEvent !== undefined) clients.recordNemesis(this.entranceEvent, port.nowNs);
    this.phase = 'final-reads';
    const responseMs = this.timings.finalReadsTimeoutMs;
    const extraMs = (this.settling?.deadlineMs ?? 0) + (this.options.workload.finalMs ?? 0);
    const endNs = port.inMs(responseMs + extraMs);
    this.finalReads = { endNs, before: clients.succeeded };
    port.timers.set('phase', port.inMs(responseMs));
    clients.startFinalReads();
    this.advance();
  }

  private endFinalReads(): void {
    const reads = this.director?.furtherReads?.() ?? [];
    if (reads.length === 0) return this.startFollowUps(true);
    this.clients.play(list(reads));
    this.advance();
  }

  private startFollowUps(hasFinalReads: boolean): void {
    const { port, clients, requests, timings, settling, history, faults, config } = this;
    const { workload, description, leader, profile = keyValueProfile } = this.options;
    const { claim, roster } = description;
    this.phase = 'final-reads';
    port.timers.set('phase', null);
    this.followUps = new FollowUps(this.options, {
      ...{ port, clients, requests, workload, profile, roster, settling, timings, history, hasFinalReads },
      concurrency: config.concurrency,
      progress: this.progress,
      stalls: this.options.stalls,
      rejectedKinds: this.responses.rejectedKinds,
      isDirected: this.director !== undefined,
      catchUpMs: this.catchUpMs,
      levels: checkedLevels(this.options),
      writeOrder: writeOrderOf(claim, config, faults.leaderWatch.observed),
      isAllDown: faults.nodes.every((node) => faults.down.includes(node)),
      fixedLeader: leader ?? (config.submission?.manifest.leader && roster.nodes[0]),
      canCutFollower: canCutFollower(this.options),
      isPartlyReplicated: Number(config.options['n']) < config.nodes,
      warn: (warning) => this.warnings.push(warning),
      onViewProbed: (hasChanged) => (this.viewChanged = hasChanged),
    });
    this.advance();
  }

  private finish(): void {
    this.phase = 'done';
    this.port.finish();
  }

  private get isMainPhase(): boolean {
    return this.phase === 'warm-up' || this.phase === 'faults';
  }
}
