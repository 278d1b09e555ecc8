/** `sim --test`: directed tests and sweeps in virtual time. Each is a small campaign, whose seeds differ only in their timing. */
import { Semaphore } from '../base/semaphore.ts';
import { UsageError } from '../contract/exit.ts';
import { flagArgs } from '../text/flags.ts';
import type { CampaignOptions } from './campaign.ts';
import { withCaveat, withFallback } from './fallback.ts';
import { storeFirstFinding } from './findings.ts';
import { perMinute, simResultOf, type SeedRange, type SimResult } from './result.ts';
import { validate, type SimOptions } from './simulate.ts';
import { Tally } from './trials/tally.ts';
import type { Trial } from './trials/trial.ts';
import { Workers } from './workers.ts';
import { otherReleaseWarning, profileNameIn } from './trials/profileName.ts';
import { directedProfile } from './trials/drawSeed.ts';

export interface TestResult extends SimResult {
  readonly test: string;
}

/** A test with settings of its own, as a rubric gives them. */
export interface ChosenTest {
  readonly test: string;
  /** Unique among the tests of one call. */
  readonly title: string;
  readonly seed?: number | undefined;
  readonly seeds?: number | undefined;
  readonly options?: Partial<CampaignOptions>;
}

export interface TestsOptions extends SimOptions {
  /** The tests with these titles run first, and are reported first. */
  readonly firstTitles?: readonly string[];
  /** The caller tells only the first failure in full. The others are stored whole, and shrunk when they are replayed. */
  readonly shrinksOnlyFirst?: boolean;
  /** Called with the first test that fails, when those before it have been reported, and without waiting for its run to be stored. */
  readonly onFirstFailedTest?: (title: string) => void;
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
 * if the signal aborted. `chosen` replaces the tests that `options.test` selects. Throws UsageError.
 */
export async function simulateTests(
  options: TestsOptions,
  onResult: (result: TestResult, count: number, title: string) => void,
  chosen?: readonly ChosenTest[],
): Promise<number> {
  validate(options);
  const [unused] = flagArgs(options, [
    ...(profileNameIn(options.profile) === directedProfile ? [] : (['profile'] as const)),
    'rate',
    'concurrency',
    'timeLimit',
    'faultInterval',
    'tornWrites',
    'replay',
  ]);
  if (unused !== undefined || options.shard !== undefined)
    throw new UsageError(`--test defines its own operations and faults: omit ${unused ?? '--shard'}`);
  const otherRelease = otherReleaseWarning(options.profile);
  if (otherRelease !== undefined) options.onWarning?.(otherRelease);
  const { firstTitles = [], signal } = options;
  const first = chosen?.[0];
  return Workers.use(first ? optionsOf(first, options) : options, signal, async (workers) => {
    const all: readonly ChosenTest[] = chosen ?? workers.tests.map((test) => ({ test, title: test }));
    const rank = ({ title }: ChosenTest): number => (firstTitles.includes(title) ? 0 : 1);
    const tests = all.toSorted((one, other) => rank(one) - rank(other));
    await storeAll(startTests(workers, tests, options), options, (stored, { test, title }) =>
      onResult({ test, ...stored }, tests.length, title),
    );
    return tests.length;
  });
}

/** Failures are recorded side by side, but written and reported in order. */
async function storeAll(
  started: ReadonlyMap<ChosenTest, Promise<FinishedTest | undefined>>,
  options: TestsOptions,
  report: (result: SimResult, chosen: ChosenTest) => void,
): Promise<void> {
  const { shrink, shrinksOnlyFirst, onFirstFailedTest } = options;
  let hasFailed = false;
  let reported = Promise.resolve();
  try {
    for (const [chosen, running] of started) {
      const finished = await running;
      if (finished === undefined) continue;
      const { result, workers } = finished;
      const isFirstFailure: boolean = result.valid === false && !hasFailed;
      const turn = isFirstFailure ? reported.then(() => onFirstFailedTest?.(chosen.title)) : reported;
      const later = hasFailed && shrink && shrinksOnlyFirst && ({ awaitsShrinking: true } as const);
      const storing = storeFirstFinding(result, workers, { ...options, ...later, turn });
      hasFailed ||= isFirstFailure;
      reported = Promise.all([storing, turn]).then(([stored]) =>
        report(withCaveat(stored, workers.fallback), chosen),
      );
      // It surfaces below.
      reported.catch(() => undefined);
    }
  } finally {
    await reported;
  }
}

function optionsOf(chosen: ChosenTest, common: SimOptions): SimOptions {
  return { ...common, ...chosen.options, test: chosen.test };
}

/** By test. Each starts in the first guest, so that it runs as it would alone. Undefined for one that was stopped. */
function startTests(
  all: Workers,
  tests: readonly ChosenTest[],
  options: SimOptions,
): ReadonlyMap<ChosenTest, Promise<FinishedTest | undefined>> {
  const startedMs = performance.now();
  let seedsDone = 0;
  let testsDone = 0;
  // Whoever names a test or a number of seeds wants to know how many fail.
  const countsFailures = options.test !== 'all' || options.seeds !== undefined;
  const runWith = async (workers: Workers, range: SeedRange): Promise<FinishedTest | undefined> => {
    const tally = new Tally();
    const settled = new AbortController();
    const add = (trial: Trial): void => {
      if (settled.signal.aborted) return;
      tally.add(trial);
      seedsDone++;
      if (trial.outcome === 'failed' && !countsFailures) settled.abort();
    };
    await workers.runSeeds(range, add, { enough: settled.signal });
    if (tally.seeds < range.count && !settled.signal.aborted) return undefined;
    options.onTestProgress?.(++testsDone, tests.length);
    return {
      result: simResultOf(tally.summary(), perMinute(seedsDone, startedMs), workers.options),
      workers,
    };
  };
  const seedsOf = (chosen: ChosenTest): number => options.seeds ?? chosen.seeds ?? defaults.seeds;
  const run = async (chosen: ChosenTest): Promise<FinishedTest | undefined> => {
    const first = options.seed ?? chosen.seed ?? defaults.seed;
    const range = { first, count: seedsOf(chosen) };
    const own = chosen.options === undefined ? all : await all.reopened(optionsOf(chosen, options));
    return withFallback(
      () => runWith(own.forTest(chosen.test), range),
      async (feature) => runWith((await own.natively(feature)).forTest(chosen.test), range),
    );
  };
  const turns = new Semaphore(all.countFor(tests.reduce((sum, test) => sum + seedsOf(test), 0)));
  const started = new Map(tests.map((test) => [test, turns.holding(1, () => run(test))]));
  // An error surfaces when its test's turn comes.
  for (const running of started.values()) running.catch(() => undefined);
  return started;
}
