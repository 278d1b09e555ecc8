/** Expands rubric items into trials. A trial is one test run, defined by the program and the trial's options. */
import type { OptionValues } from '../../contract/system.ts';
import type { ProgramRules, Rubric, RubricItem, Runtime, RuntimeChoice } from '../../contract/grading.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { situationSecondsMin } from '../../faults/situationEntries.ts';
import { runDefaults } from '../../results/repro.ts';
import type { TrialOptions } from './trialOptions.ts';
import type { SeedRange } from '../../campaign/result.ts';
import { isFunction } from '../rubrics/functions.ts';

export interface PlannedTrial {
  /** Unique within its item. */
  readonly name: string;
  readonly options: TrialOptions;
  /** If true, the run is vacuous unless a fault took effect. */
  readonly hasFaults: boolean;
  /** Estimated duration on real processes. */
  readonly seconds: number;
  /** The first of these that can run the trial decides it. */
  readonly runtimes: readonly Runtime[];
  /** It must pass in every runtime that can run it. */
  readonly needsBoth?: true;
  /** Its real run mostly waits, so simulations may use all cores meanwhile. */
  readonly isLight?: true;
  /** It is one of the real runs of a search, which wait side by side. */
  readonly isSideBySide?: true;
  /** A real run has served nothing, and its result stands if the simulation is too costly. */
  readonly isSecondOpinion?: true;
  /** For a search: a compiled program also gets a real run. */
  readonly hasRealRun?: true;
  /** A simulated run that fails is stored whole. */
  readonly skipsShrinking?: true;
  /** The options in virtual time, where every fault can be injected. */
  readonly simulated: TrialOptions;
  /** What a random run consists of in virtual time. */
  readonly seeds?: SeedRange;
  /** Some of those may have another size. */
  readonly variesSize?: true;
  /** For a real run that stands for the seeds of this size. */
  readonly otherSize?: number;
}

const defaultSeeds: readonly number[] = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
const defaultSeconds = 10;
/** Typical time for startup, recovery, final reads, checking and the report. */
const overheadSeconds = 6;
/** Typical time for a directed test, overhead included. */
const directedSeconds = 5;

const defaultSimulatedSeeds = 20;
/** The rubric's seed 7 stands for the simulated seeds from 7000. */
export const seedsPerSeed = 1000;
const seedLimit = 1_000_000_000;
/** Whether a program starts at all can only be seen on real processes. */
export const startTests: readonly string[] = ['write-and-read', 'count-and-read'];

/** Rubric fields that control grading. All other fields override the manifest. */
const scoringFields: readonly string[] = [
  'version',
  'title',
  'toolchain',
  'packages',
  'programs',
  'seeds',
  'runtime',
  'overlay',
  'starter',
  'solution',
  'descriptions',
  'conditions',
  'items',
] satisfies (keyof Rubric)[];

export function seedsOf({ seeds }: Rubric): readonly number[] {
  const given = [...new Set([...(seeds?.public ?? []), ...(seeds?.hidden ?? [])])];
  return given.length > 0 ? given : defaultSeeds;
}

/** The rubric's rules, overridden by those of the item's program. */
export function rulesFor(rubric: Rubric, { program }: Pick<RubricItem, 'program'>): ProgramRules {
  const common: ProgramRules = Object.fromEntries(
    Object.entries(rubric).filter(([name]) => !scoringFields.includes(name)),
  );
  const {
    title: _,
    conditions: __,
    ...programRules
  } = program === undefined ? {} : (rubric.programs?.[program] ?? {});
  return { ...common, ...programRules, options: { ...common.options, ...programRules.options } };
}

/** The rules for each program that an item tests. The key is undefined if the submission is a single program. */
export function programsOf(rubric: Rubric): ReadonlyMap<string | undefined, ProgramRules> {
  return new Map(rubric.items.map((item) => [item.program, rulesFor(rubric, item)]));
}

/**
 * False for an item that only starts the program. It comes first, since a program that does not start has no pace.
 * A function has its own deadlines, so it needs none either.
 */
