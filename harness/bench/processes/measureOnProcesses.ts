/**
 * Measures subjects on real processes, one at a time: first each one's capacity, then latency at a fixed fraction of the
 * lowest capacity. Latency runs form a randomized block design, so machine noise affects all subjects alike: each block runs every
 * subject once, in a seeded order, and the runs of a block are compared as pairs.
 */
import { createPrng } from '../../base/prng.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { capacityOf } from './capacity.ts';
import { failuresOf } from './failures.ts';
import { verdictOf } from './faultyRun.ts';
import { freshnessOf, type Freshness } from './freshness.ts';
import { afterDisturbed, loadOnce, type LoadOnce } from './loadOnce.ts';
import type { Workspace } from './freshCluster.ts';
import type { BenchSystem } from '../system.ts';
import { paceOf } from '../plan/pace.ts';
import { realResultsOf } from '../plan/realResults.ts';
import { emptyResults, Unresponsive } from '../unresponsive.ts';
import { predictSystem } from '../staleness/predictSystem.ts';
import type { BenchVerdict, Capacity, FailureResults, BenchSubject } from '../../contract/bench.ts';
import { Interrupted } from '../../contract/exit.ts';
import { overheadOf, withoutDelay } from './overhead.ts';
import { WarmClusters, type Clusters } from './warmClusters.ts';
import { ofVerdict, undisturbed, type Measurement } from './undisturbed.ts';
import type { Step } from '../plan/duration.ts';
import { preflight } from './preflight.ts';
import { systemOf, type BenchPlan } from '../plan/plan.ts';
import type { PhaseResults } from '../results.ts';
import type { BenchSteps } from '../steps.ts';
import { realLatencyRate } from '../plan/effort.ts';
import { timingOf } from '../timing.ts';

/** A subject's measurements so far. */
interface SubjectState {
  readonly system: BenchSystem;
  capacity: Capacity | null;
  /** If set, the subject's remaining measurements are skipped. */
  unresponsive: Unresponsive | null;
  /** For each load of the plan. */
  readonly runs: readonly LoadOnce[][];
  /** Latency runs without network delay, made only if there is a prediction to add them to. */
  readonly undelayed: { readonly system: BenchSystem; readonly runs: LoadOnce[] };
  freshness: Freshness | null;
  failures: readonly FailureResults[] | null;
  /** From a run with faults. */
  verdict: BenchVerdict | null;
}

/** If it ends early, subjects without a finished load run are omitted. */
export async function measureOnProcesses(
  plan: BenchPlan,
  subjects: readonly BenchSubject[],
  steps: BenchSteps,
  workspace: Workspace,
): Promise<PhaseResults> {
  const all = subjects.map((subject): SubjectState => {
    const unmeasured = {
      capacity: null,
      unresponsive: null,
      freshness: null,
      failures: null,
      verdict: null,
    };
    const system = systemOf(plan, subject);
    const undelayed = { system: withoutDelay(system), runs: [] };
    return { system, runs: plan.loads.map(() => []), undelayed, ...unmeasured };
  });
  let pace = paceOf([]);
  let latencyPace = pace;
  let error: Error | null = null;
  try {
    // Once is enough: such subjects are the same program with different options.
    const needsPreflight = all.find(({ system }) => system.target.preflight !== undefined)?.system;
    if (
      needsPreflight !== undefined &&
      steps.stored(`capacity ${needsPreflight.subject.name}`) === undefined
    ) {
      steps.start(message('bench-preflight', { name: needsPreflight.subject.name }));
      const measure = (): Promise<void> => preflight(needsPreflight, workspace);
      await undisturbed({ measure }, workspace, (text) => steps.warn(text));
    }
    const reusesClusters = all.every(({ system }) => sharesMachine(plan, system));
    const clusters = { ...workspace, warm: reusesClusters ? new WarmClusters(workspace) : undefined };
    const responsive = (): SubjectState[] => all.filter(({ unresponsive }) => unresponsive === null);
    try {
      await measureCapacities(plan, all, steps, clusters);
      if (responsive().length === 0 && all[0]?.unresponsive) throw all[0].unresponsive;
      const capacities = responsive().map(({ capacity }) => capacity?.perSecond ?? 0);
      pace = paceOf(capacities, plan.effort.real.rateMax);
      // The remaining runs need the rate of those in the journal.
      const keepsRate = !plan.isPlanned && all.some(isFromEarlierRelease);
      latencyPace = keepsRate ? pace : paceOf(capacities, realLatencyRate(plan.effort));
      await measureLoads(plan, responsive(), latencyPace.perSecond, steps, clusters);
      for (const state of responsive()) await measureFreshness(plan, state, pace.perSecond, steps, clusters);
    } finally {
      await clusters.warm?.close();
    }
    for (const state of responsive()) await measureFaults(plan, state, pace.perSecond, steps, workspace);
  } catch (thrown) {
    // Ctrl-C reaches every process in the terminal, so errors after it are spurious.
    if (!(thrown instanceof Interrupted || workspace.signal.aborted)) error = thrown as Error;
  }
  return { measured: resultsOf(plan, all, latencyPace), error };
}

