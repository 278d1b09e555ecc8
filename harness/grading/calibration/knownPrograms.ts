/** The programs used for calibration: correct ones, and each planted bug under the options that expose it. */
import type { BugSpec, OptionValues } from '../../contract/system.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { defaultOptions } from '../../contract/options.ts';
import { plantableBugs } from '../../../nodes/kernel/processConfig.ts';
import { clientProfileOf } from '../../client/profiles/index.ts';
import type { ActionKind } from '../../contract/action.ts';
import type { Rubric, RubricItem } from '../../contract/grading.ts';
import { directedTests } from '../../directed/index.ts';
import { rubrics } from '../rubrics/builtin/index.ts';
import { sizedFor } from '../../targets/modelOptions.ts';
import { adaptRubric } from '../rubrics/adapt.ts';
import { supportedTests } from '../rubrics/requirements.ts';
import { defaultRubric } from '../rubrics/select.ts';
import type { TeacherFiles } from '../rubrics/teacherFiles.ts';
import { planItem } from '../trials/planItem.ts';
import { optionPairs } from '../trials/plan.ts';
import type { TrialOptions } from '../trials/trialOptions.ts';
import { survivedBy } from '../../faults/index.ts';

export interface KnownProgram {
  /** Null for a correct program. */
  readonly bug: BugSpec | null;
  readonly name: string;
  /** The rubric items that apply to this program. */
  readonly items: readonly RubricItem[];
  readonly optionsFor: (item: RubricItem) => TrialOptions;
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
  const bugs = plantableBugs(model);
  const runIndexes = Array.from({ length: runs }, (_, at) => at);
  const nodes = (bug: BugSpec | null, options: OptionValues, name: string): KnownProgram => {
    const size = bug?.nodes ?? sizeFor(model);
    const program = {
      model: model.name,
      ...(bug && { bug: bug.name, nodes: size }),
      set: optionPairs(options),
    };
    return { bug, name, items: itemsFor(model, rubric, options, size), optionsFor: () => program };
  };
  const withBug = (bug: BugSpec): KnownProgram =>
    nodes(bug, { ...failoverOptions(model), ...bug.options }, bug.name);
  if (reference !== undefined) {
    const effectiveRubric = teacher === undefined ? defaultRubric(reference, 'links').rubric : rubric;
    const program = { folder: reference, rubric: effectiveRubric, teacher };
    const plans = program.rubric.items.map((item) => planItem(program, item, 'links'));
    const items = plans.filter(({ withheld }) => withheld === undefined).map(({ item }) => item);
    const optionsFor = (item: RubricItem): TrialOptions => planItem(program, item, 'links').program;
    const correct = runIndexes.map((at) => ({ bug: null, name: `run ${at + 1}`, items, optionsFor }));
    return [...correct, ...bugs.map(withBug)];
  }
  // A false failure could occur under any of these option sets.
  const variants: readonly OptionValues[] = [{}, ...bugs.map(({ options = {} }) => options)];
  const distinct = [...new Map(variants.map((options) => [JSON.stringify(options), options])).values()];
  return [
    ...runIndexes.map((at) => nodes(null, distinct[at % distinct.length] ?? {}, `run ${at + 1}`)),
    ...bugs.map(withBug),
  ];
}

/** Many bugs stay hidden unless a follower can replace the leader. */
function failoverOptions({ options }: NodeModel): OptionValues {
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
    .map((item) => supportedTests(item, program))
    .flatMap(({ item, isEmpty }) => (isEmpty ? [] : [item]));
}
