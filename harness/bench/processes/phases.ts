/**
 * The phases of a benchmark on real processes. Latency runs form a randomized block design, so machine noise affects all subjects
 * alike: each block runs every subject once, in a seeded order, and the runs of a block are compared as pairs. The repetitions of
 * throughput take turns in the same way.
 */
import { createPrng } from '../../base/prng.ts';
import type {
  BenchSubject,
  BenchVerdict,
  Capacity,
  FailureResults,
  LostWrites,
} from '../../contract/bench.ts';
import { message, phraseOfError, type Phrase } from '../../contract/messages/index.ts';
import type { Step } from '../plan/duration.ts';
import { allowFullPace, latencyRunsOf, type LatencyRuns } from '../plan/pace.ts';
import { systemOf, type BenchPlan } from '../plan/plan.ts';
import { repetitionRounds, withRepetitions, type Repetition } from '../statistics/throughput.ts';
import type { BenchSteps } from '../steps.ts';
import { isOnLoopback, type BenchSystem } from '../system.ts';
import { Unresponsive } from '../unresponsive.ts';
import { capacityOf, repetitionOf } from './capacity.ts';
import { failuresOf } from './failures.ts';
import { verdictOf } from './faultyRun.ts';
import { freshnessOf, type Freshness } from './freshness.ts';
import { afterDisturbed, loadOnce, type LoadOnce } from './loadOnce.ts';
import { lostWritesOf } from './lostWrites.ts';
import { withoutDelay } from './overhead.ts';
import { ofVerdict, undisturbed, type Measurement } from './undisturbed.ts';
import { withSizesInRequests, type Clusters } from './warmClusters.ts';

/** Plain data, like `Figures`, since a phase may run in another process. Rates are in operations per second. */
export type Phase = ThroughputPhase | LatencyPhase | FaultPhase;

interface ThroughputPhase {
  readonly kind: 'throughput';
  /** Goes on with latency at full pace if these subjects allow it, which saves starting their clusters again. */
  readonly continues: boolean;
}

interface LatencyPhase extends LatencyRuns {
  readonly kind: 'latency';
  /** Ends the names of its steps. A slower subject may yet lower the pace, and the journal must then not supply these runs. */
  readonly mark?: string;
}

export interface FaultPhase {
  readonly kind: 'failures' | 'lostWrites' | 'verdict';
  readonly perSecond: number;
}

/** A subject's measurements so far. No phase reads those of another. */
export interface Figures {
  capacity?: Capacity;
  /** Why its remaining measurements are skipped. */
  unresponsive?: Phrase;
  /** For each load of the plan. */
  runs?: readonly LoadOnce[][];
  /** Latency runs without network delay, made only if there is a prediction to add them to. */
  undelayed?: LoadOnce[];
  freshness?: Freshness;
  failures?: readonly FailureResults[];
  lostWrites?: LostWrites | null;
  /** From a run with faults. */
  verdict?: BenchVerdict;
}

export interface SubjectState {
  readonly system: BenchSystem;
  /** It only completes a grid, and takes part in the latency runs alone. */
  readonly isLatencyOnly: boolean;
  readonly figures: Figures;
}

export function stateOf(plan: BenchPlan, subject: BenchSubject, isLatencyOnly = false): SubjectState {
  return { system: withSizesInRequests(systemOf(plan, subject)), isLatencyOnly, figures: {} };
}

/** Adds to the figures of `all` as it goes, so that an interrupted phase leaves what it has measured. */
export async function measurePhase(
  plan: BenchPlan,
  phase: Phase,
  all: readonly SubjectState[],
  steps: BenchSteps,
  clusters: Clusters,
): Promise<void> {
  if (phase.kind === 'throughput') {
    await measureCapacities(plan, all, steps, clusters);
    await repeatCapacities(plan, all, steps, clusters);
    if (!phase.continues || !allowFullPace(plan.effort, capacitiesOf(all))) return;
    const latency = { kind: 'latency', ...latencyRunsOf(plan.effort, []), mark: ', at full pace' } as const;
    await measurePhase(plan, latency, all, steps, clusters);
  } else if (phase.kind === 'latency') {
    await measureLoads(plan, all, phase, steps, clusters);
    for (const state of all.filter(({ isLatencyOnly }) => !isLatencyOnly))
      await measureFreshness(plan, state, phase, steps, clusters);
  } else for (const state of all) await measureFault(plan, phase, state, steps, clusters);
}

export function capacitiesOf(all: readonly SubjectState[]): readonly number[] {
  return all.map(({ figures }) => figures.capacity?.perSecond ?? 0);
}

/** Journals only an undisturbed result. */
function measureStep<Result>(
  steps: BenchSteps,
  clusters: Clusters,
  step: Step,
  description: Phrase,
  measurement: Measurement<Result>,
): Promise<Result> {
  return steps.run(step, description, () => undisturbed(measurement, clusters, (text) => steps.warn(text)));
}

async function measureCapacities(
  { config: { seed }, loads: [load], effort }: BenchPlan,
  all: readonly SubjectState[],
  steps: BenchSteps,
  clusters: Clusters,
): Promise<void> {
  for (const state of all) {
    const { name } = state.system.subject;
    try {
      const description = message('bench-measuring-throughput', { name });
      state.figures.capacity = await measureStep(steps, clusters, `capacity ${name}`, description, {
        measure: (watched) =>
          capacityOf(state.system, { ...watched, seed, effort, readShare: load?.readShare ?? 0.5 }),
      });
    } catch (error) {
      if (!(error instanceof Unresponsive)) throw error;
      state.figures.unresponsive = phraseOfError(error);
    }
  }
}