/** Resumed from a journal of the time when timeouts and rates followed only a network with placements. */
function isFromEarlierRelease({ capacity }: Pick<SubjectState, 'capacity'>): boolean {
  return capacity !== null && capacity.isSaturated === undefined;
}

function resultsOf(
  plan: BenchPlan,
  all: readonly SubjectState[],
  pace: ReturnType<typeof paceOf>,
): PhaseResults['measured'] {
  const loaded = all.filter(({ runs: [first] }) => first !== undefined && first.length > 0);
  const unresponsiveResults = all.flatMap(({ system, unresponsive }) =>
    unresponsive && loaded.length > 0 ? [[system.subject.name, emptyResults(unresponsive)] as const] : [],
  );
  const measured = loaded.map(({ system, runs, freshness, undelayed, ...state }) => {
    const loads = plan.loads.map((load, at) => ({ load: { ...load, ...pace }, runs: runs[at] ?? [] }));
    const probed = freshness?.probed ?? null;
    const prediction = freshness && predictSystem(system, freshness.surroundings);
    const results = realResultsOf({ ...state, loads, probed, prediction });
    const overhead = undelayed.runs.length > 0 && { overhead: overheadOf(undelayed.runs) };
    const timing = !isFromEarlierRelease(state) && { timing: timingOf(system) };
    return [system.subject.name, { ...results, ...overhead, ...timing }] as const;
  });
  return new Map([...unresponsiveResults, ...measured]);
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
      state.capacity = await measureStep(steps, clusters, `capacity ${name}`, description, {
        measure: (watched) =>
          capacityOf(state.system, { ...watched, seed, effort, readShare: load?.readShare ?? 0.5 }),
      });
    } catch (error) {
      if (!(error instanceof Unresponsive)) throw error;
      state.unresponsive = error;
    }
  }
}

async function measureLoads(
  { config: { seed }, loads, pairs, effort, modes }: BenchPlan,
  all: readonly SubjectState[],
  perSecond: number,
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
            load: { ...load, perSecond },
            // All subjects of a block get the same requests.
            seed: seed + block,
            block,
            ...(steps.isBehindSchedule && { repeatsMax: 0 }),
          }),
      });
      for (const { system, runs, undelayed } of prng.fork(`${block}/${at}`).shuffle(all)) {
        const { name } = system.subject;
        const description = message('bench-measuring-latency', {
          name,
          perSecond,
          round: block + 1,
          rounds: pairs,
        });
        runs[at]?.push(
          await measureStep(
            steps,
            clusters,
            `run ${name}, load ${at}, block ${block}`,
            description,
            run(system),
          ),
        );
        // Directly after the run that it is compared with, because the machine's speed drifts.
        if (!modes.sim || at > 0 || !effort.real.overheadRounds.includes(block)) continue;
        const step = `overhead ${name}, block ${block}` as const;
        undelayed.runs.push(
          await measureStep(
            steps,
            clusters,
            step,
            message('bench-measuring-overhead', { name }),
            run(undelayed.system),
          ),
        );
      }
    }
  }
}

async function measureFreshness(
  { config: { seed }, loads: [load], effort }: BenchPlan,
  state: SubjectState,
  perSecond: number,
  steps: BenchSteps,
  clusters: Clusters,
): Promise<void> {
  const { name } = state.system.subject;
  const { rateFactor, ...probes } = effort.real.probes;
  // Probes need reads and writes.
  if (load === undefined || load.isCustom) return;
  const description = message('bench-measuring-staleness', { name });
  state.freshness = await measureStep(steps, clusters, `freshness ${name}`, description, {
    measure: (watched) =>
      freshnessOf(state.system, { ...watched, ...probes, seed, perSecond: perSecond * rateFactor }),
  });
}

/** These measurements are insensitive to machine noise, so they need no interleaving. */
async function measureFaults(
  plan: BenchPlan,
  state: SubjectState,
  perSecond: number,
  steps: BenchSteps,
  workspace: Workspace,
): Promise<void> {
  const { system } = state;
  const { name } = system.subject;
  const { seed } = plan.config;
  const [load] = plan.loads;
  if (load === undefined) return;
  const availability = async (): Promise<void> => {
    const description = message('bench-measuring-availability', { name });
    state.failures = await measureStep(steps, workspace, `failures ${name}`, description, {
      measure: (watched) => failuresOf(system, { ...watched, seed, load: { ...load, perSecond } }),
    });
  };
  const guarantee = async (): Promise<void> => {
    const description = message('bench-checking-guarantee', { name });
    state.verdict = await measureStep(steps, workspace, `verdict ${name}`, description, {
      ...ofVerdict,
      measure: (watched) => verdictOf(system, watched),
    });
  };
  if (!sharesMachine(plan, system)) return availability().then(guarantee);
  // Both must have stopped their clusters before an error is passed on.
  for (const result of await Promise.allSettled([guarantee(), availability()]))
    if (result.status === 'rejected') throw result.reason;
}

/** Only reference nodes can have several clusters at once: other systems may use fixed ports. */
function sharesMachine({ effort }: BenchPlan, { target }: BenchSystem): boolean {
  return effort.real.allowsSeveralClusters && target.isSimulatable === true;
}
