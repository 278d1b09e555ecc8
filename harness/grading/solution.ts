/** A rubric's solution shows that its functions are right. It has to pass all of them before anyone is graded. */
import { realpathSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { orElse } from '../base/orElse.ts';
import { UsageError } from '../contract/exit.ts';
import {
  decidingTrial,
  textIn,
  type ItemGrade,
  type Rubric,
  type RubricItem,
  type SubmissionGrade,
} from '../contract/grading.ts';
import { joined, localized, message, phrase, type Phrase } from '../contract/messages/index.ts';
import { contains } from '../runtime/sandbox/toolFolders.ts';
import { layOver, readOverlay } from '../targets/submission/overlay.ts';
import { isFunction } from './rubrics/functions.ts';
import type { TeacherFiles } from './rubrics/teacherFiles.ts';
import type { FoundClass } from './submissions/classDownload.ts';
import type { SubmissionSource } from './submissions/discover.ts';
import { isUnit } from './units/index.ts';
import { isFolder } from './submissions/folders.ts';
import { addressWarnings } from './rubrics/warnings.ts';

/** Where a grading into `out` keeps the solution's copy, journal and runs. No search for submissions enters a hidden folder. */
export function solutionOutput(out: string): string {
  return join(out, '.solution');
}

/** The teacher's secrets, and the places that may hold copies of them: the solution's runs and Git's history. */
export function secretsDuringGrading(teacher: TeacherFiles | undefined, out: string): readonly string[] {
  if (teacher === undefined || teacher.secrets.length === 0) return [];
  const repositories = new Set(teacher.secrets.flatMap(repositoriesAbove));
  return [...teacher.secrets, solutionOutput(realpathSync(out)), ...repositories];
}

function repositoriesAbove(path: string): readonly string[] {
  const parent = dirname(path);
  if (parent === path) return [];
  return [join(parent, '.git'), ...repositoriesAbove(parent)].filter(isFolder);
}

/** The solution's folder. A unit's solution goes on top of its starter, so that one is put together in `scratch`. */
export function solutionProgram(solution: string, rubricFolder: string, scratch: string): string {
  if (!isUnit(rubricFolder) || solution !== join(realpathSync(rubricFolder), 'solution')) return solution;
  const whole = join(scratch, 'unit', 'solution');
  rmSync(whole, { recursive: true, force: true });
  for (const part of [join(rubricFolder, 'starter'), solution]) layOver(whole, readOverlay(part));
  return whole;
}

/** One item for each function of each item, under that item's settings. No policy or requirement then spares a function. */
export function rubricOfFunctions(rubric: Rubric): Rubric {
  const items = rubric.items.flatMap(({ id, tests = [], program, options, runtime }) =>
    tests.filter(isFunction).map((test, at): RubricItem => ({
      id: `${id}.${at + 1}`,
      title: test,
      points: 1,
      tests: [test],
      ...(program !== undefined && { program }),
      ...(options && { options }),
      ...(runtime && { runtime }),
    })),
  );
  return { ...rubric, items };
}

/** Takes the solution's grade by `rubricOfFunctions`, whose runs are in `out`. Throws UsageError. */
export function requirePassed(
  { items, problem }: SubmissionGrade,
  rubric: Rubric,
  out: string,
  language: string,
): void {
  const failed = items.filter(({ status }) => status !== 'passed');
  if (failed.length === 0) return;
  const reasons =
    problem === undefined
      ? failed.flatMap((item) => failureLines(item, out, language))
      : [localized(problem, language).explanation];
  throw new UsageError(
    joined([message('rubric.solution-fails'), ...reasons, ...addressWarnings(rubric)], '\n  '),
  );
}

function failureLines(item: ItemGrade, out: string, language: string): readonly Phrase[] {
  const { title, why = '', trials, status } = localized(item, language);
  const reason = `${textIn(title, language)}: ${textIn(why, language)}`;
  const evidence = decidingTrial(trials, status === 'withheld')?.evidence;
  if (evidence === undefined) return [reason];
  return [reason, phrase`  ${message('rubric.solution-run', { folder: join(out, evidence) })}`];
}

/** The teacher's own folders among a class are left over. A solution that is given alone is graded like any program. */
export function withoutTeachersFolders(found: FoundClass, rubric: Rubric, teacher: TeacherFiles): FoundClass {
  if (found.submissions.length === 1) return found;
  const paths = [
    ...teacher.published.files.keys(),
    ...teacher.hidden.files.keys(),
    rubric.overlay ?? [],
    rubric.starter ?? [],
  ].flat();
  const source = realpathSync(teacher.source);
  const isTeachers = ({ path }: SubmissionSource): boolean => {
    const folder = orElse(() => realpathSync(path), path);
    if (teacher.solution !== undefined && contains(folder, teacher.solution)) return true;
    // A folder with the rubric in it may be a hand-out, which is a program too.
    return !contains(folder, source) && paths.some((own) => contains(folder, join(source, own)));
  };
  const own = found.submissions.filter(isTeachers);
  return {
    ...found,
    submissions: found.submissions.filter((submission) => !own.includes(submission)),
    leftOver: [...found.leftOver, ...own.map(({ path }) => ({ name: basename(path) }))],
  };
}
