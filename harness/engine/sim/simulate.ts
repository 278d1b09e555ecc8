/** Runs a campaign: many seeds in virtual time, each checked like a real run. */
import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { en } from '../../../reports/story/en.ts';
import { codeIdentity } from '../../build/identity.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import type { Results } from '../../contract/results.ts';
import { runPaths } from '../../store/runFolder.ts';
import { explainStored } from '../explainStored.ts';
import { Tally } from './trials/tally.ts';
import type { Trial } from './trials/trial.ts';
import { simDefaults, type CampaignOptions } from './campaign.ts';
import {
  simResultOf,
  type SeedRange,
  type ShrunkFailure,
  type SimFailure,
  type SimResult,
} from './result.ts';
import { seedsOfShard } from './shards.ts';
import { readScenario, replayLine, writeRunFolder, type Storage } from './failureFolder.ts';
import type { RecordedRun } from './serve.ts';
import { Workers } from './workers.ts';

/** The flags of `sim` in camel case, plus `signal` and `onProgress`. */
export interface SimOptions extends Partial<CampaignOptions> {
  /** How many seeds to run. */
  readonly seeds?: number;
  /** The first seed; random by default. */
  readonly seed?: number;
  /** Worker processes; one per core by default. */
  readonly jobs?: number;
  /** Run only part `number` (from 1) of `of`. Needs `seed`. */
  readonly shard?: { readonly number: number; readonly of: number };
  /** Shrink the first failure and store it as a run folder. Ignored for a shard. */
  readonly shrink?: boolean;
  /** The parent of that folder. */
  readonly out?: string;
  /** Run the scenario of this run folder or file instead of seeds. */
  readonly replay?: string;
  /** Adapts a stored command to how the user started Ordeal. */
  readonly spell?: (command: string) => string;
  /** Stops the campaign. The result then covers the seeds that have finished. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: SimProgress) => void;
  readonly onTestProgress?: (done: number, count: number) => void;
  readonly onShrink?: (seed: number) => void;
  /** Called with each assumption, and if the first failure could not be shrunk or stored. The result is still valid. */
  readonly onWarning?: (warning: string) => void;
}

