/** Expands rubric items into trials. A trial is one test run, defined by the program and the trial's options. */
import type { OptionValues } from '../../contract/system.ts';
import type { ProgramRules, Rubric, RubricItem } from '../../contract/grading.ts';
import { directedTestNamed } from '../../directed/index.ts';
import type { TrialOptions } from './trialOptions.ts';

export interface PlannedTrial {
  /** Unique within its item. */
  readonly name: string;
  readonly options: TrialOptions;
  /** If true, the run is vacuous unless a fault took effect. */
  readonly hasFaults: boolean;
  /** Estimated duration. */
  readonly seconds: number;
}

const defaultSeeds: readonly number[] = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
const defaultSeconds = 10;
/** Typical time for startup, recovery, final reads, checking and the report. */
const overheadSeconds = 6;
/** Typical time for a directed test, overhead included. */
const directedSeconds = 5;

/** Rubric fields that control scoring. All other fields override the manifest. */
const scoringFields: readonly string[] = [
  'version',
  'title',
  'programs',
  'seeds',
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
  const programRules = program === undefined ? {} : (rubric.programs?.[program] ?? {});
  return { ...common, ...programRules, options: { ...common.options, ...programRules.options } };
}

/** The rules for each program that an item tests. The key is undefined if the submission is a single program. */
export function programsOf(rubric: Rubric): ReadonlyMap<string | undefined, ProgramRules> {
  return new Map(rubric.items.map((item) => [item.program, rulesFor(rubric, item)]));
}

/** Directed tests come first, because they are quick and point to a specific bug. */
export function trialsOf(rubric: Rubric, item: RubricItem): readonly PlannedTrial[] {
  const { nodes, options } = rulesFor(rubric, item);
  const chosen = { ...options, ...item.options };
  const common: TrialOptions = {
    ...(nodes !== undefined && { nodes }),
    set: optionPairs(chosen),
    ...(item.guarantee !== undefined && { guarantee: item.guarantee }),
  };
  const [seed = 1] = seedsOf(rubric);
  const directed = (item.tests ?? []).map((test) => ({
    name: test,
    options: { test, seed, ...common, set: optionPairs(withoutTestOptions(test, chosen)) },
    hasFaults: false,
    seconds: directedSeconds,
  }));
  return [...directed, ...randomTrials(rubric, item, common)];
}

/** Drops the options that the directed test sets itself, since it cannot run with other values. */
function withoutTestOptions(test: string, options: OptionValues): OptionValues {
  const testOptions = directedTestNamed(test)?.options ?? {};
  return Object.fromEntries(Object.entries(options).filter(([name]) => !Object.hasOwn(testOptions, name)));
}

function randomTrials(rubric: Rubric, { random }: RubricItem, common: TrialOptions): PlannedTrial[] {
  if (random === undefined) return [];
  const { runs = 1, seconds = defaultSeconds, workload, faults, faultIntervalSeconds } = random;
  return seedsOf(rubric)
    .slice(0, runs)
    .map((seed) => ({
      name: `seed ${seed}`,
      options: {
        seed,
        timeLimit: seconds,
        ...(workload !== undefined && { workload }),
        ...(faults !== undefined && { faults: faults.join(',') || 'none' }),
        ...(faultIntervalSeconds !== undefined && { faultInterval: faultIntervalSeconds }),
        ...common,
      },
      hasFaults: faults?.length !== 0,
      seconds: seconds + overheadSeconds,
    }));
}

export function optionPairs(options: OptionValues): readonly string[] {
  return Object.entries(options).map(([name, value]) => `${name}=${value}`);
}

export function estimatedSeconds(rubric: Rubric, items: readonly RubricItem[] = rubric.items): number {
  return items.flatMap((item) => trialsOf(rubric, item)).reduce((sum, { seconds }) => sum + seconds, 0);
}
