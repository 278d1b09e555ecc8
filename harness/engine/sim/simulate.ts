/** Runs a campaign: many seeds in virtual time, each checked like a real run. */
import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { simJobProgram } from '../../build/processes.ts';
import { release } from '../../build/release.ts';
import { UsageError } from '../../contract/exit.ts';
import { Tally } from '../../runtime/sim/summary.ts';
import type { Trial } from '../../runtime/sim/trial.ts';
import { runInPool } from '../workerPool.ts';
import { campaignOf, simDefaults, type CampaignOptions } from './campaign.ts';
import { simResultOf, type SeedRange, type SimResult } from './result.ts';
import { seedsOfShard } from './shards.ts';
import type { Batch } from './simMain.ts';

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
  /** Stops the campaign. The result then covers the seeds that have finished. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: SimProgress) => void;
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

/** Small enough for steady progress reports, large enough that workers rarely wait for the parent. */
const seedsPerBatch = 8;

/** Rejects with UsageError for invalid options. A violation is a result, not an error. */
export async function simulate(options: SimOptions): Promise<SimResult> {
  validate(options);
  const { seeds = simDefaults.seeds, seed, jobs, shard, signal, onProgress, ...given } = options;
  const flags = { ...given, set: given.set ?? [], timeLimit: given.timeLimit ?? simDefaults.timeLimit };
  if (shard !== undefined && (seed === undefined || shard.of > seeds))
    throw new UsageError(
      '--shard needs --seed (the same for all shards) and at least as many seeds as shards',
    );
  const { model, workload } = campaignOf(flags);
  const all = { first: seed ?? randomInt(1_000_000), count: seeds };
  const range = shard === undefined ? all : seedsOfShard(all, shard);
  const tally = new Tally();
  const trials: Trial[] = [];
  const startedMs = performance.now();
  const report = (): void =>
    onProgress?.({
      model: model.name,
      workload: workload.name,
      seeds: range,
      done: tally.seeds,
      failures: tally.failureCount,
      elapsedMs: performance.now() - startedMs,
    });
  report();
  await runInPool<Batch, readonly Trial[]>({
    program: await simJobProgram(),
    workers: Math.min(jobs ?? availableParallelism(), Math.ceil(range.count / seedsPerBatch)),
    tasks: batchesOf(flags, range),
    signal: signal ?? new AbortController().signal,
    onResult: (batch) => {
      for (const trial of batch) {
        tally.add(trial);
        if (shard !== undefined) trials.push(trial);
        report();
      }
    },
  });
  const seedsPerMinute = Math.round((tally.seeds / (performance.now() - startedMs)) * 60_000);
  const result = simResultOf(tally.summary(), seedsPerMinute, flags);
  return shard ? { ...result, shard: { ...shard, release: release(), flags, seeds: all, trials } } : result;
}

function* batchesOf(options: CampaignOptions, { first, count }: SeedRange): Generator<Batch> {
  for (let done = 0; done < count; done += seedsPerBatch) {
    const length = Math.min(seedsPerBatch, count - done);
    yield { options, seeds: Array.from({ length }, (_, at) => first + done + at) };
  }
}

function validate(options: SimOptions): void {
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
