/**
 * Measures subjects on real processes, one cluster at a time: first each one's capacity, then latency at a fixed fraction of the
 * lowest capacity. Latency runs form a randomized block design, so machine noise affects all subjects alike: each block runs every
 * subject once, in a seeded order, and the runs of a block are compared as pairs.
 */
import { createPrng } from '../../../nodes/kernel/prng.ts';
import { capacityOf } from './capacity.ts';
import { failuresOf } from './failures.ts';
import { verdictOf } from './faultyRun.ts';
import { freshnessOf, type Freshness } from './freshness.ts';
import { loadOnce, type LoadOnce } from './loadOnce.ts';
import type { Workspace } from './freshCluster.ts';
import type { System } from '../system.ts';
import { paceOf } from '../plan/pace.ts';
import { realResultsOf } from '../plan/realResults.ts';
import { emptyResults, Unresponsive } from '../unresponsive.ts';
import { predictSystem } from '../staleness/predictSystem.ts';
import type { BenchVerdict, Capacity, FailureResults, Subject } from '../../contract/bench.ts';
import { Interrupted } from '../../contract/exit.ts';
import { overheadOf, withoutDelay } from './overhead.ts';
import { preflight } from './preflight.ts';
import { systemOf, type BenchPlan } from '../plan/plan.ts';
import type { PhaseResults } from '../results.ts';
import type { BenchSteps } from '../steps.ts';

/** A subject's measurements so far. */
interface Parts {
  readonly system: System;
  capacity: Capacity | null;
  /** Then nothing else is measured of it. */
  unresponsive: Unresponsive | null;
  /** For each load of the plan. */
  readonly runs: readonly LoadOnce[][];
  /** A latency run without network delay; only where there is a prediction to add it to. */
  undelayed: LoadOnce | null;
  freshness: Freshness | null;
  failures: readonly FailureResults[] | null;
  /** Of a run with faults. */
  verdict: BenchVerdict | null;
}

/** If it ends early, subjects without a finished load run are omitted. */
export async function measureOnProcesses(
  plan: BenchPlan,
  subjects: readonly Subject[],
  steps: BenchSteps,
  workspace: Workspace,
): Promise<PhaseResults> {
  const all = subjects.map((subject): Parts => {
    const nothing = {
      capacity: null,
      unresponsive: null,
      undelayed: null,
      freshness: null,
      failures: null,
      verdict: null,
    };
    return { system: systemOf(plan, subject), runs: plan.loads.map(() => []), ...nothing };
  });
  let pace = paceOf([]);
  let error: Error | null = null;
  try {
    // Once is enough: such subjects are the same program with different options.
    const untried = all.find(({ system }) => system.target.preflight !== undefined)?.system;
    if (untried !== undefined && steps.stored(`capacity ${untried.subject.name}`) === undefined) {
      steps.start(`${untried.subject.name}: checking that it responds`);
      await preflight(untried, workspace);
    }
    await measureCapacities(plan, all, steps, workspace);
    const responsive = all.filter(({ unresponsive }) => unresponsive === null);
    const [first] = all;
    if (responsive.length === 0 && first?.unresponsive) throw first.unresponsive;
    pace = paceOf(
      responsive.map(({ capacity }) => capacity?.perSecond ?? 0),
      plan.effort.real.rateMax,
    );
    await measureLoads(plan, responsive, pace.perSecond, steps, workspace);
    for (const parts of responsive) await measureRest(plan, parts, pace.perSecond, steps, workspace);
  } catch (thrown) {
    // Ctrl-C reaches every process of the terminal, so errors after it mean nothing.
    if (!(thrown instanceof Interrupted || workspace.signal.aborted)) error = thrown as Error;
  }
  const loaded = all.filter(({ runs: [first] }) => first !== undefined && first.length > 0);
  const silent = all.flatMap(({ system, unresponsive }) =>
    unresponsive && loaded.length > 0 ? [[system.subject.name, emptyResults(unresponsive)] as const] : [],
  );
  const measured = new Map([
    ...silent,
    ...loaded.map(({ system, runs, freshness, undelayed, ...parts }) => {
      const loads = plan.loads.map((load, at) => ({
        load: { ...load, ...pace },
        runs: runs[at] ?? [],
      }));
      const probed = freshness?.probed ?? null;
      const prediction = freshness && predictSystem(system, freshness.surroundings);
      const results = realResultsOf({ ...parts, loads, probed, prediction });
      return [
        system.subject.name,
        { ...results, ...(undelayed && { overhead: overheadOf(undelayed) }) },
      ] as const;
    }),
  ]);
  return { measured, error };
}

async function measureCapacities(
  { config: { seed }, loads: [load], effort }: BenchPlan,
  all: readonly Parts[],
  steps: BenchSteps,
  workspace: Workspace,
): Promise<void> {
  for (const parts of all) {
    const { name } = parts.system.subject;
    try {
      parts.capacity = await steps.run(`capacity ${name}`, `${name}: measuring maximum throughput`, () =>
        capacityOf(parts.system, { ...workspace, seed, effort, readShare: load?.readShare ?? 0.5 }),
      );
    } catch (error) {
      if (!(error instanceof Unresponsive)) throw error;
      parts.unresponsive = error;
    }
  }
}

async function measureLoads(
  { config: { seed }, loads, pairs, effort }: BenchPlan,
  all: readonly Parts[],
  perSecond: number,
  steps: BenchSteps,
  workspace: Workspace,
): Promise<void> {
  const prng = createPrng(seed).fork('blocks');
  for (let block = 0; block < pairs; block++) {
    for (const [at, load] of loads.entries()) {
      for (const { system, runs } of prng.fork(`${block}/${at}`).shuffle(all)) {
        const { name } = system.subject;
        const doing = `${name}: measuring latency at ${perSecond} ops/s, round ${block + 1} of ${pairs}`;
        const run = await steps.run(`run ${name}, load ${at}, block ${block}`, doing, () =>
          loadOnce(system, {
            ...workspace,
            ...effort.real.run,
            load: { ...load, perSecond },
            // All subjects of a block get the same requests.
            seed: seed + block,
            block,
            ...(steps.areLate && { repeatsMax: 0 }),
          }),
        );
        runs[at]?.push(run);
      }
    }
  }
}

/** These measurements are insensitive to machine noise, so they need no interleaving. */
async function measureRest(
  { config: { seed }, loads: [load], effort, modes }: BenchPlan,
  parts: Parts,
  perSecond: number,
  steps: BenchSteps,
  workspace: Workspace,
): Promise<void> {
  const { system } = parts;
  const { name } = system.subject;
  if (load === undefined) return;
  if (modes.sim)
    parts.undelayed = await steps.run(`overhead ${name}`, `${name}: measuring overhead`, () =>
      loadOnce(withoutDelay(system), {
        ...{ ...workspace, ...effort.real.run, seed, block: 0, load: { ...load, perSecond } },
        ...(steps.areLate && { repeatsMax: 0 }),
      }),
    );
  // Probes need reads and writes.
  if (!load.isCustom)
    parts.freshness = await steps.run(`freshness ${name}`, `${name}: measuring staleness`, () =>
      freshnessOf(system, { ...workspace, seed, perSecond: perSecond * effort.real.probeFactor }),
    );
  parts.failures = await steps.run(`failures ${name}`, `${name}: measuring availability`, () =>
    failuresOf(system, { ...workspace, seed, load: { ...load, perSecond } }),
  );
  parts.verdict = await steps.run(`verdict ${name}`, `${name}: checking its guarantee under faults`, () =>
    verdictOf(system, workspace),
  );
}
