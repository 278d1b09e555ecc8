/**
 * Plays the situations of a schedule one after another, while the workload runs as usual.
 *
 *   |--warm-up--|= turn =|serves|= turn ====|serves|= turn ==|serves|= tu|calm|
 *
 * Before each turn, the whole cluster gets time to serve again. A turn counts only if it did, and if clients tried to write
 * during the turn. A turn whose situation cannot arise yet lets the others go first. If the turns run out, they repeat with
 * other nodes. Once every situation has arisen, the absences may take the rest of the time.
 */
import { createPrng } from '../../base/prng.ts';
import type { Op } from '../../contract/event.ts';
import { decodeFaultEvent } from '../../contract/faultEvent.ts';
import { situationEvents, type SituationName, type TurnOutcome } from '../../contract/situation.ts';
import { attemptOf } from '../../faults/faultReports.ts';
import { losesMemory } from '../../faults/intervals.ts';
import { isOfSituation, turnsIn, type Turn } from '../../faults/situationEntries.ts';
import { specOfWorkload } from '../../generator/workload.ts';
import { writesIn } from '../../generator/writes.ts';
import type { Absences } from '../absences/absences.ts';
import { awaitRestarts, FaultSteps, record } from '../actions.ts';
import type { DirectedRun } from '../director.ts';
import type { RunnerOptions } from '../runnerOptions.ts';
import { endingAt, sleepUntil, type Waits } from '../waits.ts';
import { situations } from './index.ts';
import { Reactions } from './reactions.ts';
import { delay } from './means.ts';
import { Stage } from './stage.ts';
import { TurnRecord } from './turnRecord.ts';

export class SituationPlayer {
  private readonly run: DirectedRun;
  private readonly options: RunnerOptions;
  private readonly steps: FaultSteps;
  private readonly reactions: Reactions;
  private readonly absences: Absences | undefined;
  private readonly script: Waits;
  private readonly arisen = new Set<SituationName>();
  private stage: Stage | undefined;
  /** Of the turn that has yet to end. */
  private record: TurnRecord | undefined;

  constructor(run: DirectedRun, options: RunnerOptions, absences: Absences | undefined) {
    const { config } = options;
    this.run = run;
    this.options = options;
    this.absences = absences;
    this.steps = new FaultSteps(run);
    this.reactions = new Reactions({
      ...options,
      run,
      mayFailOver: config.failover !== undefined && config.failover !== 'fixed-leader',
      isDelayed: () => [...this.steps.active].some(({ fault }) => delay.includes(fault)),
    });
    this.script = this.playAll();
  }

  /** Takes every step that is possible now. Returns when to call again if nothing happens earlier. */
  advance(): number | null {
    this.record?.onLeader(this.run.faults.leaderWatch.latestClaim);
    return this.script.next().value?.untilNs ?? null;
  }

  /** The run is about to heal, perhaps in the middle of a turn. */
  onEnd(): void {
    this.endTurn('cut-short');
  }

  observe(op: Op): void {
    if (op.process !== 'nemesis' || this.stage?.isAside !== true) this.record?.observe(op);
    if (op.process !== 'nemesis') return this.reactions.observe(op);
    const attempt = attemptOf(decodeFaultEvent(op));
    if (attempt?.failure === undefined || this.stage === undefined) return;
    if ([...this.steps.active].some(({ fault }) => fault === attempt.fault)) this.stage.isSpoiled = true;
  }

  private *playAll(): Waits {
    const { port } = this.run;
    const entries = this.options.config.schedule.filter(isOfSituation);
    const startMs = Math.min(...entries.map(({ atMs }) => atMs));
    const endMs = Math.max(...entries.map(({ atMs, durationMs }) => atMs + durationMs));
    yield* sleepUntil(port, port.atMs(Math.round(startMs)));
    yield* endingAt(port, port.atMs(Math.round(endMs)), this.repeat(turnsIn(entries)));
    yield* this.clear();
    this.endTurn('cut-short');
  }

