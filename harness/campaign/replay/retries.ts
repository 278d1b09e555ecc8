/**
 * Looks for a failure that its scenario no longer shows. A shrunk scenario is fitted to the timing of the old code, so almost
 * any edit can make it pass.
 */
import type { ReplayStage } from '../result.ts';
import type { RecordedRun } from '../serve.ts';
import type { Scenario } from '../trials/scenario.ts';
import type { Trial } from '../trials/trial.ts';
import { RunawayProgram, type Workers } from '../workers.ts';
import { otherTimings } from './timings.ts';

export interface Stage {
  readonly what: ReplayStage['what'];
  /** They end with the first that fails. */
  readonly trials: readonly Trial[];
  /** The run of that one, if it was recorded. */
  readonly failed?: RecordedRun;
}

/** How many other timings each stage gets. A directed test may be a long sweep, and hardly depends on luck. */
const counts = { scenario: 21, seed: 4, test: 5 };
const slowCounts = { scenario: 14, seed: 2, test: 3 };

/** Ends early if the workers are stopped. */
export async function retry(scenario: Scenario, workers: Workers): Promise<readonly Stage[]> {
  const { seed } = scenario;
  const { isSlow, concurrency } = workers.options;
  const count = isSlow ? slowCounts : counts;
  if (workers.campaign.test !== undefined && scenario.actions === undefined) {
    // The scenario was the original seed, and a test's seeds differ only in their timing.
    const seeds = Array.from({ length: count.test }, (_, at) => ({ ...scenario, seed: seed + at + 1 }));
    return [await runUntilFailure('timings', seeds, workers)];
  }
  const timings = await runUntilFailure(
    'timings',
    otherTimings(scenario, count.scenario, concurrency),
    workers,
  );
  const trials = await workers.runSeed(seed);
  const stages: Stage[] = [timings, { what: 'seed', trials }];
  if (stages.some(hasFailed) || trials.some(({ unknown }) => unknown !== null)) return stages;
  const whole = await workers.record({ kind: 'record', seed });
  if (whole === undefined) return stages;
  return [
    ...stages,
    await runUntilFailure('seed-timings', otherTimings(whole.scenario, count.seed, concurrency), workers),
  ];
}

export function hasFailed({ trials }: Stage): boolean {
  return trials.some(({ kind }) => kind !== null);
}

export async function runUntilFailure(
  what: Stage['what'],
  scenarios: readonly Scenario[],
  workers: Workers,
): Promise<Stage> {
  const trials: Trial[] = [];
  for (const scenario of scenarios) {
    try {
      const run = await workers.record({ kind: 'replay', scenario });
      if (run === undefined) break;
      trials.push(run.trial);
      if (run.trial.kind !== null) return { what, trials, failed: run };
      // The program is in a message loop, which makes every run slow.
      if (run.trial.isAbandoned) break;
    } catch (error) {
      if (!(error instanceof RunawayProgram)) throw error;
      return { what, trials: [...trials, error.trial] };
    }
  }
  return { what, trials };
}
