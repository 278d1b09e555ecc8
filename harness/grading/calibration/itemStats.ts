/** The calibration statistics of one item: its false failures and the bugs it catches. */
import type { ItemGrade } from '../../contract/grading.ts';

export interface ItemStats {
  readonly id: string;
  /** Runs of the correct program. */
  readonly runs: number;
  readonly falseFailures: number;
  /** Runs of the correct program that were inconclusive. */
  readonly withheld: number;
  /** Bugs with a conclusive result. */
  readonly tried: number;
  /** Bugs that lost points. Points lost to a vacuous run do not count. */
  readonly catches: readonly string[];
  readonly flaws: readonly Flaw[];
}

/** These values appear in the JSON output. */
export type Flaw = 'blames a right program' | 'catches nothing';

export function itemStats(
  id: string,
  referenceGrades: readonly ItemGrade[],
  bugGrades: ReadonlyMap<string, ItemGrade>,
): ItemStats {
  const withheld = referenceGrades.filter(({ status }) => status === 'withheld').length;
  const falseFailures = referenceGrades.filter(({ points, max }) => points < max).length - withheld;
  const conclusive = [...bugGrades].filter(([, { status }]) => status !== 'withheld');
  const catches = conclusive
    .filter(([, { points, max, status }]) => points < max && status !== 'vacuous')
    .map(([bug]) => bug);
  return {
    ...{ id, runs: referenceGrades.length, falseFailures, withheld, tried: conclusive.length, catches },
    flaws: [
      ...(falseFailures > 0 ? (['blames a right program'] as const) : []),
      ...(catches.length === 0 && bugGrades.size > 0 ? (['catches nothing'] as const) : []),
    ],
  };
}
