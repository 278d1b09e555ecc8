/**
 * Assigns a rubric to every submission. An unreadable submission gets the rubric of its classmates, so that scores
 * are comparable.
 */
import type { Rubric } from '../../contract/grading.ts';
import { rubrics } from '../rubrics/builtin/index.ts';
import { starts } from '../rubrics/builtin/sharedItems.ts';
import { rubricHash } from '../rubrics/identity.ts';
import type { TeacherFiles } from '../rubrics/teacherFiles.ts';
import type { PreparedSubmission } from './prepare.ts';
import { programOf } from './program.ts';
import { orElse } from '../../base/orElse.ts';
import type { Work } from '../rubrics/budget.ts';
import { simulatedLanguage } from '../simulation/language.ts';

export interface GradableSubmission extends PreparedSubmission {
  readonly rubric: Rubric;
  readonly teacher?: TeacherFiles | undefined;
}

/** Used when no submission in the class names a model. */
const fallback: Rubric = {
  title: { en: 'No rubric: the model is unknown', es: 'Sin rúbrica: se desconoce el modelo' },
  items: [{ ...starts('write-and-read'), points: 100 }],
};

/** An unreadable submission gets the most common rubric of its model or, failing that, of the class. */
export function assignRubrics(all: readonly PreparedSubmission[]): readonly GradableSubmission[] {
  const known = all.flatMap(({ rubric }) => rubric ?? []);
  const forModel = (model: string): Rubric | undefined =>
    mostCommon(known.filter((rubric) => rubric.model === model)) ?? rubrics[model];
  const chosen = all.map(
    ({ rubric, model }) => rubric ?? (model === undefined ? undefined : forModel(model)),
  );
  const common = mostCommon(chosen.flatMap((rubric) => rubric ?? [])) ?? fallback;
  return all.map((one, at) => ({ ...one, rubric: chosen[at] ?? common }));
}

function mostCommon(all: readonly Rubric[]): Rubric | undefined {
  const hashes = all.map(rubricHash);
  const counts = hashes.map((hash) => hashes.filter((other) => other === hash).length);
  return all[counts.indexOf(Math.max(...counts))];
}

/** For time estimates: a submission that cannot be run takes no time. */
export function workOf(submissions: readonly GradableSubmission[], workers: number): readonly Work[] {
  return submissions.flatMap((submission) => {
    const { rubric, problem, withheld } = submission;
    const [item] = rubric.items;
    if ((problem ?? withheld) !== undefined || item === undefined) return [];
    const run = orElse(() => programOf(submission, item).manifest.run, []);
    return [{ rubric, workers, language: simulatedLanguage(run) }];
  });
}

/** Whether one of its programs starts from a file of its own, such as `./run.sh`, and not from an installed command. */
export function executesOwnFile(submission: GradableSubmission): boolean {
  const { rubric, problem, withheld } = submission;
  if ((problem ?? withheld) !== undefined) return false;
  return [...new Map(rubric.items.map((item) => [item.program, item])).values()].some((item) => {
    const [command = ''] = orElse(() => programOf(submission, item).manifest.run, []);
    return command.includes('/') && !command.startsWith('/');
  });
}
