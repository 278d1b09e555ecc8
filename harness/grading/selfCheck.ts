/** `sim --test all` for a student: the directed tests that grading would run, with its options and at its pace. */
import { realpathSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { orElse } from '../base/orElse.ts';
import { withFallback } from '../campaign/fallback.ts';
import { mergedRules } from '../campaign/replay/replacement.ts';
import type { SimOptions } from '../campaign/simulate.ts';
import type { ChosenTest } from '../campaign/simulateTests.ts';
import { openCampaign } from '../campaign/workers.ts';
import { UsageError } from '../contract/exit.ts';
import { textIn, type GradedTrial, type Rubric } from '../contract/grading.ts';
import type { Language } from '../contract/language.ts';
import { joined, message, phraseOfError, type Phrase } from '../contract/messages/index.ts';
import type { Pace } from '../contract/pace.ts';
import { searchName } from '../contract/statement.ts';
import { mismatches } from '../directed/applicable.ts';
import { directedTests } from '../directed/index.ts';
import { traitsOf } from '../engine/applicableTests.ts';
import { simRuntime } from '../simulator/abilities.ts';
import { isFile } from '../targets/submission/manifestFile.ts';
import { flagArgs } from '../text/flags.ts';
import { capacityFor } from './capacity.ts';
import { explainMismatch } from './rubrics/omissions.ts';
import { loadRubric } from './rubrics/select.ts';
import { stageTeacherFiles } from './rubrics/teacherFiles.ts';
import { Scheduler } from './scheduler.ts';
import { restartTest } from './scoring/restarts.ts';
import { Simulator } from './simulation/simulator.ts';
import { programFolder } from './submissions/program.ts';
import { statementOfItem } from './trials/itemStatement.ts';
import { atPace, paceFrom, paceTrialOf } from './trials/pacing.ts';
import { needsPace, trialsOf } from './trials/plan.ts';
import { planItem, type ItemPlan } from './trials/planItem.ts';
import { searchTrialOf, statementFor, withStatement } from './trials/searchTrial.ts';
import { statementOfTest } from './trials/testStatement.ts';
import { combineOptions, type TrialOptions } from './trials/trialOptions.ts';
import { isFunction } from './rubrics/functions.ts';

export interface SelfCheck {
  /** Undefined without a rubric. The tests are then those that the program's own claim calls for. */
  readonly tests?: readonly ChosenTest[];
  /** What these tests do not cover. */
  readonly notes: readonly Phrase[];
}

/** The trial that measured the program's pace, and the item under whose settings it ran. */
interface Measurement {
  readonly trial: GradedTrial;
  readonly plan: ItemPlan;
}

/** As a hand-out names it. */
const rubricName = 'rubric.yaml';
/** With one of these, the user asks about another program or claim than the one that would be graded. */
const overridingFlags = ['manifest', 'rules', 'set', 'nodes', 'guarantee'] as const;

export async function planSelfCheck(
  options: SimOptions & { readonly submission: string },
): Promise<SelfCheck> {
  const folder = resolve(options.submission);
  const file = rubricBeside(folder);
  if (file === undefined) return { notes: await leftOutByClaim(options) };
  const unused = async (why: Phrase): Promise<SelfCheck> => ({
    notes: [
      message('self-check.unused', { file: relative('', file), why }),
      ...(await leftOutByClaim(options)),
    ],
  });
  const [flag] = flagArgs(options, overridingFlags);
  if (flag !== undefined) return unused(message('self-check.overridden', { flag }));
  try {
    return await followRubric(file, folder, options);
  } catch (error) {
    // A search cannot do without its rubric.
    if (error instanceof UsageError && options.test !== searchName) return unused(phraseOfError(error));
    throw error;
  }
}

/** The value of `--rules` that `--item` stands for. Throws UsageError. */
export function rulesOfItem(
  item: string,
  { submission = '.', test = '', rules = '{}' }: TrialOptions,
): string {
  const file = rubricBeside(resolve(submission));
  if (file === undefined) throw new UsageError(message('self-check.no-rubric', { file: rubricName }));
  const statement = statementOfItem(loadRubric(file), item, test);
  if (statement === undefined)
    throw new UsageError(message('self-check.no-item', { file: relative('', file), item }));
  return mergedRules(rules, JSON.stringify({ statement }));
}

function rubricBeside(folder: string): string | undefined {
  return [folder, dirname(folder)].map((each) => join(each, rubricName)).find(isFile);
}

async function followRubric(file: string, folder: string, options: SimOptions): Promise<SelfCheck> {
  const rubric = loadRubric(file);
  // The commands that repeat a test name these files, so they stay with the runs.
  const teacher = await stageTeacherFiles(rubric, dirname(file), resolve(options.out ?? 'runs'));
  const root = rubric.programs === undefined ? folder : dirname(file);
  const isThisProgram = (program: string | undefined): boolean =>
    orElse(
      () => realpathSync(programFolder(root, rubric, program, teacher.overlay)) === realpathSync(folder),
      false,
    );
  const plans = rubric.items
    .filter(({ program }) => isThisProgram(program))
    .map((item) => planItem({ folder: root, rubric, teacher }, item, 'netns'));
  const runnable = plans.filter(({ withheld, unimplemented }) => (withheld ?? unimplemented) === undefined);
  if (runnable.every(({ item }) => item.tests === undefined)) {
    const why = plans.find(({ withheld }) => withheld !== undefined)?.withheld;
    const reasons = why === undefined ? [] : [textIn(why, options.language ?? 'en')];
    throw new UsageError(joined([message('self-check.no-tests'), ...reasons], ': '));
  }
  const searches = searchesIn(rubric, runnable);
  if (options.test === searchName)
    return searches.length > 0 ? { tests: searches, notes: [] } : { notes: [] };
  const measurement = await measure(rubric, runnable, options.signal);
  const pace = measurement && paceFrom(measurement.trial, measurement.plan.program);
  const tests = testsIn(rubric, runnable, pace);
  const notes = plans.flatMap((plan) => notesOn(plan, options.language ?? 'en'));
  return {
    tests: [
      ...(measurement === undefined ? tests : withFailedMeasurement(rubric, tests, measurement)),
      ...searches,
    ],
    notes: [message('self-check.rubric', { file: relative('', file) }), ...notes],
  };
}

/** At most one, with the promises of all items. */
function searchesIn(rubric: Rubric, plans: readonly ItemPlan[]): readonly ChosenTest[] {
  const promising = plans.filter(({ item }) => item.promises !== undefined);
  const items = promising.map(({ item }) => item);
  if (promising[0] === undefined) return [];
  const { simulated, seeds } = searchTrialOf(rubric, items);
  const program = withStatement(promising[0].program, statementFor(rubric, items));
  const { test: _, seed, ...options } = combineOptions(program, simulated);
  return [{ test: searchName, title: searchName, seed, seeds: seeds?.count, options }];
}

/** A test that several items list runs once for each set of options. */
function testsIn(rubric: Rubric, plans: readonly ItemPlan[], pace: Pace | undefined): readonly ChosenTest[] {
  const tests = new Map<string, ChosenTest>();
  for (const plan of plans) {
    for (const trial of trialsOf(rubric, plan.item)) {
      const { program } = atPace({ ...plan, identity: [] }, isFunction(trial.name) ? undefined : pace);
      const statement = statementOfTest(rubric, plan.item, trial.name);
      const judged = statement === undefined ? program : withStatement(program, statement);
      const { test, seed, ...options } = combineOptions(judged, trial.simulated);
      const key = JSON.stringify([test, options]);
      if (test === undefined || tests.has(key)) continue;
      const isRepeated = [...tests.values()].some((other) => other.test === test);
      tests.set(key, { test, title: isRepeated ? `${test} [${plan.item.id}]` : test, seed, options });
    }
  }
  return [...tests.values()];
}

/** If the rubric demands restarts, that trial can cost points although no item lists it (scoring/owners.ts). */
function withFailedMeasurement(
  rubric: Rubric,
  tests: readonly ChosenTest[],
  { trial, plan }: Measurement,
): readonly ChosenTest[] {
  const names = tests.map(({ test }) => test);
  if (trial.outcome !== 'violated' || names.includes(trial.name) || !names.includes(restartTest))
    return tests;
  const { guarantee: _, ...item } = plan.item;
  return [...tests, ...testsIn(rubric, [{ ...plan, item: { ...item, tests: [trial.name] } }], undefined)];
}

/** Undefined if the pace cannot be measured. The tests themselves then show what is wrong. */
async function measure(
  rubric: Rubric,
  plans: readonly ItemPlan[],
  signal: AbortSignal = new AbortController().signal,
): Promise<Measurement | undefined> {
  const plan = plans.find(({ item }) => needsPace(item));
  const trial = plan && paceTrialOf(rubric, plan.item, plan.program);
  if (plan === undefined || trial === undefined) return undefined;
  const runners = new Scheduler(capacityFor(1, 1));
  let measurement: Measurement | undefined;
  await runners.runAll([plan], signal, async () => {
    const simulator = new Simulator({ runners, signal, isUnmarked: true });
    try {
      const measured = await simulator.run(trial, { ...plan, out: '', runs: '' });
      if (!('whyNot' in measured)) measurement = { trial: measured, plan };
    } finally {
      await simulator.close();
    }
  });
  return measurement;
}

function notesOn(
  { item, withheld, unimplemented, unchecked }: ItemPlan,
  language: Language,
): readonly Phrase[] {
  const title = textIn(item.title, language);
  const why = withheld ?? unimplemented ?? unchecked?.why;
  if (why !== undefined) return [message('self-check.item-not-run', { title, why: textIn(why, language) })];
  return item.random === undefined ? [] : [message('self-check.random', { title })];
}

/** The tests for the program's model that its claim does not call for, by reason. A rubric may still require them. */
async function leftOutByClaim(options: SimOptions): Promise<readonly Phrase[]> {
  const { campaign } = await withFallback(
    () => openCampaign(options),
    () => openCampaign({ ...options, native: true }),
  );
  const traits = traitsOf(campaign.target, simRuntime);
  const byReason = new Map<string, string[]>();
  for (const test of directedTests) {
    const [mismatch] = mismatches(test, traits);
    if (mismatch === undefined || mismatch.kind === 'model') continue;
    const why = textIn(explainMismatch(mismatch), options.language ?? 'en');
    byReason.set(why, [...(byReason.get(why) ?? []), test.name]);
  }
  return [...byReason].map(([why, names]) =>
    message('self-check.left-out', { why, tests: names.join(', ') }),
  );
}
