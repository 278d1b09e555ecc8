/**
 * Measures subjects on real processes, one at a time: first each one's capacity, then latency at a fixed fraction of the
 * lowest capacity. Latency runs form a randomized block design, so machine noise affects all subjects alike: each block runs every
 * subject once, in a seeded order, and the runs of a block are compared as pairs. The repetitions of throughput take turns in
 * the same way. Subjects that only complete a grid take part in the latency runs alone.
 */
import { createPrng } from '../../base/prng.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { capacityOf, repetitionOf } from './capacity.ts';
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
import { WarmClusters, withSizesInRequests, type Clusters } from './warmClusters.ts';
import { ofVerdict, undisturbed, type Measurement } from './undisturbed.ts';
import type { Step } from '../plan/duration.ts';
import { preflight } from './preflight.ts';
import { systemOf, type BenchPlan } from '../plan/plan.ts';
import type { PhaseResults } from '../results.ts';
import type { BenchSteps } from '../steps.ts';
import { gridLatencyRate, gridRunMs, realLatencyRate } from '../plan/effort.ts';
import { isFaster, repetitionRounds, withRepetitions, type Repetition } from '../statistics/throughput.ts';
import { timingOf } from '../timing.ts';

/** A subject's measurements so far. */
interface SubjectState {
  readonly system: BenchSystem;
  readonly isLatencyOnly: boolean;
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
  { shortlist, grid }: Readonly<Record<'shortlist' | 'grid', readonly BenchSubject[]>>,
  steps: BenchSteps,
  workspace: Workspace,
): Promise<PhaseResults> {
  const hasGrid = grid.length > 0;
  const isIn = (list: readonly BenchSubject[], { name }: BenchSubject): boolean =>
    list.some((other) => other.name === name);
  const subjects = plan.subjects.filter((subject) => isIn(shortlist, subject) || isIn(grid, subject));
  const all = subjects.map((subject): SubjectState => {
    const unmeasured = {
      isLatencyOnly: !isIn(shortlist, subject),
      capacity: null,
      unresponsive: null,
      freshness: null,
      failures: null,
      verdict: null,
    };
    const system = withSizesInRequests(systemOf(plan, subject));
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
    const shortlisted = (): SubjectState[] => responsive().filter(({ isLatencyOnly }) => !isLatencyOnly);
    try {
      await measureCapacities(plan, shortlisted(), steps, clusters);
      const unresponsive = all.find((state) => state.unresponsive)?.unresponsive;
      if (shortlisted().length === 0 && unresponsive) throw unresponsive;
      await repeatCapacities(plan, shortlisted(), steps, clusters);
      const capacities = shortlisted().map(({ capacity }) => capacity?.perSecond ?? 0);
      pace = paceOf(capacities, plan.effort.real.rateMax);
      const rateMax = hasGrid ? gridLatencyRate(plan.effort) : realLatencyRate(plan.effort);
      latencyPace = paceOf(capacities, rateMax);
      const { perSecond } = latencyPace;
      const lastsMs = hasGrid ? gridRunMs(plan.effort, perSecond) : plan.effort.real.run.lastsMs;
      await measureLoads(plan, responsive(), { perSecond, lastsMs }, steps, clusters);
      for (const state of shortlisted()) await measureFreshness(plan, state, pace.perSecond, steps, clusters);
    } finally {
      await clusters.warm?.close();
    }
    await measureFaults(plan, shortlisted(), pace.perSecond, steps, workspace);
  } catch (thrown) {
    // Ctrl-C reaches every process in the terminal, so errors after it are spurious.
    if (!(thrown instanceof Interrupted || workspace.signal.aborted)) error = thrown as Error;
  }
  return { measured: resultsOf(plan, all, latencyPace), error };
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
    const capacity = state.capacity && ranked(state.capacity, loaded);
    const results = realResultsOf({ ...state, capacity, loads, probed, prediction });
    const overhead = undelayed.runs.length > 0 && { overhead: overheadOf(undelayed.runs) };
    return [system.subject.name, { ...results, ...overhead, timing: timingOf(system) }] as const;
  });
  return new Map([...unresponsiveResults, ...measured]);
}

function ranked(capacity: Capacity, all: readonly SubjectState[]): Capacity {
  const slower = all.filter((other) => other.capacity !== null && isFaster(capacity, other.capacity));
  return { ...capacity, fasterThan: slower.map(({ system }) => system.subject.name) };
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

async function repeatCapacities(
  { config: { seed }, loads: [load], effort }: BenchPlan,
  all: readonly SubjectState[],
  steps: BenchSteps,
  clusters: Clusters,
): Promise<void> {
  const searched = all.flatMap((state) => {
    const search = state.capacity;
    return search !== null && search.perSecond > 0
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
      state.capacity = withRepetitions(search, attempts);
    }
  }
  for (const { system, capacity } of all)
    if (capacity?.failedSteps)
      steps.warn(message('bench-step-served-nothing', { name: system.subject.name }));
}

async function measureLoads(
  { config: { seed }, loads, pairs, effort, modes }: BenchPlan,
  all: readonly SubjectState[],
  { perSecond, lastsMs }: { readonly perSecond: number; readonly lastsMs: number },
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
      for (const { system, runs, undelayed, isLatencyOnly } of prng.fork(`${block}/${at}`).shuffle(all)) {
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
        if (!modes.sim || isLatencyOnly || at > 0 || !effort.real.overheadRounds.includes(block)) continue;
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

/** The most nodes that run at once under faults, unless two clusters have more. */
const nodesAtOnce = 9;

/** These measurements are insensitive to machine noise, so they need no interleaving, and can overlap. */
async function measureFaults(
  plan: BenchPlan,
  all: readonly SubjectState[],
  perSecond: number,
  steps: BenchSteps,
  workspace: Workspace,
): Promise<void> {
  const { seed } = plan.config;
  const [load] = plan.loads;
  if (load === undefined) return;
  const measurements = all.map((state) => {
    const system = systemOf(plan, state.system.subject);
    const { name } = system.subject;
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
    return { availability, guarantee };
  });
  // The longer ones go first, so that none is left to run alone at the end.
  const pending = [
    ...measurements.map(({ availability }) => availability),
    ...measurements.map(({ guarantee }) => guarantee),
  ];
  const nodes = Math.max(...all.map(({ system }) => system.description.roster.all.length));
  const overlaps = all.every(({ system }) => sharesMachine(plan, system));
  const lanes = overlaps ? Math.max(2, Math.floor(nodesAtOnce / nodes)) : 1;
  const errors: unknown[] = [];
  const work = async (): Promise<void> => {
    while (errors.length === 0 && pending.length > 0)
      await pending
        .shift()?.()
        .catch((error: unknown) => errors.push(error));
  };
  // All must have stopped their clusters before an error is passed on.
  await Promise.all(Array.from({ length: lanes }, work));
  if (errors.length > 0) throw errors[0];
}

/** Only reference nodes can have several clusters at once: other systems may use fixed ports. */
function sharesMachine({ effort }: BenchPlan, { target }: BenchSystem): boolean {
  return effort.real.allowsSeveralClusters && target.isSimulatable === true;
}
