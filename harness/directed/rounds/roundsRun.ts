/** Sets up a simulated run that is driven by rounds (harness/contract/round.ts). */
import { Runner } from '../../run/runner.ts';
import type { RunnerOptions } from '../../run/runnerOptions.ts';
import { Operations } from './operations.ts';
import { RoundsDirector, type RoundsScript } from './roundsDirector.ts';

/** Rounds see the leader by themselves or ask when they need it, and in Python each poll costs as much as an operation. */
const leaderPollMs = 60_000;

export function roundsRun(script: RoundsScript, options: RunnerOptions): Runner {
  const operations = new Operations(options.workload);
  return new Runner({
    ...options,
    workload: operations.workload,
    timings: { ...options.timings, leaderPollMs },
    lead: (run) => new RoundsDirector(script, run, operations, options),
  });
}
