/** Runs a benchmark: plans it, measures, writes the result folder, and checks thresholds and the baseline. */
import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import type { BenchResults } from '../contract/bench.ts';
import { UsageError } from '../contract/exit.ts';
import { spellFor } from '../engine/spelling.ts';
import { withoutFile } from '../latency/file.ts';
import type { Language } from '../contract/language.ts';
import { message, withCoded } from '../contract/messages/index.ts';
import { assess, type Assessment } from './assessment.ts';
import { reproCommand, resumedConfig, type BenchConfig } from './config.ts';
import { BenchFolder } from './folder.ts';
import { measure, secondsToMeasure } from './measure.ts';
import { baselineFor, readBaseline } from './plan/baselineFile.ts';
import { withComparison, withProgramNetwork } from './plan/defaults.ts';
import { planBench, type BenchPlan } from './plan/plan.ts';
import { loadTarget } from './plan/targets.ts';
import { parseThresholds } from './plan/threshold.ts';
import { resultsOf, writeResults, type Measurements } from './results.ts';
import { warnOfLoad } from './runningCluster.ts';
import { BenchSteps, type StepProgress } from './steps.ts';
import { requirePosix } from '../runtime/platform.ts';
import { lostRegionsMax } from './tolerance.ts';

/** The flags of `bench` in camel case, and three options for the caller. */
export interface BenchOptions extends Partial<BenchConfig> {
  /** Thresholds, such as `p99>50ms`. */
  readonly failIf?: readonly string[];
  /** The bench.json of an earlier benchmark, or its folder. */
  readonly baseline?: string;
  readonly resume?: boolean;
  /** Simulator processes; one per core by default. */
  readonly jobs?: number;
  /** Where the result folder is created; `runs` by default. */
  readonly out?: string;
  /** Of bench.html, table.csv and the plots. The other files are the same in every language. */
  readonly language?: Language;
  /** Stops early. The outcome then has partial results. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: BenchProgress) => void;
  /** The script that started Ordeal, which determines how commands in the results are spelled. */
  readonly launcher?: string;
}

export type BenchProgress =
  | StepProgress
  /** The folder now has a report of the virtual-time phase. Real processes come next. */
  | { readonly type: 'simulated'; readonly folder: string }
  | {
      readonly type: 'planned';
      readonly repro: string;
      /** Combinations of a sweep that are invalid. */
      readonly skipped: BenchPlan['skipped'];
      readonly estimatedSeconds: number;
    };

export interface BenchOutcome {
  /** The contents of bench.json. */
  readonly results: BenchResults;
  readonly folder: string;
  readonly assessment: Assessment;
  /** The error that ended the benchmark early. It is returned, not thrown, because the partial results are still valid. */
  readonly error: Error | null;
}

/** Inclusive bounds of the numeric options. */
export const benchLimits = {
  nodes: [1, 25],
  seed: [0, 999_999_999],
  jobs: [1, 256],
  surviveNodes: [0, 24],
  surviveDisks: [0, 24],
  surviveRegions: [0, lostRegionsMax],
} as const;

/** Throws UsageError for invalid options, before anything is measured. */
export async function runBench(options: BenchOptions = {}): Promise<BenchOutcome> {
  checkLimits(options);
  const {
    failIf = [],
    baseline: baselinePath,
    resume = false,
    jobs = availableParallelism(),
    out,
    signal = new AbortController().signal,
    onProgress = () => undefined,
    launcher = '',
    language = 'en',
    ...flags
  } = options;
  const given = { ...flags, ...(flags.latency !== undefined && { latency: withoutFile(flags.latency) }) };
  const thresholds = failIf.flatMap(parseThresholds);
  const resumed = resume ? BenchFolder.resume(out) : null;
  const { set = [], sweep = [], seed = randomInt(1_000_000) } = given;
  const earlier = baselinePath === undefined ? undefined : readBaseline(baselinePath);
  const asked: BenchConfig = { ...given, set, sweep, seed };
  const placed = resumed
    ? resumedConfig(resumed.config, given, resumed.path)
    : await withProgramNetwork(earlier?.comparable(asked) ?? asked, earlier);
  if (placed.sim !== true) requirePosix('a benchmark without --sim');
  const loaded = await loadTarget(placed);
  const config = resumed ? placed : withComparison(placed, loaded, earlier);
  const plan = planBench(config, loaded);
  const baseline = baselinePath === undefined ? null : baselineFor(plan, baselinePath, earlier);
  const folder = resumed ?? BenchFolder.create(folderLabel(plan), config, out);

  const onSimulated = async (simulated: Measurements): Promise<void> => {
    await writeResults(folder, resultsOf(plan, simulated, launcher), { isRunning: true, language });
    onProgress({ type: 'simulated', folder: folder.path });
  };
  const steps = new BenchSteps(folder, onProgress, plan.effort);
  const context = { folder, jobs, signal, steps, onSimulated };
  onProgress({
    type: 'planned',
    repro: spellFor(launcher, reproCommand(config)),
    skipped: plan.skipped,
    estimatedSeconds: secondsToMeasure(plan, context),
  });
  if (loaded && plan.modes.real)
    await warnOfLoad(loaded, (text) => onProgress(withCoded({ type: 'warning', text })), signal);
  const measured = await measure(plan, context);
  const results = resultsOf(plan, measured, launcher);
  await writeResults(folder, results, { language });
  const assessment = assess(results, thresholds, baseline);
  return { results, folder: folder.path, assessment, error: measured.error };
}

function checkLimits(options: BenchOptions): void {
  for (const name of Object.keys(benchLimits) as (keyof typeof benchLimits)[]) {
    const [min, max] = benchLimits[name];
    const given = options[name] ?? min;
    for (const value of typeof given === 'string' ? given.split(',').map(Number) : [given])
      if (!Number.isInteger(value) || value < min || value > max)
        throw new UsageError(message('bench-out-of-range', { name, min, max, value }));
  }
  const { failureProbability = 0 } = options;
  if (!(failureProbability >= 0 && failureProbability < 1))
    throw new UsageError(`failureProbability must be at least 0 and below 1, not ${failureProbability}`);
}

function folderLabel({ subjects }: BenchPlan): string {
  const requested = subjects.filter(({ isAlternative }) => !isAlternative);
  const [first = '', ...others] = new Set(requested.map(({ model }) => model));
  return others.length === 0 ? first.replace(/[^\w.-]+/g, '-') : 'models';
}
