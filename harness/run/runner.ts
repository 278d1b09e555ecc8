/**
 * A run as a state machine without I/O: it consumes reports from a runtime and emits commands
 * (harness/contract/runtime.ts). It drives the clients and the nemesis through these phases:
 *
 *   warm-up → faults → heal → recovery → final reads → done
 *   └── the main generator ──┘    └ no new operations; the open ones end ┘
 *
 * The main generator may outlast the time limit (overtime.ts, absences/). The phase of the final reads also
 * collects any evidence that is still missing (followUps.ts). The parts that do the work and watch it are in runParts.ts.
 *
 * A missing report cannot hang it, because attempts, action batches and phases all have deadlines. It is
 * deterministic: the same reports produce the same commands.
 */
import type { RunObservations } from '../contract/evidence.ts';
import { message, withCoded, type Phrase } from '../contract/messages/index.ts';
import { entranceEventOf } from '../checkers/objects/behindProxy.ts';
import type { Phase, RunView } from '../contract/runView.ts';
import type { Command, FirstWrite, Report, Run } from '../contract/runtime.ts';
import { isLeaderless } from '../contract/systemDescription.ts';
import { faultyPhase } from '../faults/schedule.ts';
import { list } from '../generator/leaves.ts';
import type { Next } from './director.ts';
import { FollowUps, followUpsMs } from './followUps.ts';
import { RunParts } from './runParts.ts';
import type { RunnerOptions } from './runnerOptions.ts';
import type { TimerName } from './runtimePort.ts';

export class Runner implements Run {
  readonly firstWrite: FirstWrite | undefined;
  readonly followUpsMs: number;
  readonly states: RunParts['states'];
  readonly watcher: Run['watcher'];
  private readonly options: RunnerOptions;
  private readonly parts: RunParts;
  private readonly warnings: Phrase[] = [];
  private followUps: FollowUps | undefined;
  private phase: Phase = 'warm-up';
  private interrupted = false;
  private recoveryOverdue = false;
  /** The deadline for the final reads, and the number of operations that succeeded before they started. */
  private finalReads = { endNs: 0, before: 0 };

  constructor(options: RunnerOptions) {
    const parts = new RunParts(options, {
      isInEpilogue: () => this.isInEpilogue,
      onHealed: () => this.phase === 'heal' && this.recover(),
    });
    this.options = options;
    this.parts = parts;
    this.firstWrite = parts.firstWrite;
    this.followUpsMs = followUpsMs(parts, options);
    this.states = parts.states;
    this.watcher = options.stalls && parts.progress.watch;
  }

  on(report: Report, nowNs: number): readonly Command[] {
    if (this.phase === 'done') return [];
    const { port, watching } = this.parts;
    port.advance(nowNs);
    for (const part of watching) part.onReport?.(report, port.nowNs);
    this.handle(report);
    this.fireTimers();
    this.advance();
    const commands = port.take();
    for (const command of commands) for (const part of watching) part.onCommand?.(command);
    return commands;
  }

  /** Whether the first pass of the final reads is over. */
  get isFollowingUp(): boolean {
    return this.followUps !== undefined;
  }

  get caveats(): readonly Phrase[] {
    return this.parts.watching.flatMap(({ caveats = [] }) => caveats);
  }

  get stall(): Run['stall'] {
    return this.parts.progress.stall;
  }

  get observed(): RunObservations {
    const { port, faults, watching } = this.parts;
    const observed = { ordered: port.ordered.counts };
    for (const part of watching) Object.assign(observed, part.observed);
    const healing = faults.healingLagNs !== undefined && { healingLagNs: faults.healingLagNs };
    return { ...observed, ...healing, leader: faults.leaderWatch.observed, ...this.followUps?.observed };
  }

  get isProbing(): boolean {
    return this.followUps?.isProbing === true;
  }

  get isInEpilogue(): boolean {
    return this.followUps?.isInEpilogue === true;
  }

  get holdsThreads(): boolean {
    return this.parts.director?.holdsThreads === true;
  }

