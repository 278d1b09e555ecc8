/** Grades a rubric's solution by the whole rubric, as if a student had handed it in. */
import type { SubmissionGrade } from '../contract/grading.ts';
import { grade, type GradeOptions } from './grade.ts';
import { readRubricFiles } from './rubrics/rubricFiles.ts';
import { loadRubric, rubricFolder } from './rubrics/select.ts';
import { solutionProgram } from './solution.ts';

export interface SolutionOptions extends Omit<GradeOptions, 'submissions'> {
  readonly rubric: string;
  readonly out: string;
}

/** Undefined if the rubric names no solution, or if interrupted. Throws UsageError if the solution fails a function. */
export async function gradeSolution(options: SolutionOptions): Promise<SubmissionGrade | undefined> {
  const folder = rubricFolder(options.rubric);
  const { solution } = readRubricFiles(loadRubric(options.rubric), folder);
  if (solution === undefined) return undefined;
  const submissions = [solutionProgram(solution, folder, options.out)];
  const book = await grade({ ...options, submissions, forGradescope: true });
  return book.submissions[0];
}
