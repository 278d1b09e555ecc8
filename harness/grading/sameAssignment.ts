/** Works out the assignment of a grading, and compares it with that of its output folder. */
import { dirname, resolve } from 'node:path';
import type { Rubric } from '../contract/grading.ts';
import { withTemporaryFolder } from '../runtime/temporaryFolder.ts';
import { assignmentOf, isAllNewWork, isSameAssignment, type Assignment } from './assignment.ts';
import { assignmentIn, otherAssignment } from './exports/folderOwner.ts';
import { locateRubric, rubricFolder } from './rubrics/select.ts';
import { stageTeacherFiles } from './rubrics/teacherFiles.ts';
import { findSubmissions } from './submissions/classDownload.ts';
import type { SubmissionSource } from './submissions/discover.ts';
import { prepareSubmission, type PreparedSubmission } from './submissions/prepare.ts';
import { layoutFor } from './submissions/program.ts';
import { networkOf, type TrialOptions } from './trials/trialOptions.ts';
import { builtInUnitFolder } from './units/index.ts';

/** As in `GradeOptions`. */
interface Settings {
  readonly submissions: readonly string[];
  readonly rubric?: string;
  readonly only?: string;
  readonly forGradescope?: boolean;
  readonly ownsOut?: boolean;
  readonly out?: string;
  readonly signal?: AbortSignal | undefined;
}

/** Throws UsageError if `out` has the results of another assignment. Writes nothing there. */
export async function requireSameAssignment(
  out: string,
  rubric: Rubric | undefined,
  isolation: TrialOptions,
  options: Settings,
): Promise<void> {
  const earlier = assignmentIn(out);
  if (earlier === undefined || options.ownsOut === true) return;
  // Mostly the teacher's own rubric settles it, and the submissions need not be read twice.
  const stated = rubric && assignmentFor(rubric, [], [], options);
  const isUntitled = stated === undefined || stated.builtIn !== undefined;
  if (!isUntitled && isSameAssignment(earlier, stated)) return;
  const now = await withTemporaryFolder('ordeal-assignment-', async (scratch) => {
    const teacher = rubric && (await stageTeacherFiles(rubric, rubricFolder(options.rubric), scratch));
    const layout = layoutFor(rubric, teacher?.overlay);
    const single = options.forGradescope === true;
    const { submissions } = await findSubmissions(options.submissions, {
      layout,
      out,
      scratch,
      single,
      signal: options.signal,
    });
    const prepared: PreparedSubmission[] = [];
    for (const source of submissions)
      prepared.push(
        await prepareSubmission(
          source,
          rubric,
          scratch,
          networkOf(isolation),
          submissions,
          teacher,
          options.signal,
        ),
      );
    return assignmentFor(rubric, submissions, prepared, options);
  });
  // Without a rubric, `--only` may add a submission from anywhere.
  const isAddition = rubric === undefined && options.only !== undefined;
  const isSame = isSameAssignment(earlier, isAddition ? { ...now, sources: undefined } : now);
  // A built-in rubric has the same title in every lab.
  if (!isSame || (isUntitled && options.only === undefined && isAllNewWork(earlier, now)))
    throw otherAssignment(options.out ?? 'grades', earlier);
}

/** `found` are the submissions at the given paths, and `prepared` those of them that have been read. */
export function assignmentFor(
  rubric: Rubric | undefined,
  found: readonly SubmissionSource[],
  prepared: readonly PreparedSubmission[],
  options: Settings,
): Assignment {
  if (rubric !== undefined) {
    const given = options.rubric!;
    const source = locateRubric(given);
    return 'file' in source && source.folder !== builtInUnitFolder(given)
      ? assignmentOf([rubric], prepared, [resolve(source.file)])
      : { ...assignmentOf([rubric], prepared, []), builtIn: given };
  }
  // `class/*` and `class` name the same class.
  const folders = options.submissions
    .map((path) => resolve(path))
    .map((path) => (found.some((source) => source.path === path) ? dirname(path) : path));
  // An unreadable submission has only a guessed rubric.
  const own = prepared.flatMap((one) =>
    (one.problem ?? one.withheld) === undefined ? (one.rubric ?? []) : [],
  );
  return assignmentOf(own, prepared, [...new Set(folders)]);
}
