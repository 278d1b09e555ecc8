/** `sim --test`: directed tests and sweeps in virtual time. Each is a small campaign, whose seeds differ only in their timing. */
import { availableParallelism } from 'node:os';
import { UsageError } from '../../contract/exit.ts';
import { flagArgs } from '../../text/flags.ts';
import { withCaveat } from './fallback.ts';
import { storeFirstFinding } from './findings.ts';
import { perMinute, simResultOf, type SimResult } from './result.ts';
import { validate, type SimOptions } from './simulate.ts';
import { Tally } from './trials/tally.ts';
import { Workers } from './workers.ts';

export interface TestResult extends SimResult {
  readonly test: string;
}

/** The tests do not depend on luck, so one fixed seed is enough by default. */
const defaults = { seeds: 1, seed: 1 } as const;

/**
 * Reports each test's result in order. Returns how many tests there are, which is more than were reported if the signal
 * aborted. Throws UsageError.
 */
export async function simulateTests(
  options: SimOptions,
  onResult: (result: TestResult, count: number) => void,
): Promise<number> {
  validate(options);
  const [unused] = flagArgs(options, [
    'profile',
    'rate',
    'concurrency',
    'timeLimit',
    'faultInterval',
    'replay',
  ]);
  if (unused !== undefined || options.shard !== undefined)
    throw new UsageError(`--test defines its own operations and faults: omit ${unused ?? '--shard'}`);
  const { seeds = defaults.seeds, seed = defaults.seed, jobs = availableParallelism(), signal } = options;
  return Workers.use(options, signal, async (workers) => {
    const { tests } = workers;
    const tallies = new Map(tests.map((test) => [test, new Tally()]));
    const startedMs = performance.now();
    let done = 0;
    await workers.runSeeds({ first: seed, count: seeds }, jobs, (trial, test = '') => {
      tallies.get(test)?.add(trial);
      options.onTestProgress?.(Math.floor(++done / seeds), tests.length);
    });
    const seedsPerMinute = perMinute(done, startedMs);
    for (const [test, tally] of tallies) {
      if (tally.seeds < seeds) continue;
      const result = simResultOf(tally.summary(), seedsPerMinute, { ...workers.options, test });
      const stored = await storeFirstFinding(result, workers.forTest(test), options);
      onResult({ test, ...withCaveat(stored, workers.fallback) }, tests.length);
    }
    return tests.length;
  });
}
