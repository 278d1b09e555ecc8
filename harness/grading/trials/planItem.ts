/**
 * Plans one rubric item for one submission: how its program is run, and which of the item's trials apply.
 *
 * A rubric that Ordeal chose has been fitted to the program already. A teacher's rubric is the same for everybody, so the manifest
 * is built from it, and the program may turn out to need what it does not grant, or to lack what an item tests.
 */
import { resolve } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import type { NetworkKind } from '../../contract/config.ts';
import type { Cause } from '../../contract/cause.ts';
import {
  textIn,
  type Omission,
  type ProgramRules,
  type RubricItem,
  type Text,
} from '../../contract/grading.ts';
import { inEveryLanguage, message } from '../../contract/messages/index.ts';
import { claimsClockSkew, type Manifest, type Submission } from '../../contract/submission.ts';
import type { ProgramTraits } from '../../directed/applicable.ts';
import { overridesOf } from '../../targets/submission/api.ts';
import { takesPeerList } from '../../targets/submission/placeholders.ts';
import { declaredProgram } from '../rubrics/adapt.ts';
import { conflictWith } from '../rubrics/fit.ts';
import { gradedManifest } from '../rubrics/gradedManifest.ts';
import {
  layoutNeeded,
  missingProxy,
  rulesNeeded,
  withholdingFor,
  type Withholding,
} from '../rubrics/needs.ts';
import { requiredTrials, withoutCrashes } from '../rubrics/requirements.ts';
import { uncheckedIn } from '../rubrics/unchecked.ts';
import { simulatedLanguage, type SimulatedLanguage } from '../simulation/language.ts';
import { missingTools } from '../submissions/missingPackages.ts';
import { hasTeachersManifest, programOf, type GradedProgram } from '../submissions/program.ts';
import { rulesFor } from './plan.ts';
import { programOptions, type ProgramOptions } from './programOptions.ts';
import { proxyOfUnitTests } from './testStatement.ts';

export interface ItemPlan extends ProgramOptions {
  /** The item, reduced to the trials that apply. */
  readonly item: RubricItem;
  /** The tests that were left out, and why. */
  readonly omission?: Omission;
  /** Why the item cannot be run. The student may not be at fault. */
  readonly withheld?: Text;
  /** What the teacher has to supply if the item is `withheld`. */
  readonly cause?: Cause;
  /** The program cannot take one of the item's checks, so any points that its trials earn are withheld. */
  readonly unchecked?: Withholding;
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
  const { manifest: own } = submission;
  const { rubric, teacher, description } = graded;
  const isTeachers = hasTeachersManifest(graded, item);
  const rules = rulesUnder(graded, item, crashes);
  const manifest =
    teacher === undefined ? claimedManifest(own, crashes) : gradedManifest(own, rules, item, isTeachers);
  const plan: ItemPlan = {
    item: withOpenSizes(item, manifest),
    language: simulatedLanguage(manifest.run),
    ...programOptions(graded, item, submission, manifest, network),
    ...withheldForTool(manifest),
  };
  const need = ownAdapterIn(submission, rules) ?? (isTeachers ? undefined : needOf(own, graded, item, rules));
  if (need !== undefined) return { ...plan, withheld: need.why, cause: need.cause };
  if (teacher === undefined) return plan;

  const adapter = description?.adapter ?? teacher.adapters.get(rulesFor(rubric, item).client ?? '');
  // The trials of an invalid manifest report what is wrong with it.
  const program = orElse(() => declaredProgram(manifest, network, adapter), undefined);
  const fitted = program === undefined ? plan : withApplicableTrials(plan, program, graded, rules);
  if (fitted.withheld !== undefined || fitted.unimplemented !== undefined) return fitted;
  const conflict = conflictWith(manifest, rules.nodes, fitted.item);
  if (conflict !== undefined) return { ...fitted, withheld: conflict };
  if (program === undefined || isTeachers) return fitted;

  const { name, model, run, proxy } = manifest;
  const plain = gradedManifest({ name, model, run, ...(proxy && { proxy }) }, rules, item);
  const standard = declaredProgram(plain, network, adapter);
  const unchecked = uncheckedIn({ rubric, item, rules, manifest, program, standard });
  return unchecked === undefined ? fitted : { ...fitted, unchecked };
}

/** The rubric's rules as they apply to this item. */
function rulesUnder({ rubric, teacher }: GradedProgram, item: RubricItem, crashes: boolean): ProgramRules {
  const rules = rulesFor(rubric, item);
  const proxy = rules.proxy ?? proxyOfUnitTests(rubric, item.program);
  return {
    ...rules,
    ...(proxy && { proxy }),
    ...(teacher && rules.client !== undefined && { client: resolve(teacher.source, rules.client) }),
    ...(!crashes && { durable: false }),
    options: { ...rules.options, ...item.options },
  };
}

/** For a rubric that was fitted to the program's claims. Those must not add faults, though. */
function claimedManifest(own: Manifest, crashes: boolean): Manifest {
  return {
    ...own,
    ...(own.survivesPowerLoss === true && { survivesPowerLoss: false }),
    ...(own.syncsFolders === true && { syncsFolders: false }),
    ...(claimsClockSkew(own) && { survivesClockSkew: false }),
    ...(!crashes && { durable: false }),
  };
}

/** An adapter runs inside the grader, so none is loaded from a submission's folder. */
function ownAdapterIn({ manifest, manifestFile }: Submission, rules: ProgramRules): Withholding | undefined {
  const { client, protocol } = manifest;
  if (protocol !== undefined && (manifestFile ?? rules.client ?? rules.protocol) === undefined)
    return { why: inEveryLanguage(message('protocol.untrusted')), cause: { kind: 'adapter' } };
  if (client === undefined || (manifestFile ?? rules.client ?? rules.protocol) !== undefined)
    return undefined;
  return { why: inEveryLanguage(message('grading-refuses-adapter', { client })), cause: { kind: 'adapter' } };
}

/** What keeps the program of a student's manifest from running under the rubric. */
function needOf(
  own: Manifest,
  { rubric, teacher }: GradedProgram,
  item: RubricItem,
  rules: ProgramRules,
): Withholding | undefined {
  const grant = teacher === undefined ? layoutNeeded(own, rules) : rulesNeeded(own, rules);
  return withholdingFor('rubric.not-granted', grant, rubric, item) ?? missingProxy(own, rules);
}

/** Its random runs keep their other sizes only if the manifest leaves the size open. */
function withOpenSizes(item: RubricItem, manifest: Manifest): RubricItem {
  const isOpen = (manifest.nodes ?? manifest.random) === undefined && takesPeerList(manifest);
  if (item.random?.variesSize !== true || isOpen) return item;
  return { ...item, random: { ...item.random, variesSize: false } };
}

/** Leaves out the trials that the program cannot take. If that leaves none, the plan says why. */
function withApplicableTrials(
  plan: ItemPlan,
  program: ProgramTraits,
  { description }: GradedProgram,
  rules: ProgramRules,
): ItemPlan {
  const { omission, isEmpty, lacks, item } = requiredTrials(plan.item, program);
  // An operation that the teacher's description of a program leaves out may still exist.
  if (description !== undefined && lacks.length > 0) {
    const why = message('description.lacks-operation', { operations: lacks.join(', ') });
    return { ...plan, withheld: inEveryLanguage(why), cause: { kind: 'description' } };
  }
  // No student can offer an operation that the rubric removes.
  const unoffered = lacks.filter((kind) => overridesOf(rules).operations?.[kind] !== null);
  if (isEmpty && unoffered.length > 0) return { ...plan, unimplemented: notOffered(unoffered) };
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
