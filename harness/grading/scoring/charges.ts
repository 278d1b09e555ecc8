/** Keeps the violations that do not count where they were seen, so that each ends up in the gradebook. */
import type { GradedTrial, ItemGrade, RubricItem } from '../../contract/grading.ts';
import { repeats } from './attribution.ts';
import { gradeOfItem } from './itemGrade.ts';
import { provesUnavailable } from './unavailability.ts';

interface Charge {
  readonly trial: GradedTrial;
  /** The id of the item under which it ran. */
  readonly seenIn: string;
  readonly owners: readonly RubricItem[];
}

export class Charges {
  private readonly all: Charge[] = [];

  /** Without owners, the violation is only shown. */
  add(trial: GradedTrial, { id }: RubricItem, owners: readonly RubricItem[]): void {
    this.all.push({ trial, seenIn: id, owners });
  }

  against(item: RubricItem): readonly GradedTrial[] {
    return this.all
      .filter(({ owners }) => owners.includes(item))
      .map(({ trial }) => ({ ...trial, isCharged: true }));
  }

  /** Adds the violations for which no item pays to the items under which they ran. `grades` are those of one program. */
  withUncharged(grades: readonly ItemGrade[], items: readonly RubricItem[]): readonly ItemGrade[] {
    const violations = grades.flatMap(({ trials }) => trials).filter(({ outcome }) => outcome === 'violated');
    // An item skips its remaining tests once it has lost everything.
    const lost = items.filter((item) =>
      grades.some(({ id, status, points }) => id === item.id && status === 'failed' && points === 0),
    );
    const paidTests = [...violations.map(({ name }) => name), ...lost.flatMap(({ tests = [] }) => tests)];
    const isPaid = (trial: GradedTrial): boolean =>
      paidTests.includes(trial.name) ||
      violations.some((paid) => repeats(trial, paid)) ||
      (trial.isUnavailable === true && grades.some(provesUnavailable));
    const unlisted = this.all.filter(({ trial }) => !isPaid(trial));
    return grades.map((grade) => {
      const uncharged = unlisted.filter(({ seenIn }) => seenIn === grade.id).map(({ trial }) => trial);
      return uncharged.length === 0 ? grade : { ...grade, uncharged };
    });
  }
}

/** The grade of an item with the policy `all`, after other items' trials have contradicted it. */
export function withCharges(item: RubricItem, grade: ItemGrade, charges: readonly GradedTrial[]): ItemGrade {
  if (charges.length === 0 || grade.status === 'blocked' || grade.status === 'broken') return grade;
  const trials = [...grade.trials, ...charges];
  return gradeOfItem(item, trials, trials.length);
}
