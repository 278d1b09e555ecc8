/** Runs a campaign: many seeds in virtual time, each checked like a real run. */
import { randomInt } from 'node:crypto';
import { codeIdentity } from '../build/identity.ts';
import { UsageError } from '../contract/exit.ts';
import { message, withCoded, type Phrase } from '../contract/messages/index.ts';
import { perNodeConcurrency } from '../contract/runOptions.ts';
import { maelstromProfile } from './trials/maelstromProfile.ts';
import { otherReleaseWarning, profileNameIn } from './trials/profileName.ts';
import { seedTrafficOf, Tally } from './trials/tally.ts';
import type { Trial } from './trials/trial.ts';
import { profileOf } from './trials/drawSeed.ts';
import {
  describesRun,
  selectsProgram,
  simDefaults,
  simReproLine,
  simSecondsMax,
  type CampaignOptions,
} from './campaign.ts';
import {
  perMinute,
  simFailureOf,
  simResultOf,
  simTrafficOf,
  type SeedRange,
  type SimFailure,
  type SimResult,
  type SimTraffic,
} from './result.ts';
import { openingTestsOf } from './openingTests.ts';
import { addToShard, seedsOfShard } from './shards.ts';
import { SlowSeeds } from './slowSeeds.ts';
import { ProvenStalls } from './stallSearch.ts';
import { anyFailures, FailureLimit, firstFailure, ofSlowPrograms } from './failureLimit.ts';
import { hasFallback, withCaveat } from './fallback.ts';
import { storeFirstFinding } from './findings.ts';
import { replayScenario, type ReplayOptions } from './replay/replay.ts';
import { Workers } from './workers.ts';

/** The flags of `sim` in camel case, plus `signal` and `onProgress`. */
export interface SimOptions extends Partial<CampaignOptions>, ReplayOptions {
  /** How many seeds to run. */
  readonly seeds?: number;
  /** Search for this many seconds, and at least until one seed has ended. Shrinking a failure takes its own time. `seeds` is then only an upper limit. */
  readonly budget?: number;
  /** The first seed; random by default. */
  readonly seed?: number;
  /** Run only part `number` (from 1) of `of`. Needs `seed`. */
  readonly shard?: { readonly number: number; readonly of: number };
  /** Run the scenario of this run folder or file instead of seeds. For a folder of runs, call `replaySuite`. */
  readonly replay?: string;
  /** `--fail-fast`: end the campaign, or the shard, at its first failure in the order of the seeds. */
  readonly stopsAtFailure?: boolean;
  readonly onProgress?: (progress: SimProgress) => void;
  /** Called with the first failure that is found, if more seeds or its shrinking are still to come. */
  readonly onFirstFailure?: (failure: SimFailure) => void;
  /** Called with the figures of the first seed, if it was measured and more seeds are still to come. */
  readonly onTraffic?: (traffic: SimTraffic) => void;
  /** Called about once a second for each seed that takes longer, with what it is doing. */
  readonly onSlowSeed?: (status: Phrase) => void;
  readonly onTestProgress?: (done: number, count: number) => void;
}

/** Reported once before the first seed, and after every seed. */
export interface SimProgress {
  readonly model: string;
  readonly workload: string;
  readonly seeds: SeedRange;
  /** In seconds. The seeds then go on until it is used up. */
  readonly budget?: number;
  /** Absent if the seeds take the profiles in turn. */
  readonly profile?: string;
  /** The option `native` is set. After a fallback, the seeds start again with it. */
  readonly isNative?: boolean;
  readonly done: number;
  readonly failures: number;
  readonly elapsedMs: number;
}

/** Inclusive bounds of the integer options. */
export const simBounds = {
  seeds: [1, 100_000_000],
  seed: [0, 999_999_999],
  jobs: [1, 256],
  nodes: [1, 25],
  concurrency: [1, 1000],
  rate: [0, 1_000_000],
} as const;

