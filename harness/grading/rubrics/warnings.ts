/** What the teacher is told about a rubric before a grading and in its dry run, although the grading can go on. */
import type { Rubric } from '../../contract/grading.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import type { SubmissionSource } from '../submissions/discover.ts';
import { filesOf } from '../submissions/replacedWork.ts';
import type { EquippedSubmission } from '../toolchain/toolchain.ts';
import { functionsOf } from './functions.ts';
import type { TeacherFiles } from './teacherFiles.ts';
import { whyNoNamespaces } from '../../runtime/netns/machine.ts';
import { runtimeOf } from '../trials/plan.ts';

/** `pending` are those of the `found` submissions that are about to be graded. */
export function warningsAbout(
  rubric: Rubric,
  teacher: TeacherFiles,
  found: readonly SubmissionSource[],
  pending: readonly EquippedSubmission[],
): readonly Phrase[] {
  // A student grades their own folder by the rubric in it, which never names a solution.
  const isHandout = found.every(({ path }) => contains(path, teacher.source));
  const lacksSolution = rubric.solution === undefined && functionsOf(rubric).length > 0 && !isHandout;
  return [
    ...(lacksSolution ? [message('rubric.no-solution')] : []),
    ...addressWarnings(rubric),
    ...pathWarnings(pending),
    ...overlayWarnings(pending),
  ];
}

/** Empty unless a function may run on real processes without namespaces. */
export function addressWarnings(rubric: Rubric): readonly Phrase[] {
  const items = rubric.items.filter((item) => runtimeOf(rubric, item) !== 'sim');
  if (functionsOf({ items }).length === 0 || whyNoNamespaces() === null) return [];
  return [message('rubric.without-namespaces')];
}

/** A starter in the overlay may replace only part of each program, which withholds nothing. */
function overlayWarnings(pending: readonly EquippedSubmission[]): readonly Phrase[] {
  const changed = pending.flatMap(
    ({ replacements }) => replacements?.find(({ files }) => files.length > 0) ?? [],
  );
  if (changed.length === 0) return [];
  return [
    message('rubric.replaces-files', {
      files: filesOf(changed[0]!),
      count: changed.length,
      total: pending.length,
    }),
  ];
}

/** One for each path. */
function pathWarnings(pending: readonly EquippedSubmission[]): readonly Phrase[] {
  const bySubmission = pending.map(({ programs }) =>
    [...programs.values()].flatMap(({ unreachable = [] }) => unreachable),
  );
  const reasons = new Map(bySubmission.flat().map(({ path, why }) => [path, why]));
  return [...reasons].map(([path, why]) => {
    const count = bySubmission.filter((paths) => paths.some((one) => one.path === path)).length;
    return message('rubric.path-withholds', { why, count, total: pending.length });
  });
}
