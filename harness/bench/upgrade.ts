/** Brings the journal and the bench.json of an earlier release into today's form. */
import type { BenchResults, Capacity, FailureResults, Measured, SteadyState } from '../contract/bench.ts';
import { defaultFailureProbability } from '../decision/availability.ts';
import { fittedLegsOf, networkNamed, regionsOf } from '../latency/networks.ts';
import { inTurnPlacement, type BenchConfig } from './config.ts';
import { defaultNetwork, defaultSweeps } from './plan/setup.ts';

export interface JournalHeader {
  /** In version 1, the same flags selected one quorum grid and the long form. Until version 3, nodes were placed in turn. */
  readonly version: 1 | 2 | 3;
  readonly question: BenchConfig;
}

export interface JournalEntry {
  readonly step: string;
  readonly result: unknown;
}

/** The flags that now select what the journal began, and its results by step. Those of another method are left to be measured again. */
export function upgradeJournal(
  { version, question }: JournalHeader,
  entries: readonly JournalEntry[],
): { readonly config: BenchConfig; readonly results: Map<string, unknown> } {
  const placed = version < 3 ? placedInTurn(question) : question;
  const config = version === 1 ? inLongForm(placed) : placed;
  const results = new Map<string, unknown>();
  // Every run on real processes takes its rate from the capacities before it. Before 1.2.0, those were not repeated.
  let hasCurrentRate = true;
  for (const { step, result } of entries) {
    if (step.startsWith('capacity ')) hasCurrentRate = (result as Capacity).repetitions !== undefined;
    const isCurrent = step.startsWith('sim ') ? followsNetwork(result as Measured, config) : hasCurrentRate;
    if (isCurrent) results.set(step, result);
  }
  return { config, results };
}

/** In 0.1.0, timeouts, rates and the times of clients and coordinators were the same on every network. */
function followsNetwork({ loads, timing, hasFittedEnds }: Measured, { latency }: BenchConfig): boolean {
  if (loads.length === 0) return true;
  const needsFittedEnds = fittedLegsOf(networkNamed(latency ?? defaultNetwork)) !== undefined;
  return timing !== undefined && (hasFittedEnds === true || !needsFittedEnds);
}

/** A placement that the user chose is kept. */
function placedInTurn(config: BenchConfig): BenchConfig {
  const { latency, placement, leader } = config;
  const hasRegions = latency !== undefined && regionsOf(networkNamed(latency)).length > 0;
  return hasRegions && !placement && !leader ? { ...config, placement: [inTurnPlacement] } : config;
}

/** An explicit sweep measures only ABD, and in the long form. A database has no grid, so it needs the flag. */
function inLongForm(config: BenchConfig): BenchConfig {
  if (config.system !== undefined) return { ...config, full: true };
  return { ...config, sweep: [...config.sweep, ...defaultSweeps(config)] };
}

export interface Baseline extends BenchResults {
  /** Adds the flags that make a benchmark measure at the same rate and placement as this one did. */
  readonly comparable: (config: BenchConfig) => BenchConfig;
}

type StoredResults = Omit<BenchResults, 'effort' | 'failureProbability'> & Partial<BenchResults>;
type StoredFailure = Omit<FailureResults, 'steady'> & Partial<FailureResults>;

/** Figures that 0.1.0 lacks and that no comparison reads, such as `p95`, stay absent. */
export function upgradeBaseline(stored: StoredResults): Baseline {
  const { effort, search, failureProbability = defaultFailureProbability } = stored;
  const subjects = stored.subjects.map(({ sim, real, ...rest }) => ({
    ...rest,
    ...(sim && { sim: withSteadyStates(sim) }),
    ...(real && { real: withSteadyStates(real) }),
  }));
  const comparable = (config: BenchConfig): BenchConfig => {
    const placed = search === undefined ? placedInTurn(config) : config;
    return effort === undefined ? inLongForm(placed) : placed;
  };
  return { ...stored, effort: effort ?? 'long', failureProbability, subjects, comparable };
}

function withSteadyStates(measured: Measured): Measured {
  const failures = measured.failures.map((one: StoredFailure) => ({
    steady: steadyStateInTotals(one),
    ...one,
  }));
  return { ...measured, failures };
}

/** All that 0.1.0 measured. Totals include the interruption, and the recovery time overlooks a rare kind that never succeeded. */
export function steadyStateInTotals({ available, recoveredMs }: StoredFailure): SteadyState {
  const shareMin = recoveredMs === null ? 0.5 : 0.05;
  const stopped = (['read', 'write'] as const)
    .filter((kind) => available[kind] !== null && available[kind] < shareMin)
    .map((kind) => `${kind}s` as const);
  return { read: available.read, write: available.write, stopped, afterMs: recoveredMs ?? 0, watchedMs: 0 };
}
