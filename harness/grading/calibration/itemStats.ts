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
  ofReference: readonly ItemGrade[],
  ofBugs: ReadonlyMap<string, ItemGrade>,
): ItemStats {
  const withheld = ofReference.filter(({ status }) => status === 'withheld').length;
  const falseFailures = ofReference.filter(({ points, max }) => points < max).length - withheld;
  const decided = [...ofBugs].filter(([, { status }]) => status !== 'withheld');
  const catches = decided
    .filter(([, { points, max, status }]) => points < max && status !== 'vacuous')
    .map(([bug]) => bug);
  return {
    ...{ id, runs: ofReference.length, falseFailures, withheld, tried: decided.length, catches },
    flaws: [
      ...(falseFailures > 0 ? (['blames a right program'] as const) : []),
      ...(catches.length === 0 && ofBugs.size > 0 ? (['catches nothing'] as const) : []),
    ],
  };
}
