/**
 * Plans one rubric item for one submission: how its program is run, and which of the item's trials apply.
 *
 * A rubric that Ordeal chose has been fitted to the program already. A teacher's rubric is the same for everybody, so its settings
 * replace the program's own, and the program may turn out to lack what an item tests.
 */
import { resolve } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import type { NetworkKind } from '../../contract/config.ts';
import { textIn, type Cause, type Omission, type RubricItem, type Text } from '../../contract/grading.ts';
import { inEveryLanguage, message } from '../../contract/messages/index.ts';
import { claimsClockSkew, type Manifest } from '../../contract/submission.ts';
import type { ProgramTraits } from '../../directed/applicable.ts';
import { requireGradable } from '../../targets/submission/trust.ts';
import { declaredProgram } from '../rubrics/adapt.ts';
import { conflictWith } from '../rubrics/fit.ts';
import { requiredFields, requiredTrials, withoutCrashes } from '../rubrics/requirements.ts';
import { simulatedLanguage, type SimulatedLanguage } from '../simulation/language.ts';
import { missingTools } from '../submissions/missingPackages.ts';
import { programOf, type GradedProgram } from '../submissions/program.ts';
import { rulesFor } from './plan.ts';
import { programOptions, type ProgramOptions } from './programOptions.ts';

export interface ItemPlan extends ProgramOptions {
  /** The item, reduced to the trials that apply. */
  readonly item: RubricItem;
  /** The tests that were left out, and why. */
  readonly omission?: Omission;
  /** Why the item cannot be run. The student may not be at fault. */
  readonly withheld?: Text;
  /** What the teacher has to supply if the item is `withheld`. */
  readonly cause?: Cause;
  /** Why the program cannot earn the item. */
  readonly unimplemented?: Text;
  /** Undefined if the simulator cannot run the program. */
  readonly language: SimulatedLanguage | undefined;
}

/**
 * `crashes`: whether the item's random runs may crash nodes. Throws UsageError if the program is missing or its submission.json
 * is invalid.
 */
export function planItem(
  graded: GradedProgram,
  given: RubricItem,
  network: NetworkKind,
  crashes = true,
): ItemPlan {
  const item = crashes ? given : withoutCrashes(given);
  const submission = programOf(graded, item);
  const overrides = overridesFor(graded, item, submission.manifest, crashes);
  requireGradable({ ...submission, rules: overrides });
  const manifest = { ...submission.manifest, ...overrides };
  const plan: ItemPlan = {
    item,
    language: simulatedLanguage(manifest.run),
    ...programOptions(graded, item, submission, overrides, network),
    ...withheldForTool(manifest),
  };
  if (graded.teacher === undefined) return plan;

  const program = programUnderRubric(graded, item, submission.manifest, overrides, network);
  const fitted = program === undefined ? plan : withApplicableTrials(plan, program, graded);
  if (fitted.withheld !== undefined || fitted.unimplemented !== undefined) return fitted;
  const conflict = conflictWith(manifest, rulesFor(graded.rubric, item).nodes, fitted.item);
  return conflict === undefined ? fitted : { ...fitted, withheld: conflict };
}

/** The fields of the program's manifest that the rubric replaces for this item. */
function overridesFor(
  { rubric, teacher }: GradedProgram,
  item: RubricItem,
  declared: Manifest,
  crashes: boolean,
): Partial<Manifest> {
  const durability = crashes ? {} : { durable: false };
  // A student's own claim must not add faults. A rubric may make it for everyone.
  const unclaimed = {
    ...(declared.survivesPowerLoss === true && { survivesPowerLoss: false }),
    ...(claimsClockSkew(declared) && { survivesClockSkew: false }),
  };
  if (teacher === undefined) return { ...unclaimed, ...durability };
  const { client, ...rules } = rulesFor(rubric, item);
  const adapter = client === undefined ? {} : { client: resolve(teacher.source, client) };
  const options = { ...rules.options, ...item.options };
  const skew = claimsClockSkew({ ...rules, options }) && { survivesClockSkew: true };
  return requiredFields(
    declared,
    { ...unclaimed, ...skew, ...rules, ...adapter, ...durability, options },
    item,
  );
}

/** What the program offers and claims under the rubric's settings. Undefined if those are invalid, which its trials will report. */
function programUnderRubric(
  { rubric, teacher, description }: GradedProgram,
  item: RubricItem,
  declared: Manifest,
  overrides: Partial<Manifest>,
  network: NetworkKind,
): ProgramTraits | undefined {
  const { client, ...rules } = rulesFor(rubric, item);
  const options = { ...overrides.options, ...rules.options, ...item.options };
  const adapter = description?.adapter ?? teacher?.adapters.get(client ?? '');
  return orElse(
    () => declaredProgram({ ...declared, ...rules, ...overrides, options }, network, adapter),
    undefined,
  );
}

/** Leaves out the trials that the program cannot take. If that leaves none, the plan says why. */
function withApplicableTrials(
  plan: ItemPlan,
  program: ProgramTraits,
  { description }: GradedProgram,
): ItemPlan {
  const { omission, isEmpty, lacks, item } = requiredTrials(plan.item, program);
  // An operation that the teacher's description of a program leaves out may still exist.
  if (description !== undefined && lacks.length > 0) {
    const why = message('description.lacks-operation', { operations: lacks.join(', ') });
    return { ...plan, withheld: inEveryLanguage(why), cause: { kind: 'description' } };
  }
  if (isEmpty && lacks.length > 0) return { ...plan, unimplemented: notOffered(lacks) };
  if (isEmpty) return { ...plan, withheld: plan.withheld ?? noTestApplies(omission) };
  return { ...plan, item, ...(omission.tests.length > 0 && { omission }) };
}

/** Empty if this machine has every command that the manifest runs. */
function withheldForTool(manifest: Manifest): Pick<ItemPlan, 'withheld' | 'cause'> {
  const [name] = missingTools(manifest);
  return name === undefined ? {} : { withheld: notInstalled(name), cause: { kind: 'missing', name } };
}

function notInstalled(program: string): Text {
  return {
    en: `${program} is not on the grading machine's PATH. If it is a file in the submission, refer to it as ./${program}`,
    es: `${program} no está en el PATH de la máquina de evaluación. Si es un archivo de la entrega, escribe ./${program}`,
  };
}

function notOffered(operations: readonly string[]): Text {
  return {
    en: `the program does not offer the operation that this item tests (${operations.join(' or ')})`,
    es: `el programa no ofrece la operación que prueba este criterio (${operations.join(' o ')})`,
  };
}

function noTestApplies({ tests }: Omission): Text {
  const reasons = (language: string): string =>
    tests.map(({ name, why }) => `${name} ${textIn(why, language)}`).join('; ');
  return { en: `no test applies: ${reasons('en')}`, es: `ninguna prueba es aplicable: ${reasons('es')}` };
}
