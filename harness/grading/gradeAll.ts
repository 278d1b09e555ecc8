/** Grades prepared submissions side by side, with one journal. */
import { join } from 'node:path';
import type { SubmissionGrade } from '../contract/grading.ts';
import { isLanguage } from '../contract/language.ts';
import { capacityFor, lanesOf, type Capacity } from './capacity.ts';
import { gradeSubmission } from './gradeSubmission.ts';
import type { JobOptions } from './jobs.ts';
import { estimatedWallSeconds } from './rubrics/budget.ts';
import { Scheduler } from './scheduler.ts';
import { workOf, type GradableSubmission } from './submissions/assignRubrics.ts';
import type { EquippedSubmission } from './toolchain/toolchain.ts';
import { Journal } from './trials/journal.ts';
import type { TrialContext } from './trials/runTrial.ts';
import type { TrialOptions } from './trials/trialOptions.ts';

/** As in `GradeOptions`. */
interface Settings extends JobOptions {
  readonly rerunFailed?: boolean;
  readonly untilLoss?: boolean | undefined;
  readonly language?: string;
}

/** Wall time in seconds. */
export function estimateFor(submissions: readonly GradableSubmission[], capacity: Capacity): number {
  const { lanes, workers } = lanesOf(capacity, submissions.length);
  return estimatedWallSeconds(workOf(submissions, workers), lanes);
}

export async function gradeAll(
  submissions: readonly EquippedSubmission[],
  { out, deadline }: Pick<TrialContext, 'out' | 'deadline'>,
  isolation: TrialOptions,
  { jobs, rerunFailed = false, untilLoss, language = 'en', signal, onProgress }: Settings,
): Promise<readonly SubmissionGrade[]> {
  const total = submissions.length;
  const capacity = capacityFor(jobs);
  const scheduler = new Scheduler(capacity);
  const { lanes, workers } = lanesOf(capacity, total);
  onProgress?.({ kind: 'grading', total, seconds: estimateFor(submissions, capacity) });
  const journal = new Journal(join(out, 'journal.jsonl'), { rerunFailed });
  const grades: SubmissionGrade[] = [];
  try {
    await scheduler.runAll(submissions, signal, async (submission) => {
      onProgress?.({ kind: 'submission', name: submission.name, done: grades.length, total });
      let unreportedSeconds = estimatedWallSeconds(workOf([submission], workers), 1);
      const advance = (seconds: number, hasRun: boolean): void => {
        unreportedSeconds -= seconds;
        onProgress?.({ kind: 'advance', seconds: seconds / lanes, hasRun });
      };
      const graded = await gradeSubmission(submission, isolation, {
        out,
        deadline,
        journal,
        signal,
        runners: scheduler,
        workers,
        untilLoss,
        reportLanguage: isLanguage(language) ? language : 'en',
        onTrial: advance,
      });
      // The estimate includes trials that turn out not to apply to the program.
      if (unreportedSeconds > 0) advance(unreportedSeconds, false);
      if (graded !== undefined) grades.push(graded);
    });
  } finally {
    journal.close();
  }
  return grades;
}