  /** A snapshot of the run. */
  view(nowNs: number): RunView {
    const { port, clients, faults, director, progress } = this.parts;
    const now = Math.max(port.nowNs, nowNs);
    const elapsedMs = port.elapsedMs(now);
    const { leader, term, changes, elections } = faults.leaderWatch;
    const warned = [faults, director, { warnings: this.warnings }, this.followUps];
    return withCoded({
      phase: this.phase,
      elapsedMs,
      remainingMs: Math.max(0, this.timeLimitMs - elapsedMs),
      ...(progress.finalLimitMs !== undefined && { stallLimitMs: progress.finalLimitMs }),
      ...clients.view(now),
      activeFaults: faults.active,
      leader,
      term,
      probes: { ...clients.probes, 'leader-changes': changes, elections },
      warnings: [...warned.flatMap((part) => part?.warnings ?? []), ...this.caveats],
    });
  }

  private handle(report: Report): void {
    const { port, clients, requests, faults } = this.parts;
    switch (report.kind) {
      case 'start':
        return this.start();
      case 'wake':
        return port.onWake();
      case 'outcome':
        if (!clients.onOutcome(report.id, report.outcome, port.nowNs))
          requests.onOutcome(report.id, report.outcome);
        return;
      case 'exited':
        if (this.followUps?.onExited(report.node, report.why) !== true) faults.handle(report);
        return;
      case 'lease-lost':
        faults.handle(report);
        if (this.isMainPhase) this.heal();
        return;
      case 'violated':
        if (this.isMainPhase) this.endAtViolation();
        return;
      case 'breakpoint-set':
      case 'message':
        return this.parts.breakpoint.onReport(report);
      case 'state':
      case 'from-function':
        return;
      case 'interrupt':
        this.interrupted = true;
        faults.onInterrupt();
        if (this.isMainPhase) return this.heal();
        return this.phase === 'heal' ? faults.awaitMembers(0) : this.finish();
      default:
        return faults.handle(report);
    }
  }

  private start(): void {
    const { port, faults, statePolls } = this.parts;
    port.start();
    port.timers.set('phase', port.atMs(faultyPhase(this.options.config.timeLimitSeconds).startMs));
    faults.start();
    if (statePolls !== undefined) port.timers.set('state', port.nowNs);
  }

  /** Handles every timer that is due. */
  private fireTimers(): void {
    const { nowNs, timers } = this.parts.port;
    for (let name = timers.takeDue(nowNs); name !== null; name = timers.takeDue(nowNs)) this.onTimer(name);
  }

  private onTimer(name: TimerName): void {
    const { port, clients, faults, recovery, statePolls } = this.parts;
    const { nowNs, timers } = port;
    if (typeof name === 'number') return clients.onTimer(name, nowNs);
    switch (name) {
      case 'phase':
        return this.onPhaseEnd();
      case 'recovery':
        if (this.phase === 'recovery') timers.set('recovery', recovery.poll(nowNs, clients.busy === 0));
        return;
      case 'state':
        return timers.set('state', statePolls?.poll(nowNs) ?? null);
      case 'generator':
      case 'situation':
        return;
      default:
        return faults.onTimer(name);
    }
  }

  /** Handles the deadline of the current phase. */
  private onPhaseEnd(): void {
    const { port, clients, absences, overtime } = this.parts;
    if (this.phase === 'faults') {
      const untilMs = absences?.holdUntilMs() ?? overtime?.untilMs(port.elapsedMs()) ?? null;
      return untilMs === null ? this.heal() : port.timers.set('phase', port.atMs(untilMs));
    }
    if (this.phase === 'recovery') this.recoveryOverdue = true;
    if (this.phase === 'warm-up') {
      this.phase = 'faults';
      port.timers.set('phase', port.atMs(this.timeLimitMs));
    } else if (this.phase === 'final-reads') {
      const { endNs, before } = this.finalReads;
      if (port.nowNs < endNs && clients.succeeded > before) return port.timers.set('phase', endNs);
      this.warnings.push(message('final-reads-timed-out'));
      this.startFollowUps(false);
    }
  }

