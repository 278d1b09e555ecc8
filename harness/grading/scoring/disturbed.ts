/**
 * Withholds what a program has earned while one of its trials is void: a disturbance left it without a result, also when it was
 * repeated. That trial might have cost any item, by a violation that the item owns, by a broken promise, or by failing a
 * prerequisite. A program can disturb a trial itself, so no such points may count. What it has lost stays lost.
 */
import type { GradedTrial, ItemGrade } from '../../contract/grading.ts';
import { withEarningsWithheld } from './itemGrade.ts';
import type { Paper, TrialRecord } from './paper.ts';

export function isVoid({ outcome, cause }: GradedTrial): boolean {
  return outcome === 'disturbed' && cause?.kind === 'disturbance';
}

/** `grades` are in the rubric's order. */
export function withheldAfterVoidTrials(
  { rubric }: Paper,
  records: readonly TrialRecord[],
  grades: readonly ItemGrade[],
): readonly ItemGrade[] {
  // A broken promise counts even if its run could not be shrunk.
  const voided = records.filter(
    ({ runs, search }) => isVoid(runs.at(-1)!) && search?.seedToShrink === undefined,
  );
  const trials = rubric.items.flatMap(({ id, program }) =>
    voided.filter(({ item }) => item === id).map(({ runs }) => ({ program, trial: runs.at(-1)! })),
  );
  return rubric.items.map((item, at) => {
    const grade = grades[at]!;
    const first = trials.find(({ program }) => program === item.program)?.trial;
    return first === undefined ? grade : withEarningsWithheld(item, grade, first.why!, first.cause);
  });
}
