/**
 * Looks for a failure that its scenario no longer shows. A shrunk scenario is fitted to the timing of the old code, so almost
 * any edit can make it pass.
 */
import { isRepeatable } from '../findings.ts';
import type { ReplayStage } from '../result.ts';
import type { RecordedRun } from '../serve.ts';
import { includesFailure, type StoredFailure } from '../stored/failures.ts';
import type { Scenario } from '../trials/scenario.ts';
import type { Trial } from '../trials/trial.ts';
import { RunawayProgram, type Workers } from '../workers.ts';
import { otherTimings } from './timings.ts';

export interface ReplayedRun {
  readonly trial: Trial;
  readonly failures: readonly StoredFailure[];
  /** Absent for the original seed, and for a program that had to be stopped. */
  readonly recorded?: RecordedRun;
}

export interface Stage {
  readonly what: ReplayStage['what'];
  readonly trials: readonly Trial[];
  /** The run that showed the expected failure, which is the last. */
  readonly found?: ReplayedRun;
  /** The first run that failed in another way. */
  readonly other?: ReplayedRun | undefined;
}

export interface Search {
  readonly workers: Pick<Workers, 'options' | 'record' | 'runSeed'>;
  /** Undefined if the scenario does not say how it failed. Any failure then ends the search. */
  readonly expected: StoredFailure | undefined;
}

/** How many other timings each stage gets. A directed test may be a long sweep, and hardly depends on luck. */
const counts = { scenario: 21, seed: 4, test: 5 };
/** For Python servers and executables, which are costly to simulate. */
const slowCounts = { scenario: 14, seed: 2, test: 3 };

/** Ends early if the workers are stopped. The original seed is tried only if the options name its profile. */
export async function retry(scenario: Scenario, search: Search): Promise<readonly Stage[]> {
  const { workers } = search;
  const { seed } = scenario;
  const { isSlow, profile, concurrency: given } = workers.options;
  const concurrency = typeof given === 'string' ? Number.parseInt(given, 10) * scenario.nodes : given;
  const count = isSlow ? slowCounts : counts;
  if (scenario.script.kind === 'test') {
    // A test's seeds differ only in their timing.
    const others = Array.from({ length: count.test }, (_, at) => ({
      ...scenario,
      timing: scenario.timing + at + 1,
    }));
    return [await runUntilFound('timings', others, search)];
  }
  const timings = await runUntilFound('timings', otherTimings(scenario, count.scenario, concurrency), search);
  if (profile === undefined) return [timings];
  const original = await runOriginalSeed(seed, search);
  const stages = [timings, original];
  if (stages.some(({ found }) => found !== undefined) || !original.trials.every(isWorthRetiming))
    return stages;
  const whole = await workers.record({ kind: 'record', seed });
  if (whole === undefined) return stages;
  const retimed = otherTimings(whole.scenario, count.seed, concurrency);
  return [...stages, await runUntilFound('seed-timings', retimed, search)];
}

function isWorthRetiming(trial: Trial): boolean {
  return trial.unknown === null && isRepeatable(trial);
}

async function runOriginalSeed(seed: number, { workers, expected }: Search): Promise<Stage> {
  const trials = await workers.runSeed(seed);
  const [trial] = trials;
  if (trial === undefined || trial.kind === null) return { what: 'seed', trials };
  let failures: readonly StoredFailure[] = [{ kind: trial.kind }, ...(trial.others ?? [])];
  // Only a recorded run has signatures.
  if (expected !== undefined && includesFailure(failures, expected) && isRepeatable(trial))
    failures = (await workers.record({ kind: 'record', seed }))?.storedFailures ?? [];
  return {
    what: 'seed',
    trials,
    [includesFailure(failures, expected) ? 'found' : 'other']: { trial, failures },
  };
}

export async function runUntilFound(
  what: Stage['what'],
  scenarios: readonly Scenario[],
  { workers, expected }: Search,
): Promise<Stage> {
  const trials: Trial[] = [];
  let other: ReplayedRun | undefined;
  for (const scenario of scenarios) {
    const run = await play(scenario, workers);
    if (run === undefined) break;
    const { trial, recorded } = run;
    trials.push(trial);
    if (trial.kind !== null) {
      if (includesFailure(run.failures, expected)) return { what, trials, found: run, other };
      other ??= run;
    }
    // The program is in a loop, which makes every run slow.
    if (trial.isAbandoned || recorded === undefined) break;
  }
  return { what, trials, other };
}

/** Undefined if the workers were stopped. */
async function play(scenario: Scenario, workers: Search['workers']): Promise<ReplayedRun | undefined> {
  try {
    const recorded = await workers.record({ kind: 'replay', scenario });
    return recorded && { trial: recorded.trial, failures: recorded.storedFailures, recorded };
  } catch (error) {
    if (!(error instanceof RunawayProgram)) throw error;
    const { trial } = error;
    return { trial, failures: trial.kind === null ? [] : [{ kind: trial.kind }] };
  }
}
