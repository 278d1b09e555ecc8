/**
 * Measures subjects on real processes: first each one's capacity, then latency at a fixed fraction of the lowest capacity, and then
 * what faults do to it.
 */
import type { BenchSubject, Capacity, Measured } from '../../contract/bench.ts';
import { Interrupted } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { allowFullPace, latencyRunsOf, paceOf } from '../plan/pace.ts';
import type { BenchPlan } from '../plan/plan.ts';
import { realResultsOf } from '../plan/realResults.ts';
import type { PhaseResults } from '../results.ts';
import { predictSystem } from '../staleness/predictSystem.ts';
import { isFaster } from '../statistics/throughput.ts';
import type { BenchSteps } from '../steps.ts';
import { timingOf } from '../timing.ts';
import { emptyResults, Unresponsive } from '../unresponsive.ts';
import type { Workspace } from './freshCluster.ts';
import { measureInNamespaces } from './inNamespaces.ts';
import { overheadOf } from './overhead.ts';
import {
  capacitiesOf,
  measurePhase,
  stateOf,
  type FaultPhase,
  type Figures,
  type Phase,
  type SubjectState,
} from './phases.ts';
import { preflight } from './preflight.ts';
import { undisturbed } from './undisturbed.ts';
import { clusterKey, WarmClusters, type Clusters } from './warmClusters.ts';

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
  const all = plan.subjects
    .filter((subject) => isIn(shortlist, subject) || isIn(grid, subject))
    .map((subject) => stateOf(plan, subject, !isIn(shortlist, subject)));
  const responsive = (): SubjectState[] => all.filter(({ figures }) => figures.unresponsive === undefined);
  const shortlisted = (): SubjectState[] => responsive().filter(({ isLatencyOnly }) => !isLatencyOnly);
  const { effort } = plan;
  let latency = latencyRunsOf(effort, [], hasGrid);
  let error: Error | null = null;
  try {
    await preflightOnce(all, steps, workspace);
    const warm = keepsClusters(plan, all) ? new WarmClusters(workspace) : undefined;
    const clusters = { ...workspace, warm };
    try {
      const continues = plan.usesNamespaces && warm !== undefined && !hasGrid;
      await runPhase(plan, { kind: 'throughput', continues }, shortlisted(), steps, clusters);
      const [why] = all.flatMap(({ figures }) => figures.unresponsive ?? []);
      if (shortlisted().length === 0 && why !== undefined) throw new Unresponsive(why);
      const capacities = capacitiesOf(shortlisted());
      latency = latencyRunsOf(effort, capacities, hasGrid);
      if (!continues || !allowFullPace(effort, capacities)) {
        for (const { figures } of all) forgetLatencies(figures);
        await runPhase(plan, { kind: 'latency', ...latency }, responsive(), steps, clusters);
      }
    } finally {
      await warm?.close();
    }
    const faultRate = Math.min(latency.probeRate, plan.usesNamespaces ? databaseFaultRateMax : Infinity);
    await measureFaults(plan, shortlisted(), faultRate, steps, workspace);
  } catch (thrown) {
    // Ctrl-C reaches every process in the terminal, so errors after it are spurious.
    if (!(thrown instanceof Interrupted || workspace.signal.aborted)) error = thrown as Error;
  }
  const searched = shortlisted().filter(({ figures }) => figures.capacity !== undefined);
  const { perSecond } = latency;
  const pace = { ...paceOf(capacitiesOf(searched), perSecond), perSecond };
  return { measured: resultsOf(plan, all, pace), error };
}

/** They were measured at a pace that another subject cannot keep. */
function forgetLatencies(figures: Figures): void {
  delete figures.runs;
  delete figures.undelayed;
  delete figures.freshness;
}

/** Once is enough: such subjects are the same program with different options. */
async function preflightOnce(
  all: readonly SubjectState[],
  steps: BenchSteps,
  workspace: Workspace,
): Promise<void> {
  const system = all.find((state) => state.system.target.preflight !== undefined)?.system;
  if (system === undefined || steps.stored(`capacity ${system.subject.name}`) !== undefined) return;
  steps.start(message('bench-preflight', { name: system.subject.name }));
  await undisturbed({ measure: () => preflight(system, workspace) }, workspace, (text) => steps.warn(text));
}