  /** Invokes all operations that are ready, and enters the next phase once the current one has no work left. */
  private advance(): void {
    const { port, clients, faults, scripts, director, recovery } = this.parts;
    switch (this.phase) {
      case 'warm-up':
      case 'faults':
        if (faults.isOpening) return;
        if (scripts.length > 0) {
          const dueNs = scripts.flatMap((script) => script.advance() ?? []);
          port.timers.set('situation', dueNs.length === 0 ? null : Math.min(...dueNs));
        }
        return this.scheduleNext((director ?? clients).dispatch(port.nowNs), () =>
          this.stall === undefined ? this.heal() : this.finish(),
        );
      case 'final-reads':
        if (this.followUps !== undefined)
          return this.scheduleNext(this.followUps.dispatch(port.nowNs), () => this.finish());
        return this.scheduleNext(clients.dispatch(port.nowNs), () => this.endFinalReads());
      case 'recovery':
        if (clients.busy > 0 || !(recovery.recovered || this.recoveryOverdue)) return;
        return this.startFinalReads();
      case 'heal':
      case 'done':
        return;
    }
  }

  private scheduleNext(next: Next, done: () => void): void {
    if (next === 'done') done();
    else this.parts.port.timers.set('generator', next.untilNs);
  }

  private endAtViolation(): void {
    this.warnings.push(
      message('faults-ended-at-violation', { seconds: this.options.config.timeLimitSeconds }),
    );
    this.heal();
  }

  private heal(): void {
    const { port, clients, faults, scripts, director, timings } = this.parts;
    director?.onEnd?.(this.interrupted);
    if (director?.skipsHealing === true) return this.finish();
    for (const script of scripts) script.onEnd();
    this.phase = 'heal';
    port.timers.set('phase', null);
    port.timers.set('generator', null);
    clients.divide(null);
    this.parts.breakpoint.clear();
    faults.heal(this.interrupted ? 0 : timings.membersTimeoutMs);
  }

  private recover(): void {
    const { port, routeCheck, recovery, timings } = this.parts;
    if (this.interrupted) return this.finish();
    this.phase = 'recovery';
    routeCheck.settle();
    port.timers.set('recovery', port.nowNs);
    port.timers.set('phase', port.inMs(timings.recoveryTimeoutMs + recovery.quietMs));
  }

  /**
   * Waits for convergence only if some final read succeeds. Skips final reads if the system never responded at all.
   */
  private startFinalReads(): void {
    const { port, clients, recovery, director, settling, timings } = this.parts;
    const { description, workload } = this.options;
    for (const event of recovery.events) clients.recordNemesis(event, port.nowNs);
    if (this.recoveryOverdue && clients.succeeded === 0) return this.finish();
    if (director?.readsAll === true && settling === undefined) return this.startFollowUps(false);
    // Only the checkers of convergence depend on it.
    const entranceEvent = settling && entranceEventOf(description.roster, isLeaderless(description));
    if (entranceEvent !== undefined) clients.recordNemesis(entranceEvent, port.nowNs);
    this.phase = 'final-reads';
    const responseMs = timings.finalReadsTimeoutMs;
    const extraMs = (settling?.deadlineMs ?? 0) + (workload.finalMs ?? 0);
    this.finalReads = { endNs: port.inMs(responseMs + extraMs), before: clients.succeeded };
    port.timers.set('phase', port.inMs(responseMs));
    clients.startFinalReads();
    this.advance();
  }

  private endFinalReads(): void {
    const reads = this.parts.director?.furtherReads?.() ?? [];
    if (reads.length === 0) return this.startFollowUps(true);
    this.parts.clients.play(list(reads));
    this.advance();
  }

  private startFollowUps(hasFinalReads: boolean): void {
    this.phase = 'final-reads';
    this.parts.port.timers.set('phase', null);
    this.followUps = new FollowUps(this.parts, this.options, hasFinalReads);
    this.advance();
  }

  private finish(): void {
    this.phase = 'done';
    this.parts.port.finish();
  }

  private get timeLimitMs(): number {
    return this.options.config.timeLimitSeconds * 1000;
  }

  private get isMainPhase(): boolean {
    return this.phase === 'warm-up' || this.phase === 'faults';
  }
}
