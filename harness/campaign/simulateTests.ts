/** `sim --test`: directed tests and sweeps in virtual time. Each is a small campaign, whose seeds differ only in their timing. */
import { availableParallelism } from 'node:os';
import { Semaphore } from '../base/semaphore.ts';
import { UsageError } from '../contract/exit.ts';
import { flagArgs } from '../text/flags.ts';
import { withCaveat, withFallback } from './fallback.ts';
import { storeFirstFinding } from './findings.ts';
import { perMinute, simResultOf, type SeedRange, type SimResult } from './result.ts';
import { validate, type SimOptions } from './simulate.ts';
import { Tally } from './trials/tally.ts';
import { Workers } from './workers.ts';

export interface TestResult extends SimResult {
  readonly test: string;
}

interface FinishedTest {
  readonly result: SimResult;
  /** Those that ran it, in the guest that accepted it. */
  readonly workers: Workers;
}

/** The tests do not depend on luck, so one fixed seed is enough by default. */
const defaults = { seeds: 1, seed: 1 } as const;

/**
 * Reports each test's result in order, as soon as it is known. Returns how many tests there are, which is more than were reported
 * if the signal aborted. Throws UsageError.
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
    await workers.pooled(tests.length * seeds, jobs, async (pooled) => {
      for (const [test, running] of startTests(pooled, { first: seed, count: seeds }, jobs, options)) {
        const finished = await running;
        if (finished === undefined) continue;
        const stored = await storeFirstFinding(finished.result, finished.workers, options);
        onResult({ test, ...withCaveat(stored, finished.workers.fallback) }, tests.length);
      }
    });
    return tests.length;
  });
}

/** By test. Each starts in the first guest, so that it runs as it would alone. Undefined for one that was stopped. */
function startTests(
  all: Workers,
  range: SeedRange,
  jobs: number,
  { onTestProgress }: SimOptions,
): ReadonlyMap<string, Promise<FinishedTest | undefined>> {
  const startedMs = performance.now();
  let seedsDone = 0;
  let testsDone = 0;
  const runWith = async (workers: Workers): Promise<FinishedTest | undefined> => {
    const tally = new Tally();
    await workers.runSeeds(range, jobs, (trial) => {
      tally.add(trial);
      seedsDone++;
    });
    if (tally.seeds < range.count) return undefined;
    onTestProgress?.(++testsDone, all.tests.length);
    return {
      result: simResultOf(tally.summary(), perMinute(seedsDone, startedMs), workers.options),
      workers,
    };
  };
  const run = (test: string): Promise<FinishedTest | undefined> =>
    withFallback(
      () => runWith(all.forTest(test)),
      async (feature) => runWith((await all.natively(feature)).forTest(test)),
    );
  const turns = new Semaphore(jobs);
  const started = new Map(all.tests.map((test) => [test, turns.holding(1, () => run(test))]));
  // An error surfaces when its test's turn comes.
  for (const running of started.values()) running.catch(() => undefined);
  return started;
}