  private *repeat(turns: readonly Turn[]): Waits {
    /** The turns of this pass that are still to come. */
    let waiting = [...turns];
    let pass = 0;
    const isReady = (turn: Turn): boolean => this.canArise(turn) || hasOwnFault(turn, turns);
    for (;;) {
      const hasServed = yield* this.recover();
      const haveAllArisen = turns.filter(isReady).every(({ situation }) => this.arisen.has(situation));
      if (haveAllArisen && this.absences?.startIfDue() === true) return;
      if (!waiting.some(isReady)) {
        waiting = [...turns];
        pass++;
      }
      const at = waiting.findIndex(isReady);
      if (at >= 0) yield* this.play(waiting.splice(at, 1)[0]!, pass, hasServed);
      yield* this.clear();
      yield* this.reactions.exchange();
    }
  }

  private canArise({ situation }: Turn): boolean {
    const { faults, progress, port } = this.run;
    const { target } = faults.leaderWatch;
    const leaderLog = target === null ? undefined : progress.watch.views.get(target)?.log;
    const now = { leaderLog, elapsedMs: port.elapsedMs(), paceMs: this.reactions.paceMs };
    return situations[situation].canArise?.(now) ?? true;
  }

  private *play({ situation: name, entries }: Turn, pass: number, hasServed: boolean): Waits {
    const { run, steps, reactions } = this;
    const { invokedWrites } = reactions;
    const prng = createPrng(entries[0]!.seed).fork(`pass-${pass}`);
    const stage = new Stage({ run, steps, reactions, entries, prng });
    const { needs } = situations[name];
    // An edited or shrunk schedule may lack an entry.
    if (!needs.every((means) => entries.some(({ fault }) => means.includes(fault)))) return;
    this.stage = stage;
    if (!stage.isLeaderKnown) run.faults.leaderWatch.onGuess();
    record(run, { f: situationEvents.tried, value: { name } });
    this.record = this.startRecord(name);
    const isSeen = yield* situations[name].play(stage);
    const hasArisen = isSeen && hasServed && !stage.isSpoiled && reactions.invokedWrites > invokedWrites;
    if (hasArisen) {
      this.arisen.add(name);
      record(run, { f: situationEvents.arose, value: { name } });
    }
    this.record.onPlayed(hasArisen);
  }

  private startRecord(name: SituationName): TurnRecord {
    const { config, workload } = this.options;
    return new TurnRecord({
      name,
      clock: this.run.port,
      isWrite: writesIn([], workload),
      knowsReads: (specOfWorkload(workload)?.observers.length ?? 0) > 0,
      scheduled: new Set(config.schedule.map(({ id }) => id)),
      claim: this.run.faults.leaderWatch.latestClaim,
    });
  }

  private endTurn(ending: TurnOutcome['ending']): void {
    const value = this.record?.outcome(ending, this.stage?.caughtUp);
    this.record = undefined;
    if (value !== undefined) record(this.run, { f: situationEvents.ended, value });
  }

  /** Nodes restart last, because that takes long and they may need their peers for it. */
  private *clear(): Waits {
    const { steps } = this;
    this.run.clients.divide(null);
    for (const started of steps.active) if (!losesMemory(started.fault)) yield* steps.stop(started);
    for (const started of steps.active) yield* steps.stop(started);
  }

  /**
   * Returns whether the cluster serves. The nodes are then asked who leads, so that the next turn does not aim at an earlier
   * leader. That ends the previous turn.
   */
  private *recover(): Waits<boolean> {
    const { port, faults } = this.run;
    yield* awaitRestarts(this.run);
    const hasServed = yield* this.reactions.service(faults.members);
    faults.awaitLeaderUntil(port.inMs(this.reactions.paceMs / 5));
    yield* this.reactions.briefly(1 / 5);
    this.endTurn(hasServed ? 'serving' : 'not-serving');
    return hasServed;
  }
}

/** Whether a kind of fault that the user asked for comes only with this situation. */
function hasOwnFault({ situation, entries }: Turn, turns: readonly Turn[]): boolean {
  const others = turns.filter((turn) => turn.situation !== situation).flatMap((turn) => turn.entries);
  return entries.some(({ fault }) => !others.some((other) => other.fault === fault));
}
