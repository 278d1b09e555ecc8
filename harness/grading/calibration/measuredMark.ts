/** The mark of a known mistake, as a grading gave it. It holds only for that rubric's points, tests and seeds. */
import type { SubmissionGrade } from '../../contract/grading.ts';
import { inHundredths } from '../scoring/itemGrade.ts';

export interface MeasuredMark {
  readonly mark: number;
  /** The points that it loses, by the id of the item. */
  readonly loses: Readonly<Record<string, number>>;
}

export function measuredMarkOf({ score, items }: Pick<SubmissionGrade, 'score' | 'items'>): MeasuredMark {
  const lost = items.filter(({ points, max }) => points < max);
  return {
    mark: score,
    loses: Object.fromEntries(lost.map(({ id, points, max }) => [id, inHundredths(max - points)])),
  };
}

/** As in a row of mistakes.yaml: `mark: 60` and `loses: { sum: 40 }`. */
export function fieldsOf({ mark, loses }: MeasuredMark): readonly string[] {
  const entries = Object.entries(loses).map(([id, points]) => ` ${id}: ${points}`);
  return [`mark: ${mark}`, `loses: {${entries.join(',')} }`];
}