/** Rejects with UsageError for invalid options. A violation is a result, not an error. */
export async function simulate(options: SimOptions): Promise<SimResult> {
  validate(options);
  const { budget, seed, shard, replay, signal } = options;
  const { seeds = budget === undefined ? simDefaults.seeds : simBounds.seeds[1] } = options;
  if (replay !== undefined) return replayScenario(replay, options);
  if (shard !== undefined && (seed === undefined || shard.of > seeds))
    throw new UsageError(
      '--shard needs --seed (the same for all shards) and at least as many seeds as shards',
    );
  const all = { first: seed ?? randomInt(1_000_000), count: seeds };
  const overdue = budget === undefined ? undefined : AbortSignal.timeout(Math.ceil(1000 * budget));
  let hasWarned = false;
  const otherRelease = otherReleaseWarning(options.profile);
  if (otherRelease !== undefined) options.onWarning?.(otherRelease);
  if (leavesUndecided(options)) options.onWarning?.(message('thresholds-not-decided'));
  const measured = describesRun(options) && options.profile === undefined && { measuredSeed: all.first };
  return Workers.use({ ...options, ...measured }, signal, async (workers) => {
    const { assumptions = [] } = workers.campaign.target;
    if (!hasWarned) for (const assumption of assumptions) options.onWarning?.(assumption);
    hasWarned = true;
    const result = withCaveat(await runCampaign(workers, all, options, overdue), workers.fallback);
    return budget === undefined ? result : withCovered(result, all, workers.options);
  });
}

/** Whether a challenge or a threshold was given together with a profile that does not decide it. */
function leavesUndecided({ challenge, failIf, profile }: SimOptions): boolean {
  const name = profileNameIn(profile) ?? maelstromProfile.name;
  return (challenge ?? failIf) !== undefined && name !== maelstromProfile.name;
}

/** `all` are the seeds of the whole campaign, which ends early once `overdue` aborts and its first seed has ended. */
async function runCampaign(
  workers: Workers,
  all: SeedRange,
  options: SimOptions,
  overdue: AbortSignal | undefined,
): Promise<SimResult> {
  const { shard, stopsAtFailure } = options;
  const flags = workers.options;
  const range = shard === undefined ? all : seedsOfShard(all, shard);
  const tally = new Tally();
  const trials: Trial[] = [];
  const startedMs = performance.now();
  const report = progressReporter(workers, range, tally, options);
  report();
  const enough = new AbortController();
  const spent = new AbortController();
  const endIfOverdue = (): void => {
    if (overdue?.aborted === true && tally.seeds > 0) spent.abort();
  };
  overdue?.addEventListener('abort', endIfOverdue);
  const limit = failureLimitOf(options, flags);
  const stalls = new ProvenStalls();
  const slow = new SlowSeeds(options.onSlowSeed);
  const openingTests = openingTestsOf(workers.campaign, flags, all);
  const add = (given: Trial): void => {
    slow.onEnded(given.seed);
    if (enough.signal.aborted || !tally.accepts(given)) return;
    const trial = stalls.settle(given);
    tally.add(trial);
    const hasFailed = trial.outcome === 'failed';
    if (hasFailed && trial.test !== undefined) openingTests.clear();
    const goesOn = tally.seeds < range.count && stopsAtFailure !== true;
    const traffic = trial.seed === all.first && tally.seeds < range.count ? seedTrafficOf(trial) : undefined;
    if (traffic !== undefined) options.onTraffic?.(simTrafficOf(traffic, flags));
    if (hasFailed && tally.failureCount === 1 && (goesOn || options.shrink === true))
      options.onFirstFailure?.(simFailureOf(trial, flags));
    if (shard !== undefined) addToShard(trials, trial);
    if (tally.seeds > 0) report();
    if (limit.isReachedWith(trial) && tally.seeds < range.count) enough.abort();
    endIfOverdue();
  };
  // A reference model's stall is cheap, and the first has to be proved anyway.
  const mayStallTwice = all.count > 1 && stopsAtFailure !== true;
  const provenStalls = selectsProgram(flags) && mayStallTwice ? stalls.shapes : undefined;
  const notes: Phrase[] = [...(workers.campaign.warnings ?? [])];
  try {
    await workers.runSeeds(range, add, {
      enough: AbortSignal.any([enough.signal, spent.signal]),
      provenStalls,
      openingTests,
      onNote: slow.onNote,
    });
    if (shard === undefined) notes.push(...(await addFailoverSeed(workers, range, tally)));
  } catch (error) {
    // The native guest might miss a failure that has already been found.
    if (!hasFallback(error) || tally.failureCount === 0) throw error;
    const { feature } = error.refused;
    notes.push(message('stopped-at-refusal', { seed: range.first + tally.seeds, feature }));
  }
  if (enough.signal.aborted) notes.push(limit.note(overdue === undefined ? range.count : undefined));
  if (options.signal?.aborted) notes.push(...slow.interruptions());
  const summary = enough.signal.aborted ? limit.judged(tally.summary()) : tally.summary();
  const caveats = [...summary.caveats, ...notes];
  const result = simResultOf(withCoded({ ...summary, caveats }), perMinute(tally.seeds, startedMs), flags);
  if (shard === undefined) return storeFirstFinding(result, workers, options);
  const campaign = { release: codeIdentity(), flags, seeds: all, ...(stopsAtFailure && { stopsAtFailure }) };
  return { ...result, shard: { ...shard, ...campaign, trials } };
}