async function repeatCapacities(
  { config: { seed }, loads: [load], effort }: BenchPlan,
  all: readonly SubjectState[],
  steps: BenchSteps,
  clusters: Clusters,
): Promise<void> {
  const searched = all.flatMap((state) => {
    const search = state.figures.capacity;
    return search !== undefined && search.perSecond > 0
      ? [{ state, search, attempts: [] as (Repetition | null)[] }]
      : [];
  });
  const settings = { seed, effort, readShare: load?.readShare ?? 0.5 };
  const prng = createPrng(seed).fork('repetitions');
  for (let round = 0; round < repetitionRounds; round++) {
    for (const { state, search, attempts } of prng.shuffle(searched)) {
      const { name } = state.system.subject;
      const description = message('bench-measuring-throughput', { name });
      attempts.push(
        await measureStep(steps, clusters, `repetition ${name}, round ${round}`, description, {
          measure: (watched) => repetitionOf(state.system, search, { ...watched, ...settings }),
        }),
      );
      state.figures.capacity = withRepetitions(search, attempts);
    }
  }
  for (const { system, figures } of all)
    if (figures.capacity?.failedSteps)
      steps.warn(message('bench-step-served-nothing', { name: system.subject.name }));
}

async function measureLoads(
  { config: { seed }, loads, pairs, effort, modes }: BenchPlan,
  all: readonly SubjectState[],
  { perSecond, lastsMs, mark = '' }: LatencyPhase,
  steps: BenchSteps,
  clusters: Clusters,
): Promise<void> {
  const prng = createPrng(seed).fork('blocks');
  for (let block = 0; block < pairs; block++) {
    for (const [at, load] of loads.entries()) {
      const run = (system: BenchSystem): Measurement<LoadOnce> => ({
        carryOver: afterDisturbed,
        measure: (watched) =>
          loadOnce(system, {
            ...watched,
            ...effort.real.run,
            lastsMs,
            load: { ...load, perSecond },
            // All subjects of a block get the same requests.
            seed: seed + block,
            block,
            ...(steps.isBehindSchedule && { repeatsMax: 0 }),
          }),
      });
      for (const { system, figures, isLatencyOnly } of prng.fork(`${block}/${at}`).shuffle(all)) {
        const { name } = system.subject;
        const description = message('bench-measuring-latency', {
          name,
          perSecond,
          round: block + 1,
          rounds: pairs,
        });
        (figures.runs ??= loads.map(() => []))[at]!.push(
          await measureStep(
            steps,
            clusters,
            `run ${name}, load ${at}, block ${block}${mark}`,
            description,
            run(system),
          ),
        );
        // Directly after the run that it is compared with, because the machine's speed drifts.
        if (!modes.sim || isLatencyOnly || at > 0 || !effort.real.overheadRounds.includes(block)) continue;
        const step = `overhead ${name}, block ${block}${mark}` as const;
        (figures.undelayed ??= []).push(
          await measureStep(
            steps,
            clusters,
            step,
            message('bench-measuring-overhead', { name }),
            run(withoutDelay(system)),
          ),
        );
      }
    }
  }
}

async function measureFreshness(
  { config: { seed }, loads: [load], effort }: BenchPlan,
  state: SubjectState,
  { probeRate, mark = '' }: LatencyPhase,
  steps: BenchSteps,
  clusters: Clusters,
): Promise<void> {
  const { name } = state.system.subject;
  const { rateFactor, ...probes } = effort.real.probes;
  // Probes need reads and writes.
  if (load === undefined || load.isCustom) return;
  // Replicas on one machine's loopback interface would look fresher than on any network.
  if (isOnLoopback(state.system) && state.system.target.runsAt === undefined) return;
  const description = message('bench-measuring-staleness', { name });
  state.figures.freshness = await measureStep(steps, clusters, `freshness ${name}${mark}`, description, {
    measure: (watched) =>
      freshnessOf(state.system, { ...watched, ...probes, seed, perSecond: probeRate * rateFactor }),
  });
}

async function measureFault(
  plan: BenchPlan,
  { kind, perSecond }: FaultPhase,
  { system: { subject }, figures }: SubjectState,
  steps: BenchSteps,
  clusters: Clusters,
): Promise<void> {
  const system = systemOf(plan, subject);
  const { name } = subject;
  const { seed } = plan.config;
  const step = <Result>(description: Phrase, measurement: Measurement<Result>): Promise<Result> =>
    measureStep(steps, clusters, `${kind} ${name}`, description, measurement);
  if (kind === 'failures')
    figures.failures = await step(message('bench-measuring-availability', { name }), {
      measure: (watched) => failuresOf(system, { ...watched, seed, load: { ...plan.loads[0]!, perSecond } }),
    });
  else if (kind === 'lostWrites')
    figures.lostWrites = await step(message('bench-counting-lost-writes', { name }), {
      measure: (watched) => lostWritesOf(system, perSecond, watched),
    });
  else
    figures.verdict = await step(message('bench-checking-guarantee', { name }), {
      ...ofVerdict,
      measure: (watched) => verdictOf(system, watched),
    });
}
