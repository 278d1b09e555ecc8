/** Plans one rubric item for one submission: the program, its manifest overrides and the trials. */
import { basename, join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { NetworkKind } from '../../contract/config.ts';
import { textIn, type Cause, type Omission, type RubricItem, type Text } from '../../contract/grading.ts';
import { orElse } from '../../base/orElse.ts';
import type { Manifest, Submission } from '../../contract/submission.ts';
import { hasOwnOverlay, requireGradable } from '../../targets/submission/trust.ts';
import { declaredProgram } from '../rubrics/adapt.ts';
import { conflictWith } from '../rubrics/fit.ts';
import { requiredFields, requiredTrials, withoutCrashes } from '../rubrics/requirements.ts';
import { simulatedLanguage, type SimulatedLanguage } from '../simulation/language.ts';
import { withoutWrappers } from '../submissions/folders.ts';
import { missingTools } from '../submissions/missingPackages.ts';
import { programOf, type GradedProgram } from '../submissions/program.ts';
import { rulesFor } from './plan.ts';
import type { TrialOptions } from './trialOptions.ts';
import { isFunction } from '../rubrics/functions.ts';
import { inEveryLanguage, message } from '../../contract/messages/index.ts';
import { descriptionCopyName } from '../submissions/description.ts';

export interface ItemPlan {
  /** The item, reduced to the trials that apply. */
  readonly item: RubricItem;
  readonly program: TrialOptions;
  /** The equivalent of `program` in the student's folder, which also holds the files of the hand-out. */
  readonly studentOptions: TrialOptions;
  readonly omission?: Omission;
  /** Why the item cannot be run. The student may not be at fault. */
  readonly withheld?: Text;
  readonly cause?: Cause;
  /** Why the program cannot earn the item. */
  readonly unimplemented?: Text;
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
  const { folder, rubric, teacher, description } = graded;
  const item = crashes ? given : withoutCrashes(given);
  const durability = crashes ? {} : { durable: false };
  const submission = programOf(graded, item);
  const path = studentPath(folder, submission.folder, item.program);
  if (teacher === undefined) return basePlan(item, submission, durability, network, { path });
  const { client, ...itemRules } = rulesFor(rubric, item);
  const options = { ...itemRules.options, ...item.options };
  const adapterPath = client === undefined ? {} : { client: resolve(teacher.source, client) };
  const required = { ...itemRules, ...adapterPath, ...durability, options };
  const fields = requiredFields(submission.manifest, required, item);
  const testFolder = item.tests?.some(isFunction) === true ? teacher.source : undefined;
  const manifestFolder = description && descriptionCopyName;
  const plan = basePlan(item, submission, fields, network, { path, client, testFolder, manifestFolder });

  const manifest = { ...submission.manifest, ...itemRules, ...fields };
  const chosen = { ...fields.options, ...options };
  const adapter = description?.adapter ?? teacher.adapters.get(client ?? '');
  const program = orElse(
    () => declaredProgram({ ...manifest, options: chosen }, network, adapter),
    undefined,
  );
  const unlessInConflict = (planned: ItemPlan): ItemPlan => {
    const conflict = conflictWith({ ...submission.manifest, ...fields }, itemRules.nodes, planned.item);
    return conflict === undefined ? planned : { withheld: conflict, ...planned };
  };
  if (program === undefined) return unlessInConflict(plan);
  const { omission, isEmpty, lacks, item: applicable } = requiredTrials(item, program);
  // What the teacher has not described neither spares a test nor shows that the program lacks it.
  if (description !== undefined && lacks.length > 0) {
    const why = message('description.lacks-operation', { operations: lacks.join(', ') });
    return { ...plan, withheld: inEveryLanguage(why), cause: { kind: 'description' } };
  }
  if (isEmpty && lacks.length > 0) return { ...plan, unimplemented: notOffered(lacks) };
  if (isEmpty) return { withheld: noTestApplies(omission), ...plan };
  return unlessInConflict({ ...plan, item: applicable, ...(omission.tests.length > 0 && { omission }) });
}

/** Students run a single program from its own folder, and one of several from the folder that holds them all. */
function studentPath(root: string, folder: string, program: string | undefined): string {
  const path = program === undefined ? '' : relative(withoutWrappers(root, [program]), folder);
  return path === '' ? '.' : `./${path}`;
}

interface Places {
  /** Where the student has the program. */
  readonly path: string;
  /** Where the student has the teacher's manifest. Default: the current folder. */
  readonly manifestFolder?: string | undefined;
  /** The teacher's adapter, as written in the rubric. */
  readonly client?: string | undefined;
  /** The rubric's folder, if the item has functions. */
  readonly testFolder?: string | undefined;
}

function basePlan(
  item: RubricItem,
  submission: Submission,
  fields: Partial<Manifest>,
  network: NetworkKind,
  { path, client, testFolder, manifestFolder = '.' }: Places,
): ItemPlan {
  requireGradable({ ...submission, rules: fields });
  const { folder, manifestFile } = submission;
  const manifest = { ...submission.manifest, ...fields };
  const rules = {
    ...changedFields(fields, submission.manifest),
    ...(hasOwnOverlay(submission) && { overlay: null }),
  };
  const asFlag = (value: object): TrialOptions =>
    Object.keys(value).length > 0 ? { rules: JSON.stringify(value) } : {};
  const [missing] = missingTools(manifest);
  return {
    item,
    language: simulatedLanguage(manifest.run),
    program: {
      submission: folder,
      ...(manifestFile !== undefined && { manifest: manifestFile }),
      ...(testFolder !== undefined && { testFolder }),
      ...asFlag(rules),
    },
    studentOptions: {
      submission: path,
      ...(manifestFile !== undefined && { manifest: join(manifestFolder, basename(manifestFile)) }),
      ...asFlag({
        ...rules,
        ...(rules.client !== undefined && { client }),
      }),
      // Without namespaces, the links between hard-coded ports cannot be cut.
      ...(network === 'netns' && manifest.ports !== undefined && { network }),
    },
    ...(missing !== undefined && {
      withheld: notInstalled(missing),
      cause: { kind: 'missing', name: missing },
    }),
  };
}

/** The fields that differ from the declared manifest. Keeps reproduction commands short. */
function changedFields(fields: Partial<Manifest>, declared: Manifest): Partial<Manifest> {
  const current: Readonly<Record<string, unknown>> = { durable: true, ...declared };
  return Object.fromEntries(
    Object.entries(fields).filter(([name, value]) => !isDeepStrictEqual(value, current[name])),
  );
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