function progressReporter(
  { name, campaign, options: flags }: Workers,
  seeds: SeedRange,
  tally: Tally,
  { onProgress, budget }: SimOptions,
): () => void {
  const startedMs = performance.now();
  return () =>
    onProgress?.({
      model: name,
      workload: campaign.settings.workload,
      seeds,
      ...(budget !== undefined && { budget }),
      ...(flags.profile !== undefined && { profile: flags.profile }),
      ...(flags.native === true && { isNative: true }),
      done: tally.seeds,
      failures: tally.failureCount,
      elapsedMs: performance.now() - startedMs,
    });
}

function withCovered(result: SimResult, all: SeedRange, flags: CampaignOptions): SimResult {
  // The seed that is added for a failover need not be the next one.
  const { first } = all;
  const count = Math.min(result.seeds, all.count);
  if (count === 0) return result;
  const repro = simReproLine(flags, { seed: first, seeds: count, profile: flags.profile });
  return { ...result, covered: { first, count, repro } };
}

/** A few seeds may end before the turn of the profile that holds a fault. Runs it if nothing else tested a failover, and says so. */
async function addFailoverSeed(workers: Workers, range: SeedRange, tally: Tally): Promise<readonly Phrase[]> {
  const { campaign } = workers;
  const { seeds, failures, gaps, failover } = tally.summary();
  const isWithheld = gaps.length > 0 && failover?.untested === 'too-short';
  const isOpen = failover?.untested === 'unstated' || failover?.untested === 'no-leader';
  if (seeds !== range.count || failures.length > 0 || !(isWithheld || isOpen)) return [];
  const rotation = campaign.profiles.map((_, turn) => range.first + turn);
  const seed = rotation.slice(range.count).find((one) => profileOf(campaign, one).holdsFault);
  if (seed === undefined) return [];
  const [trial] = await workers.runSeed(seed);
  if (trial === undefined) return [];
  tally.add(trial);
  return [message('failover-seed-added', { seed })];
}

function failureLimitOf(
  { stopsAtFailure, seeds, shard }: SimOptions,
  { isSlow }: CampaignOptions,
): FailureLimit {
  if (stopsAtFailure) return new FailureLimit(firstFailure);
  const isOpenEnded = seeds === undefined && shard === undefined;
  return new FailureLimit(isSlow === true && isOpenEnded ? ofSlowPrograms : anyFailures);
}

export function validate(options: SimOptions): void {
  const requireInteger = (
    name: string,
    value: number | string | undefined,
    min: number,
    max: number,
  ): void => {
    const isValid = typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max;
    if (value !== undefined && !isValid)
      throw new UsageError(`${name} must be an integer from ${min} to ${max}, not ${value}`);
  };
  const { concurrency } = options;
  const isPerNode = typeof concurrency === 'string' && perNodeConcurrency.test(concurrency);
  const counts = { ...options, concurrency: isPerNode ? Number.parseInt(concurrency, 10) : concurrency };
  for (const [name, [min, max]] of Object.entries(simBounds))
    requireInteger(name, counts[name as keyof typeof simBounds], min, max);
  if (options.budget !== undefined && (options.test ?? options.replay ?? options.shard) !== undefined)
    throw new UsageError(message('budget-needs-campaign'));
  requireInteger('shard.of', options.shard?.of, ...simBounds.seeds);
  requireInteger('shard.number', options.shard?.number, 1, options.shard?.of ?? 1);
  for (const name of ['timeLimit', 'faultInterval'] as const) {
    const value = options[name];
    if (value !== undefined && !(value > 0 && value <= simSecondsMax))
      throw new UsageError(`${name} must be above 0 and at most ${simSecondsMax} seconds, not ${value}`);
  }
}
