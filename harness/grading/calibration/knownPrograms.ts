/** The programs used for calibration: correct ones, and each planted bug under the options that expose it. */
import type { BugSpec, OptionValues } from '../../contract/system.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { defaultOptions } from '../../contract/options.ts';
import { protocolBugs } from '../../../nodes/kernel/processConfig.ts';
import { clientProfileOf } from '../../client/profiles/index.ts';
import type { ActionKind } from '../../contract/action.ts';
import type { Rubric, RubricItem } from '../../contract/grading.ts';
import { directedTests } from '../../directed/index.ts';
import { rubrics } from '../rubrics/builtin/index.ts';
import { sizedFor } from '../../targets/modelOptions.ts';
import { adaptRubric } from '../rubrics/adapt.ts';
import { withoutFunctions } from '../rubrics/omissions.ts';
import { supportedTests, withoutCrashes } from '../rubrics/requirements.ts';
import { defaultRubric } from '../rubrics/select.ts';
import type { TeacherFiles } from '../rubrics/teacherFiles.ts';
import { planItem, type ItemPlan } from '../trials/planItem.ts';
import { optionPairs, seedsOf } from '../trials/plan.ts';
import type { SimulatedLanguage } from '../simulation/language.ts';
import { faultsDefault, survivedBy } from '../../faults/index.ts';

export interface KnownProgram {
  /** Null for a correct program. */
  readonly bug: BugSpec | null;
  readonly name: string;
  /** With the items that apply to this program. Each is tried, whatever became of those that it requires. */
  readonly rubric: Rubric;
  /** A reference model is simulated about as fast as JavaScript. */
  readonly language: SimulatedLanguage | undefined;
  /** Its invariants are not checked, as for a submission that declares no `state`. */
  readonly hidesState?: true;
  readonly plan: (item: RubricItem, crashes: boolean) => Pick<ItemPlan, 'item' | 'program'>;
}

export interface Selection {
  readonly model: NodeModel;
  readonly rubric: Rubric;
  /** Number of correct programs to return. */
  readonly runs: number;
  /** A correct submission to use instead of the reference implementation. */
  readonly reference?: string | undefined;
  /** Absent for the model's default rubric. */
  readonly teacher?: TeacherFiles | undefined;
}

export function knownPrograms({
  model,
  rubric,
  runs,
  reference,
  teacher,
}: Selection): readonly KnownProgram[] {
  const bugs = protocolBugs(model);
  const runIndexes = Array.from({ length: runs }, (_, at) => at);
  const nodes = (bug: BugSpec | null, options: OptionValues, name: string, run = 0): KnownProgram => {
    const size = bug?.nodes ?? sizeFor(model);
    const program = {
      model: model.name,
      ...(bug && { bug: bug.name, nodes: size }),
      set: optionPairs(options),
    };
    // A reference model has no state route. The simulator looks into it instead.
    const { state, ...rules } = rubric;
    return {
      ...{ bug, name, language: 'JavaScript' },
      rubric: forRun(rules, itemsFor(model, rubric, options, size), run),
      ...(state === undefined && { hidesState: true }),
      plan: (item, crashes) => ({ program, item: crashes ? item : withoutCrashes(withDefaultFaults(item)) }),
    };
  };
  const withBug = (bug: BugSpec): KnownProgram =>
    nodes(bug, { ...failoverOptions(model), ...bug.options }, bug.name);
  if (reference !== undefined) {
    const effectiveRubric = teacher === undefined ? defaultRubric(reference, 'links').rubric : rubric;
    const program = { folder: reference, rubric: effectiveRubric, teacher };
    const plans = program.rubric.items.map((item) => planItem(program, item, 'links'));
    const items = plans
      .filter((plan) => (plan.withheld ?? plan.unimplemented) === undefined)
      .map(({ item }) => item);
    const correct = runIndexes.map((at) => ({
      ...{ bug: null, name: `run ${at + 1}`, language: plans[0]?.language },
      rubric: forRun(rubric, items, at),
      plan: (item: RubricItem, crashes: boolean) => planItem(program, item, 'links', crashes),
    }));
    return [...correct, ...bugs.map(withBug)];
  }
  // A false failure could occur under any of these option sets.
  const variants: readonly OptionValues[] = [{}, ...bugs.map(({ options = {} }) => options)];
  const distinct = [...new Map(variants.map((options) => [JSON.stringify(options), options])).values()];
  return [
    ...runIndexes.map((at) => nodes(null, distinct[at % distinct.length] ?? {}, `run ${at + 1}`, at)),
    ...bugs.map(withBug),
  ];
}

/** A simulated trial repeats exactly, so each further run of the correct program has other seeds. */
function forRun(rubric: Rubric, items: readonly RubricItem[], run: number): Rubric {
  const seeds = seedsOf(rubric);
  return {
    ...rubric,
    seeds: { public: seeds.map((seed) => seed + run * seeds.length) },
    items: items.map((item) => ({ ...item, requires: [] })),
  };
}

/** A reference model cannot be declared not durable, so its faults have to be listed. */
function withDefaultFaults(item: RubricItem): RubricItem {
  return item.random === undefined ? item : { ...item, random: { faults: faultsDefault, ...item.random } };
}

/** Many bugs stay hidden unless a follower can replace the leader. */
export function failoverOptions({ options }: NodeModel): OptionValues {
  return options.some(({ name }) => name === 'failover') ? { failover: 'highest-log' } : {};
}

/** The largest cluster size that any directed test needs. Some bugs appear only at that size. */
function sizeFor({ nodesDefault }: NodeModel): number {
  return Math.max(nodesDefault, ...directedTests.map(({ nodesMin = 0 }) => nodesMin));
}

/**
 * As in grading, only the default rubric adapts to the program's claims. Every rubric drops the tests that do not fit
 * the program's data type and operations.
 */
function itemsFor(
  model: NodeModel,
  rubric: Rubric,
  given: OptionValues,
  nodes: number,
): readonly RubricItem[] {
  const options = sizedFor(model, { ...defaultOptions(model), ...given }, nodes);
  const profile = clientProfileOf(model, options);
  const offered = Object.keys(profile.operations) as ActionKind[];
  const program = { model, options, nodes, profile, offered, faults: survivedBy(model, options) };
  if (rubric === rubrics[model.name]) return adaptRubric(rubric, program).rubric.items;
  return rubric.items
    .map((item) => withoutFunctions(supportedTests(item, program)))
    .flatMap(({ item, isEmpty }) => (isEmpty ? [] : [item]));
}