/** Reported once before the first seed, and after every seed. */
export interface SimProgress {
  readonly model: string;
  readonly workload: string;
  readonly seeds: SeedRange;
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

/** The upper bound of `timeLimit` and `faultInterval`. */
export const simSecondsMax = 3600;

/** As many as the summary shows. Unless `seeds` is given, the campaign of a slow program stops there. */
const enoughFailures = 5;

/** Failures that cannot be run a second time. */
const unshrinkable = new Set(['endless-loop', 'out-of-memory', 'nondeterminism']);

/** Rejects with UsageError for invalid options. A violation is a result, not an error. */
export async function simulate(options: SimOptions): Promise<SimResult> {
  validate(options);
  const { seeds = simDefaults.seeds, seed, shard, replay, signal } = options;
  if (replay !== undefined) return replayScenario(replay, options);
  if (shard !== undefined && (seed === undefined || shard.of > seeds))
    throw new UsageError(
      '--shard needs --seed (the same for all shards) and at least as many seeds as shards',
    );
  return Workers.use(options, signal, (workers) => runCampaign(workers, options));
}

async function runCampaign(workers: Workers, options: SimOptions): Promise<SimResult> {
  const { seeds = simDefaults.seeds, seed, jobs, shard, onProgress } = options;
  for (const assumption of workers.campaign.target.assumptions ?? []) options.onWarning?.(assumption);
  const flags = workers.options;
  const all = { first: seed ?? randomInt(1_000_000), count: seeds };
  const range = shard === undefined ? all : seedsOfShard(all, shard);
  const tally = new Tally();
  const trials: Trial[] = [];
  const startedMs = performance.now();
  const { name } = workers;
  const report = (): void =>
    onProgress?.({
      model: name,
      workload: workers.campaign.settings.workload,
      seeds: range,
      done: tally.seeds,
      failures: tally.failureCount,
      elapsedMs: performance.now() - startedMs,
    });
  report();
  const enough = new AbortController();
  const stopsEarly = flags.isSlow === true && options.seeds === undefined && shard === undefined;
  const add = (trial: Trial): void => {
    if (enough.signal.aborted) return;
    tally.add(trial);
    if (shard !== undefined) trials.push(trial);
    report();
    if (stopsEarly && tally.failureCount === enoughFailures && tally.seeds < range.count) enough.abort();
  };
  const onTrial = stopsEarly ? inSeedOrder(range.first, add) : add;
  await workers.runSeeds(range, jobs ?? availableParallelism(), onTrial, enough.signal);
  const summary = tally.summary();
  const stopped = `stopped after ${enoughFailures} failures; --seeds ${seeds} runs every seed`;
  const caveats = enough.signal.aborted ? [...summary.caveats, stopped] : summary.caveats;
  const result = simResultOf({ ...summary, caveats }, perMinute(tally.seeds, startedMs), flags);
  if (shard) return { ...result, shard: { ...shard, release: codeIdentity(), flags, seeds: all, trials } };
  return storeFirstFinding(result, workers, options);
}

/** Holds back a trial until those of all earlier seeds have come, so that where a campaign stops does not depend on `jobs`. */
function inSeedOrder(first: number, add: (trial: Trial) => void): (trial: Trial) => void {
  const early = new Map<number, Trial>();
  let next = first;
  return (trial) => {
    early.set(trial.seed, trial);
    for (let due = early.get(next); due !== undefined; due = early.get(next)) {
      early.delete(next++);
      add(due);
    }
  };
}

/** Shrinks and stores the first failure. Without one, stores the first seed that was abandoned, as it is. */
export async function storeFirstFinding(
  result: SimResult,
  workers: Workers,
  options: SimOptions,
): Promise<SimResult> {
  const { shrink, signal, onShrink, onWarning } = options;
  const { failures, firstUnknown } = result;
  const [first, ...others] = failures;
  if (shrink !== true || unshrinkable.has(first?.kind ?? '') || signal?.aborted) return result;
  try {
    if (first !== undefined) {
      if (workers.campaign.test === undefined) onShrink?.(first.seed);
      const run = await workers.record({ kind: 'shrink', seed: first.seed });
      return run
        ? { ...result, failures: [await storeFailure(first, run, workers, options), ...others] }
        : result;
    }
    const run =
      firstUnknown?.isAbandoned && (await workers.record({ kind: 'record', seed: firstUnknown.seed }));
    if (!run) return result;
    const folder = await writeRunFolder(workers.campaign, workers.options, run, options);
    return { ...result, firstUnknown: { ...firstUnknown, folder } };
  } catch (error) {
    // Whatever went wrong here, the failures that were found stand.
    onWarning?.(`seed ${(first ?? firstUnknown)?.seed} was not shrunk: ${messageOf(error)}`);
    return result;
  }
}

/** Runs the current code, so a fixed program passes. A run that still fails is stored again, with its new logs. */
function replayScenario(path: string, options: SimOptions): Promise<SimResult> {
  const { options: stored, scenario } = readScenario(path);
  const flags = { ...stored, ...(options.isolation && { isolation: options.isolation }) };
  return Workers.use(flags, options.signal, async (workers) => {
    const startedMs = performance.now();
    const run = await workers.record({ kind: 'replay', scenario });
    const tally = new Tally();
    if (run !== undefined) tally.add(run.trial);
    const result = simResultOf(tally.summary(), perMinute(tally.seeds, startedMs), flags);
    if (run?.scenario.moves !== undefined) return storeSession(result, run, workers, options);
    const [failure] = result.failures;
    if (run === undefined || failure === undefined) return result;
    const found = { ...failure, repro: replayLine(path) };
    const kept = await storeFailure(found, run, workers, options).catch((error: unknown) => {
      options.onWarning?.(`the run was not stored: ${messageOf(error)}`);
      return found;
    });
    return { ...result, failures: [kept] };
  });
}

async function storeFailure(
  failure: SimFailure,
  run: RecordedRun,
  workers: Workers,
  storage: Storage,
): Promise<SimFailure> {
  const folder = await writeRunFolder(workers.campaign, workers.options, run, storage);
  const { operations, explanation } = run.trial;
  const { nodes, schedule } = run.scenario;
  const diagnosis = diagnosisOf(run, folder, resultsIn(folder));
  return {
    ...failure,
    folder,
    shrunk: {
      nodes,
      faults: schedule.length,
      operations,
      explanation,
      ...(diagnosis && { diagnosis }),
      repro: replayLine(folder),
    },
  };
}

/** A session is one run, so the verdict is that of its folder. The evidence that a campaign needs does not apply. */
async function storeSession(
  { unknownRepro: _, ...result }: SimResult,
  run: RecordedRun,
  workers: Workers,
  storage: Storage,
): Promise<SimResult> {
  const folder = await writeRunFolder(workers.campaign, workers.options, run, storage);
  const results = resultsIn(folder);
  const { valid, reasons, warnings, repro, gaps = [] } = results;
  const diagnosis = valid === false ? diagnosisOf(run, folder, results) : undefined;
  const moves = run.scenario.moves?.length ?? 0;
  return {
    ...result,
    valid,
    gaps,
    failures: result.failures.map((failure) => ({ ...failure, repro, folder })),
    playground: { valid, reasons, warnings, folder, moves, repro, ...(diagnosis && { diagnosis }) },
  };
}

function resultsIn(folder: string): Results {
  return JSON.parse(readFileSync(runPaths(folder).results, 'utf8')) as Results;
}

function diagnosisOf(run: RecordedRun, folder: string, results: Results): ShrunkFailure['diagnosis'] {
  const explained = run.failure === null ? explainStored(en, folder, run.history, results, run) : undefined;
  return explained && { headline: explained.headline, what: explained.what, rows: explained.rows };
}

export function perMinute(seeds: number, sinceMs: number): number {
  return Math.round((seeds / (performance.now() - sinceMs)) * 60_000);
}

export function validate(options: SimOptions): void {
  const requireInteger = (name: string, value: number | undefined, min: number, max: number): void => {
    if (value !== undefined && !(Number.isInteger(value) && value >= min && value <= max))
      throw new UsageError(`${name} must be an integer from ${min} to ${max}, not ${value}`);
  };
  for (const [name, [min, max]] of Object.entries(simBounds))
    requireInteger(name, options[name as keyof typeof simBounds], min, max);
  requireInteger('shard.of', options.shard?.of, ...simBounds.seeds);
  requireInteger('shard.number', options.shard?.number, 1, options.shard?.of ?? 1);
  for (const name of ['timeLimit', 'faultInterval'] as const) {
    const value = options[name];
    if (value !== undefined && !(value > 0 && value <= simSecondsMax))
      throw new UsageError(`${name} must be above 0 and at most ${simSecondsMax} seconds, not ${value}`);
  }
}
