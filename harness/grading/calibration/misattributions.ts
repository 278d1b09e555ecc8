/** Compares what a planted mistake has cost with what it should. */
import type { ItemGrade } from '../../contract/grading.ts';
import { expectedLosses, type Losses } from './expectedLosses.ts';

export interface Misattribution {
  readonly mistake: string;
  readonly item: string;
  /** `kept`: the mistake contradicts the item, which has all its points. `lost`: the item is unrelated to it. */
  readonly kind: 'kept' | 'lost';
}

/** `grades` are by the model's built-in rubric. Items that are absent or withheld count neither way, as do mistakes without a row. */
export function misattributionsOf(
  model: string,
  mistake: string,
  grades: readonly ItemGrade[],
): readonly Misattribution[] {
  const expected = expectedLosses[model]?.[mistake];
  return expected === undefined ? [] : compareLosses(mistake, expected, grades);
}

export function compareLosses(
  mistake: string,
  expected: Losses,
  grades: readonly ItemGrade[],
): readonly Misattribution[] {
  return grades.flatMap(({ id: item, status, points, max }): readonly Misattribution[] => {
    if (status === 'withheld') return [];
    const isLost = points < max;
    if (expected.must.includes(item)) return isLost ? [] : [{ mistake, item, kind: 'kept' }];
    return isLost && !expected.may.includes(item) ? [{ mistake, item, kind: 'lost' }] : [];
  });
}
