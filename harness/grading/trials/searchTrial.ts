/** Plans the search that checks the promises of some of a rubric's items. */
import type { Rubric, RubricItem } from '../../contract/grading.ts';
import {
  searchName,
  type Conditions,
  type ItemPromise,
  type RuleName,
  type Statement,
} from '../../contract/statement.ts';
import { isFunction } from '../rubrics/functions.ts';
import {
  optionPairs,
  programsOf,
  rulesFor,
  runtimesOf,
  seedsOf,
  startTests,
  type PlannedTrial,
} from './plan.ts';
import type { TrialOptions } from './trialOptions.ts';

const runsDefault = 20;
/** As for random runs, the rubric's seed 7 stands for the simulated seeds from 7000. */
const runsMax = 1000;
const seedLimit = 1_000_000;
const patienceMinSeconds = 5;
/** A drawn run on real processes mostly waits for its deadlines, which takes about this long. */
const realRunSeconds = 70;
/** So this many take the place of one cluster. The shares of a power of two add up exactly. */
export const realRunsAtOnce = 8;

/** Their `seconds` are about requests. Those of the other rules are about the nodes' copies. */
const requestRules: readonly RuleName[] = ['answered', 'served', 'recovers'];
/** They judge only the values of successful requests, by the order of those requests. */
const untimedRules: readonly RuleName[] = [
  'written',
  'monotonic',
  'own-writes',
  'stored',
  'fresh',
  'logged',
  'clocks',
];

export function conditionsOf(rubric: Rubric, program: string | undefined): Conditions | undefined {
  const own = program === undefined ? undefined : rubric.programs?.[program]?.conditions;
  return own ?? rubric.conditions;
}

/** The items of a program that have promises. */
export function promisingItems(rubric: Rubric, program: string | undefined): readonly RubricItem[] {
  return rubric.items.filter((item) => item.program === program && item.promises !== undefined);
}

/** `items` are of one program, and there is at least one. */
export function statementFor(rubric: Rubric, items: readonly RubricItem[]): Statement {
  const promises = items.flatMap(({ id, promises: own = [] }) => own.map((each) => ({ ...each, item: id })));
  const secondsOf = (isOfRequests: boolean): number[] =>
    promises
      .filter(({ rule }) => requestRules.includes(rule) === isOfRequests)
      .flatMap(({ seconds }) => seconds ?? []);
  let conditions = conditionsOf(rubric, items[0]!.program);
  for (const item of items) conditions = { ...conditions, ...item.conditions };
  return {
    ...conditions,
    tests: testsToPlay(rubric, items),
    deadlines: [...new Set(secondsOf(false))].sort((a, b) => a - b),
    patience: Math.max(patienceMinSeconds, ...secondsOf(true)) + 1,
    promises,
  };
}

/** The built-in tests of these items, and of their program's visible ones. */
function testsToPlay(rubric: Rubric, items: readonly RubricItem[]): readonly string[] {
  const names = rubric.items
    .filter(({ program }) => program === items[0]!.program)
    .filter(
      ({ id, visibility = 'visible' }) => visibility === 'visible' || items.some((one) => one.id === id),
    )
    .flatMap(({ tests = [] }) => tests);
  return [...new Set(names)].filter((name) => !startTests.includes(name) && !isFunction(name));
}

/** The program's options have to be `withStatement`. */
export function searchTrialOf(rubric: Rubric, items: readonly RubricItem[]): PlannedTrial {
  const { nodes, options = {} } = rulesFor(rubric, items[0]!);
  const { runs = runsDefault } = statementFor(rubric, items);
  // Every seed of the rubric counts, so that a hidden one hides all runs.
  const first = runsMax * seedsOf(rubric).reduce((mixed, seed) => (31 * mixed + seed) % seedLimit, 0);
  const flags = {
    test: searchName,
    seed: first,
    ...(nodes !== undefined && { nodes }),
    set: optionPairs(options),
  };
  return {
    name: searchName,
    options: flags,
    simulated: flags,
    hasFaults: true,
    seconds: realRunSeconds * Math.ceil(runs / realRunsAtOnce),
    runtimes: runtimesOf(rubric.runtime ?? 'auto', 'sim'),
    ...(rubric.runtime === 'auto' && { hasRealRun: true }),
    seeds: { first, count: runs },
  };
}

/** One for each program with promises, as it runs if all items pass. */
export function searchTrialsOf(rubric: Rubric): readonly PlannedTrial[] {
  return [...programsOf(rubric).keys()]
    .map((program) => promisingItems(rubric, program))
    .filter((items) => items.length > 0)
    .map((items) => searchTrialOf(rubric, items));
}

/** The statement travels as a rule, so that a stored run and the command that repeats it need no rubric. */
export function withStatement(program: TrialOptions, statement: Statement): TrialOptions {
  return {
    ...program,
    rules: JSON.stringify({ ...(JSON.parse(program.rules ?? '{}') as object), statement }),
  };
}

export function promisesIn(program: TrialOptions): readonly ItemPromise[] {
  return statementIn(program)?.promises ?? [];
}

function statementIn({ rules = '{}' }: TrialOptions): Statement | undefined {
  return (JSON.parse(rules) as { statement?: Statement }).statement;
}

/** The same search, for real processes in the place of the simulator. */
export function withDrawnRealRuns(program: TrialOptions): TrialOptions {
  return withStatement(program, { ...statementIn(program)!, drawsRealRuns: true });
}

/** The same search with the promises of only one item, which is enough to repeat a run that broke one of them. */
export function forItem(program: TrialOptions, item: string): TrialOptions {
  const promises = promisesIn(program).filter((promise) => promise.item === item);
  return withPromises(program, promises) ?? program;
}

/**
 * The same search with only the promises that a slow machine cannot break. Undefined if that leaves none. Without its deadline,
 * `answered` is broken only by a crash.
 */
export function withoutTimedPromises(program: TrialOptions): TrialOptions | undefined {
  const promises = promisesIn(program).flatMap(({ seconds, ...promise }) =>
    promise.rule === 'answered' || (untimedRules.includes(promise.rule) && seconds === undefined)
      ? [promise]
      : [],
  );
  return withPromises(program, promises);
}

function withPromises(program: TrialOptions, promises: readonly ItemPromise[]): TrialOptions | undefined {
  return promises.length === 0 ? undefined : withStatement(program, { ...statementIn(program)!, promises });
}
