/**
 * Grades a rubric's solution as its autograder would: from the archive's files alone, and without a sandbox. The image cannot do
 * this, because submissions could read a solution there.
 */
import { existsSync, realpathSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { textIn, type Rubric, type SubmissionGrade } from '../../contract/grading.ts';
import { localized, message, phraseOfError, type Phrase } from '../../contract/messages/index.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import { grade, type GradeOptions } from '../grade.ts';
import type { JobOptions } from '../jobs.ts';
import type { RubricSource } from '../rubrics/select.ts';
import { writeFiles } from '../rubrics/teacherFiles.ts';
import { solutionProgram } from '../solution.ts';
import { packageFoldersOf } from '../submissions/namedPackages.ts';
import { Toolchain } from '../toolchain/toolchain.ts';
import { lacksSoftware } from './starterCheck.ts';
import { unitSubmission } from './unitSubmission.ts';

interface Assignment {
  readonly rubric: Rubric;
  readonly source: RubricSource;
  /** A temporary folder with the archive's files. */
  readonly archive: string;
}

/** Returns a warning if there is no solution, or this machine cannot run it. Throws UsageError if it does not pass every item. */
export function checkSolution(
  assignment: Assignment,
  options: JobOptions & Pick<GradeOptions, 'language'>,
): Promise<Phrase | undefined> {
  const { rubric, source, archive } = assignment;
  const { signal, onProgress, language = 'en' } = options;
  return withTemporaryFolder('ordeal-solution-', async (scratch) => {
    const solution = solutionFolder(assignment, scratch);
    if (solution === undefined) return message('export.no-solution');
    const why = unmetToolchain(rubric);
    if (why !== undefined) return message('export.unchecked', { why });
    linkPackages(source.folder, archive);
    const { submissions } = await grade({
      submissions: [solution],
      rubric: join(archive, 'rubric.yaml'),
      out: join(scratch, 'grades'),
      forGradescope: true,
      unsafeNoSandbox: true,
      language,
      signal,
      onProgress,
    });
    // An interrupted grading has no result.
    const [graded] = submissions;
    return graded && requirePass(graded, language);
  });
}

/** A unit's solution is only part of a program, so it is assembled in `scratch`. */
function solutionFolder({ rubric, source }: Assignment, scratch: string): string | undefined {
  if (rubric.solution !== undefined)
    return solutionProgram(realpathSync(resolve(source.folder, rubric.solution)), source.folder, scratch);
  const files = unitSubmission(source, 'solution');
  if (files === undefined) return undefined;
  const folder = join(scratch, 'solution');
  writeFiles(folder, files);
  return folder;
}

function unmetToolchain(rubric: Rubric): Phrase | undefined {
  try {
    new Toolchain(rubric, false).requireStated();
    return undefined;
  } catch (error) {
    if (error instanceof UsageError) return phraseOfError(error);
    throw error;
  }
}

/** The npm packages that are nearest to the rubric take the place of the image's. */
function linkPackages(rubricFolder: string, archive: string): void {
  const installed = packageFoldersOf(resolve(rubricFolder, 'rubric.yaml')).find((folder) =>
    existsSync(folder),
  );
  const link = join(archive, 'node_modules');
  if (installed !== undefined && !existsSync(link)) symlinkSync(installed, link);
}

/** A package that this machine lacks says nothing about the image, so it gives only a warning. */
function requirePass({ items, score, max }: SubmissionGrade, language: string): Phrase | undefined {
  const unpassed = items.filter(({ status }) => status !== 'passed').map((item) => localized(item, language));
  const failed = unpassed.find((each) => !lacksSoftware(each));
  const item = failed ?? unpassed[0];
  if (item === undefined) return undefined;
  const why = textIn(item.why ?? '', language);
  if (failed === undefined) return message('export.unchecked', { why });
  throw new UsageError(message('export.solution-fails', { score: `${score}/${max}`, id: item.id, why }));
}
