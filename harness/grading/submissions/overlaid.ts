/** Makes the copy of a submission that is graded in its place: with the teacher's overlay, and without the teacher's secrets. */
import { realpathSync, rmSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import type { Rubric } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import { layOver, under, type FileCopies, type FileCopy } from '../../targets/submission/overlay.ts';
import { keepPackageScope } from '../../targets/submission/packageScope.ts';
import { copyFolder } from '../../targets/submission/workingCopies.ts';
import { programsOf } from '../trials/plan.ts';

/** The folder around a copy. When students grade their own folder, it lies in the submission. */
export const overlaidName = '.overlaid';

export interface LocatedSubmission {
  readonly folder: string;
  /** The folders of the programs that it has, by their names in the rubric. */
  readonly programFolders: ReadonlyMap<string | undefined, string>;
}

/** The files for one program: those in the overlay's folder of its name, on top of those that are in no such folder. */
export function overlayFor(overlay: FileCopies, { programs = {} }: Rubric, program?: string): FileCopies {
  const common = new Map<string, FileCopy>();
  const own = new Map<string, FileCopy>();
  for (const [path, file] of overlay) {
    const [top = '', ...rest] = path.split(sep);
    if (rest.length === 0 || !Object.hasOwn(programs, top)) common.set(path, file);
    else if (top === program) own.set(join(...rest), file);
  }
  return new Map([...common, ...own]);
}

/** The overlay as it lies in a hand-out, where each program has a folder of its name. */
export function overlayInPlace(overlay: FileCopies, rubric: Rubric): FileCopies {
  const programs = [...programsOf(rubric).keys()];
  return new Map(
    programs.flatMap((program) => [...under(program ?? '', overlayFor(overlay, rubric, program))]),
  );
}

/** Returns the submission itself if a copy would be no different. `out` is the output folder. Throws UsageError. */
export function overlaid(
  submission: LocatedSubmission,
  rubric: Rubric,
  { overlay, secrets }: { readonly overlay: FileCopies; readonly secrets: readonly string[] },
  { out, name }: { readonly out: string; readonly name: string },
): LocatedSubmission {
  const original = realpathSync(submission.folder);
  const touchesSecret = secrets.some((secret) => contains(original, secret) || contains(secret, original));
  if (overlay.size === 0 && !touchesSecret) return submission;

  const folder = join(out, 'submissions', name, overlaidName, name);
  // The teacher may be grading the copy that an earlier grading made.
  if (!contains(folder, submission.folder)) {
    rmSync(dirname(folder), { recursive: true, force: true, maxRetries: 5 });
    copyFolder(original, folder, [out, join(out, 'submissions'), ...secrets]);
    keepPackageScope(original, dirname(folder));
  }
  const programFolders = new Map<string | undefined, string>();
  for (const [program, link] of submission.programFolders) {
    const target = realpathSync(link);
    if (!contains(original, target)) throw new UsageError(message('link-outside', { link, target }));
    const path = relative(original, target);
    layOver(folder, under(path, overlayFor(overlay, rubric, program)));
    programFolders.set(program, join(folder, path));
  }
  return { folder, programFolders };
}
