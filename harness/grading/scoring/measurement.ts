/**
 * Charges a violation in the trial that measures a program's pace. That trial restarts nodes whether or not the rubric demands
 * it, so it counts only once the program has earned an item for surviving restarts. A lack of durability is thus paid for once.
 */
import type { GradedTrial, ItemGrade, Rubric, RubricItem } from '../../contract/grading.ts';
import { chargedItems, restartTest, sharesSettings } from './attribution.ts';
import { withCharges } from './charges.ts';
import { gradeOfItem } from './itemGrade.ts';

export interface MeasuredViolation {
  readonly trial: GradedTrial;
  /** The item under whose settings it ran. */
  readonly source: RubricItem;
}

/** It demands the same as the measurement, but of the first kill only. */
const failoverTest = 'leader-down';

/** `grades` are those of one program. */
export function withMeasurement(
  rubric: Rubric,
  grades: readonly ItemGrade[],
  { trial, source }: MeasuredViolation,
): readonly ItemGrade[] {
  const isGraded = grades.some(({ trials }) => trials.some(({ name }) => name === trial.name));
  if (isGraded || !grades.some((grade) => passedWith(restartTest, grade))) return grades;
  const charge: GradedTrial = { ...trial, isCharged: true };
  const owners = chargedItems(rubric, source, trial, grades);
  const available = grades.find((grade) => passedWith(failoverTest, grade));
  return grades.map((grade) => {
    const item = rubric.items.find(({ id }) => id === grade.id)!;
    if (owners.includes(item)) return grade.status === 'failed' ? grade : withCharges(item, grade, [charge]);
    const ownsOutage = trial.isUnavailable === true && grade === available && sharesSettings(item, source);
    return ownsOutage ? withFailedTrial(item, grade, charge) : grade;
  });
}

function passedWith(test: string, { status, trials }: ItemGrade): boolean {
  return status === 'passed' && trials.some(({ name, outcome }) => name === test && outcome === 'held');
}

/** For an item that has passed, with any policy. Unchanged if it can afford the failure. */
function withFailedTrial(item: RubricItem, grade: ItemGrade, failed: GradedTrial): ItemGrade {
  const counted = [...grade.trials.filter(({ outcome }) => outcome === 'held'), failed];
  const lowered = gradeOfItem(item, counted, counted.length);
  return lowered.status === 'passed' ? grade : { ...lowered, trials: [...grade.trials, failed] };
}
