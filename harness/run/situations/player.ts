/**
 * Plays the situations of a schedule one after another, while the workload runs as usual.
 *
 *   |--warm-up--|= turn =|serves|= turn ====|serves|= turn ==|serves|= tu|calm|
 *
 * Before each turn, the whole cluster gets time to serve again. A turn counts only if it did, and if clients tried to write
 * during the turn. If the turns run out, they repeat with other nodes.
 */
import { createPrng } from '../../base/prng.ts';
import { testsReferenceModel } from '../../contract/config.ts';
import type { Op } from '../../contract/event.ts';
import { decodeFaultEvent } from '../../contract/faultEvent.ts';
import { situationEvents } from '../../contract/situation.ts';
import { attemptOf, losesMemory } from '../../faults/faultReports.ts';
import { isOfSituation, turnsIn, type Turn } from '../../faults/situationEntries.ts';
import { writesIn } from '../../generator/writes.ts';
import type { DirectedRun } from '../director.ts';
import { FaultSteps } from '../faultSteps.ts';
import type { RunnerOptions } from '../runnerOptions.ts';
import { endingAt, waitUntil, type Waits } from '../waits.ts';
import { situations } from './index.ts';
import { Reactions } from './reactions.ts';
import { delay } from './means.ts';
import { Stage } from './stage.ts';

/** Any program may have a leader that it does not show, or timeouts of about a second. */
const programPaceMinMs = 1000;

export class SituationPlayer {
  private readonly run: DirectedRun;
  private readonly options: RunnerOptions;
  private readonly steps: FaultSteps;
  private readonly reactions: Reactions;
  private readonly script: Waits;
  private stage: Stage | undefined;

  constructor(run: DirectedRun, options: RunnerOptions) {
    const { config, workload } = options;
    this.run = run;
    this.options = options;
    this.steps = new FaultSteps(run);
    this.reactions = new Reactions({
      run,
      isWrite: writesIn([], workload),
      mayFailOver: config.failover !== undefined && config.failover !== 'fixed-leader',
      isDelayed: () => [...this.steps.active].some(({ fault }) => delay.includes(fault)),
      paceMinMs: testsReferenceModel(config) ? 0 : programPaceMinMs,
    });
    this.script = this.playAll();
  }

  /** Takes every step that is possible now. Returns when to call again if nothing happens earlier. */
  advance(): number | null {
    return this.script.next().value?.untilNs ?? null;
  }

  /** Receives each event of the history. */
  observe(op: Op): void {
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
    yield* waitUntil(port, () => false, port.atMs(Math.round(startMs)));
    yield* endingAt(port, port.atMs(Math.round(endMs)), this.repeat(turnsIn(entries)));
    yield* this.clear();
  }

  private *repeat(turns: readonly Turn[]): Waits {
    for (let pass = 0; ; pass++) {
      for (const turn of turns) {
        yield* this.play(turn, pass);
        yield* this.clear();
        yield* this.reactions.exchange();
      }
    }
  }

  private *play({ situation: name, entries }: Turn, pass: number): Waits {
    const { run, steps, reactions } = this;
    const { clients, port, faults } = run;
    const hasServed = yield* this.recover();
    const { invokedWrites } = reactions;
    const prng = createPrng(entries[0]!.seed).fork(`pass-${pass}`);
    const stage = new Stage({ run, steps, reactions, entries, prng });
    const { needs } = situations[name];
    // An edited or shrunk schedule may lack an entry.
    if (!needs.every((means) => entries.some(({ fault }) => means.includes(fault)))) return;
    this.stage = stage;
    if (!stage.isLeaderKnown) faults.leaderWatch.onGuess();
    clients.recordNemesis({ f: situationEvents.tried, value: { name } }, port.nowNs);
    const hasArisen = yield* situations[name].play(stage);
    if (hasArisen && hasServed && !stage.isSpoiled && reactions.invokedWrites > invokedWrites)
      clients.recordNemesis({ f: situationEvents.arose, value: { name } }, port.nowNs);
  }

  /** Nodes restart last, because that takes long and they may need their peers for it. */
  private *clear(): Waits {
    const { steps } = this;
    this.run.clients.divide(null);
    for (const started of steps.active) if (!losesMemory(started.fault)) yield* steps.stop(started);
    for (const started of steps.active) yield* steps.stop(started);
  }

  /** Returns whether the cluster serves. The nodes are then asked who leads, so that the next turn does not aim at an earlier leader. */
  private *recover(): Waits<boolean> {
    const { port, faults } = this.run;
    yield* waitUntil(port, () => !this.steps.isStarting, faults.restartsDueNs);
    const hasServed = yield* this.reactions.service(faults.members);
    faults.awaitLeaderUntil(port.inMs(this.reactions.paceMs / 5));
    yield* this.reactions.briefly(1 / 5);
    return hasServed;
  }
}
