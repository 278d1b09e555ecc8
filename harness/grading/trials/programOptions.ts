/**
 * The command-line options that name a submission's program and impose a rubric's settings on it. They come in two forms: the
 * grader's, with the paths of its machine, and the student's, for the commands that a report prints.
 */
import { basename, join, relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { NetworkKind } from '../../contract/config.ts';
import type { RubricItem } from '../../contract/grading.ts';
import { guessedModels, type Manifest, type Submission } from '../../contract/submission.ts';
import { hasOwnOverlay } from '../../targets/submission/trust.ts';
import { isFunction } from '../rubrics/functions.ts';
import { descriptionCopyName } from '../submissions/description.ts';
import { withoutWrappers } from '../submissions/folders.ts';
import type { GradedProgram } from '../submissions/program.ts';
import { rulesFor } from './plan.ts';
import type { TrialOptions } from './trialOptions.ts';

export interface ProgramOptions {
  /** What the grader passes to every trial of the item. */
  readonly program: TrialOptions;
  /** The equivalent of `program` in the student's folder, which also holds the files of the hand-out. */
  readonly studentOptions: TrialOptions;
}

/** `wanted` is the manifest by which the submission is graded. */
export function programOptions(
  graded: GradedProgram,
  item: RubricItem,
  submission: Submission,
  wanted: Manifest,
  network: NetworkKind,
): ProgramOptions {
  const { rubric, teacher, description } = graded;
  const { folder, manifest, manifestFile } = submission;
  const { random } = manifest;
  const { model } = rulesFor(rubric, item);
  const rules: Readonly<Record<string, unknown>> = {
    // Directed tests ignore `random`, so their commands need not remove it.
    ...changedFields({ ...(random && item.random === undefined && { random }), ...wanted }, manifest),
    ...(wanted.proxy && guessedModels.has(model) && { model }),
    ...(hasOwnOverlay(submission) && { overlay: null }),
  };
  const testFolder = item.tests?.some(isFunction) === true ? teacher?.source : undefined;
  const program = {
    submission: folder,
    ...(manifestFile !== undefined && { manifest: manifestFile }),
    ...(testFolder !== undefined && { testFolder }),
    ...rulesOption(rules),
  };

  // The hand-out has the teacher's adapter under the relative path that the rubric gives.
  const studentRules =
    rules['client'] === undefined ? rules : { ...rules, client: rulesFor(rubric, item).client };
  const manifestFolder = teacher !== undefined && description !== undefined ? descriptionCopyName : '.';
  // Without namespaces, the links between hard-coded ports cannot be cut.
  const needsNamespaces = network === 'netns' && wanted.ports !== undefined;
  const studentOptions = {
    submission: studentPath(graded.folder, folder, item.program),
    ...(manifestFile !== undefined && { manifest: join(manifestFolder, basename(manifestFile)) }),
    ...rulesOption(studentRules),
    ...(needsNamespaces && { network }),
  };
  return { program, studentOptions };
}

/** The value of `--rules` that turns the declared manifest into the wanted one. A field to remove is null. */
export function changedFields(wanted: Manifest, declared: Manifest): Readonly<Record<string, unknown>> {
  const withDefaults = (manifest: Manifest): Readonly<Record<string, unknown>> => ({
    durable: true,
    ...manifest,
    ...(manifest.proxy && { proxy: { count: 1, ...manifest.proxy } }),
  });
  const [before, after] = [withDefaults(declared), withDefaults(wanted)];
  return Object.fromEntries(
    Object.keys({ ...after, ...before })
      .filter((name) => !isDeepStrictEqual(after[name], before[name]))
      .map((name) => [name, after[name] ?? null]),
  );
}

function rulesOption(rules: object): TrialOptions {
  return Object.keys(rules).length > 0 ? { rules: JSON.stringify(rules) } : {};
}

/** Students run a single program from its own folder, and one of several from the folder that holds them all. */
function studentPath(root: string, folder: string, program: string | undefined): string {
  const path = program === undefined ? '' : relative(withoutWrappers(root, [program]), folder);
  return path === '' ? '.' : `./${path}`;
}