export function needsPace({ tests = [], random }: RubricItem): boolean {
  return random !== undefined || tests.some((test) => !startTests.includes(test) && !isFunction(test));
}

export function runtimeOf(rubric: Rubric, item: RubricItem): RuntimeChoice {
  return item.runtime ?? rubric.runtime ?? 'process';
}

/**
 * Directed tests come first, because they are quick and point to a specific bug. `own` is the item without the faults
 * that were added for real processes.
 */
export function trialsOf(rubric: Rubric, item: RubricItem, own: RubricItem = item): readonly PlannedTrial[] {
  const { nodes, options } = rulesFor(rubric, item);
  const chosen = { ...options, ...item.options };
  const cluster: TrialOptions = { ...(nodes !== undefined && { nodes }), set: optionPairs(chosen) };
  const common: TrialOptions = {
    ...cluster,
    ...(item.guarantee !== undefined && { guarantee: item.guarantee }),
  };
  const [seed = 1] = seedsOf(rubric);
  const runtime = runtimeOf(rubric, item);
  const directed = (item.tests ?? []).map((test): PlannedTrial => {
    // A function's assertions take the place of a guarantee.
    const settings = isFunction(test) ? cluster : common;
    const flags = { test, seed, ...settings, set: optionPairs(withoutTestOptions(test, chosen)) };
    const runtimes = runtimesOf(runtime, startTests.includes(test) ? 'process' : 'sim');
    return {
      name: test,
      options: flags,
      simulated: flags,
      hasFaults: false,
      seconds: directedSeconds,
      runtimes,
      ...(runtime === 'auto' && startTests.includes(test) && { isLight: true }),
    };
  });
  return [...directed, ...randomTrials(rubric, item, own, common)];
}

export function runtimesOf(choice: RuntimeChoice, preferred: Runtime): readonly Runtime[] {
  if (choice !== 'auto') return [choice];
  return preferred === 'sim' ? ['sim', 'process'] : ['process', 'sim'];
}

/** Drops the options that the directed test sets itself, since it cannot run with other values. */
function withoutTestOptions(test: string, options: OptionValues): OptionValues {
  const testOptions = directedTestNamed(test)?.options ?? {};
  return Object.fromEntries(Object.entries(options).filter(([name]) => !Object.hasOwn(testOptions, name)));
}

function randomTrials(
  rubric: Rubric,
  item: RubricItem,
  own: RubricItem,
  common: TrialOptions,
): PlannedTrial[] {
  const { random } = item;
  if (random === undefined) return [];
  const { runs = 1, seconds = defaultSeconds, workload } = random;
  // An interval keeps the faults timed. Situations would change the marks of a rubric's longer runs.
  const timedSeconds = seconds >= situationSecondsMin ? runDefaults.faultIntervalSeconds : undefined;
  const { faultIntervalSeconds = timedSeconds } = random;
  const { simulatedSeeds = defaultSimulatedSeeds } = random;
  const runtime = runtimeOf(rubric, item);
  const optionsOf = (seed: number, faults: readonly string[] | undefined): TrialOptions => ({
    seed,
    timeLimit: seconds,
    ...(workload !== undefined && { workload }),
    ...(faults !== undefined && { faults: faults.join(',') || 'none' }),
    ...(faultIntervalSeconds !== undefined && { faultInterval: faultIntervalSeconds }),
    ...common,
  });
  return seedsOf(rubric)
    .slice(0, runs)
    .map((seed, at) => ({
      name: `seed ${seed}`,
      options: optionsOf(seed, random.faults),
      hasFaults: random.faults?.length !== 0,
      seconds: seconds + overheadSeconds,
      runtimes: runtimesOf(runtime, 'sim'),
      ...(runtime === 'auto' && at === 0 && { needsBoth: true }),
      simulated: optionsOf(seed, own.random?.faults),
      seeds: { first: (seed * seedsPerSeed) % seedLimit, count: simulatedSeeds },
      ...(random.variesSize === true && { variesSize: true }),
    }));
}

export function optionPairs(options: OptionValues): readonly string[] {
  return Object.entries(options).map(([name, value]) => `${name}=${value}`);
}