async function runPhase(
  plan: BenchPlan,
  phase: Phase,
  states: readonly SubjectState[],
  steps: BenchSteps,
  clusters: Clusters,
): Promise<void> {
  if (!plan.usesNamespaces) return measurePhase(plan, phase, states, steps, clusters);
  const isKept = clusters.warm !== undefined;
  // Databases are too large, and too busy when idle, to be kept side by side.
  for (const group of isKept ? states.map((state) => [state]) : [states])
    await measureInNamespaces(plan, phase, group, steps, { ...clusters, keepsClusters: isKept });
}

function resultsOf(
  plan: BenchPlan,
  all: readonly SubjectState[],
  pace: ReturnType<typeof paceOf>,
): PhaseResults['measured'] {
  const loaded = all.filter(({ figures }) => (figures.runs?.[0]?.length ?? 0) > 0);
  const unresponsive = all.flatMap(({ system, figures: { unresponsive: why } }) =>
    why && loaded.length > 0 ? [[system.subject.name, emptyResults(new Unresponsive(why))] as const] : [],
  );
  const keys = [...new Set(loaded.map(({ system }) => clusterKey(system)))];
  const keptClusterOf = ({ system }: SubjectState): number | undefined =>
    keepsClusters(plan, all) ? keys.indexOf(clusterKey(system)) : undefined;
  const measured = loaded.map((state): [string, Measured] => {
    const { system, isLatencyOnly } = state;
    const { runs = [], freshness, undelayed, capacity, failures, lostWrites, verdict } = state.figures;
    const keptCluster = keptClusterOf(state);
    const rivals = loaded.filter((other) => keptClusterOf(other) === keptCluster);
    const results = realResultsOf({
      loads: plan.loads.map((load, at) => ({ load: { ...load, ...pace }, runs: runs[at] ?? [] })),
      capacity: capacity ? ranked(capacity, rivals) : null,
      probed: freshness?.probed ?? null,
      prediction: freshness ? predictSystem(system, freshness.surroundings) : null,
      failures: failures ?? null,
      verdict: verdict ?? null,
      isLatencyOnly,
    });
    const further = {
      ...(lostWrites && { lostWrites }),
      ...(keptCluster !== undefined && { keptCluster }),
      ...(undelayed?.length && { overhead: overheadOf(undelayed) }),
    };
    return [system.subject.name, { ...results, ...further, timing: timingOf(system) }];
  });
  return new Map([...unresponsive, ...measured]);
}

function ranked(capacity: Capacity, rivals: readonly SubjectState[]): Capacity {
  const slower = rivals.filter(({ figures }) => figures.capacity && isFaster(capacity, figures.capacity));
  return { ...capacity, fasterThan: slower.map(({ system }) => system.subject.name) };
}

/** The most nodes that run at once under faults, unless two clusters have more. A database spends most of that time waiting. */
const nodesAtOnce = { reference: 9, inNamespaces: 15 };
/** A request that hangs costs a database a new connection, and often a process. Several clusters must bear that at once. */
const databaseFaultRateMax = 25;
/** The longer ones go first, so that none is left to run alone at the end. */
const faultPhases: readonly FaultPhase['kind'][] = ['failures', 'lostWrites', 'verdict'];

/** These measurements are insensitive to machine noise, so they need no interleaving, and can overlap. */
async function measureFaults(
  plan: BenchPlan,
  all: readonly SubjectState[],
  perSecond: number,
  steps: BenchSteps,
  workspace: Workspace,
): Promise<void> {
  const pending = faultPhases.flatMap((kind) =>
    all.map((state) => () => runPhase(plan, { kind, perSecond }, [state], steps, workspace)),
  );
  const nodes = Math.max(...all.map(({ system }) => system.description.roster.all.length));
  const nodesMax = plan.usesNamespaces ? nodesAtOnce.inNamespaces : nodesAtOnce.reference;
  const lanes = keepsClusters(plan, all) ? Math.max(2, Math.floor(nodesMax / nodes)) : 1;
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

/** Whether clusters stay up between runs, and those with faults overlap. Outside namespaces, other systems may use fixed ports. */
function keepsClusters({ effort, usesNamespaces }: BenchPlan, all: readonly SubjectState[]): boolean {
  const areReferences = all.every(({ system }) => system.target.isSimulatable === true);
  return effort.real.allowsSeveralClusters && (usesNamespaces || areReferences);
}
