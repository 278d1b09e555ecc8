/** Finds the program within a submission that a rubric item tests. */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { models } from '../../../nodes/index.ts';
import { UsageError } from '../../contract/exit.ts';
import type { ProgramRules, Rubric, RubricItem } from '../../contract/grading.ts';
import type { Submission } from '../../contract/submission.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';
import { manifestFileName } from '../rubrics/teacherFiles.ts';
import { programsOf, rulesFor } from '../trials/plan.ts';
import { foldersIn, namesIn, withoutWrappers } from './folders.ts';

/**
 * `manifests` is the folder of manifests supplied by the rubric. Throws UsageError if the program is missing or
 * invalid.
 */
export function programOf(root: string, rubric: Rubric, item: RubricItem, manifests = ''): Submission {
  const { program } = item;
  const rules = rulesFor(rubric, item);
  const read = (folder: string): Submission =>
    rules.run === undefined
      ? readSubmission(withoutWrappers(folder), models)
      : readSubmission(codeFolder(folder, rules), models, join(manifests, manifestFileName(program)));
  if (program === undefined) return read(root);
  const folder = withoutWrappers(root, Object.keys(rubric.programs ?? {}));
  const folders = foldersIn(folder).map((name) => join(folder, name));
  const named = folders.find((path) => basename(path).toLowerCase() === program.toLowerCase());
  if (named !== undefined) return read(named);
  const wanted = rubric.programs?.[program]?.model ?? program;
  const found = [folder, ...folders]
    .filter((candidate) => existsSync(join(candidate, 'submission.json')))
    .find((candidate) => readSubmission(candidate, models).manifest.model === wanted);
  if (found !== undefined) return read(found);
  throw new UsageError(
    `the ${program} program is missing: expected a folder named ${program}, or a submission.json with "model": "${wanted}"`,
  );
}

/** The command arguments that may be paths inside the program's folder. */
export function pathsIn({ run, build, leader, proxy }: ProgramRules): readonly string[] {
  return [run, build, leader?.run, proxy?.run]
    .flatMap((command = []) => command.filter((word, at) => at > 0 || word.includes('/')))
    .map((word) => word.replace(/^\.\//, ''))
    .filter((word) => /^[^-./{]/.test(word));
}

/** Files that build tools read implicitly. */
const buildFiles: readonly string[] = ['Makefile', 'go.mod', 'Cargo.toml', 'pom.xml', 'build.gradle'];

function filesOf(rules: ProgramRules): readonly string[] {
  return rules.run === undefined ? [] : [...pathsIn(rules), ...(rules.build === undefined ? [] : buildFiles)];
}

/** The paths that identify a program's folder if the rubric supplies its manifest. */
export function programFiles(rubric: Rubric): readonly string[] {
  return [...programsOf(rubric).values()].flatMap(filesOf);
}

/** Maximum depth at which to search a submission for the code. */
const depthMax = 3;

/** The outermost folder that contains a file referenced by the commands. */
function codeFolder(root: string, rules: ProgramRules): string {
  const names = filesOf(rules).map((path) => path.split('/', 1)[0]);
  let level = [root];
  for (let depth = 0; depth <= depthMax; depth++) {
    const found = level.find((folder) => namesIn(folder).some((name) => names.includes(name)));
    if (found !== undefined) return found;
    level = level.flatMap((folder) => foldersIn(folder).map((name) => join(folder, name)));
  }
  return withoutWrappers(root);
}
