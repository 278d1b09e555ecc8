/** Turns rubric items into trials. A trial is one test run; with the program, its options determine the outcome. */
import type { OptionValues } from '../../../nodes/kernel/model.ts';
import type { ProgramRules, Rubric, RubricItem } from '../../contract/grading.ts';
import { directedTestNamed } from '../../directed/index.ts';
import type { TrialOptions } from './trialOptions.ts';

export interface PlannedTrial {
  /** Unique within its item. */
  readonly name: string;
  readonly options: TrialOptions;
  /** If so, the run proves nothing unless a fault took effect. */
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

/** The other fields of a rubric override the manifest. */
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
  const own = program === undefined ? {} : (rubric.programs?.[program] ?? {});
  return { ...common, ...own, options: { ...common.options, ...own.options } };
}

/** The rules of each program that some item tests. A submission's only program has no name. */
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
    options: { test, seed, ...common, set: optionPairs(unlessSetBy(test, chosen)) },
    hasFaults: false,
    seconds: directedSeconds,
  }));
  return [...directed, ...randomTrials(rubric, item, common)];
}

/** A directed test cannot run with other values for the options that it sets. */
function unlessSetBy(test: string, options: OptionValues): OptionValues {
  const own = directedTestNamed(test)?.options ?? {};
  return Object.fromEntries(Object.entries(options).filter(([name]) => !Object.hasOwn(own, name)));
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
