/**
 * Keeps an upheld appeal from making two mistakes cheaper than one. A broken promise costs its item only what other items have not
 * lost already (scoring/prices.ts). If the teacher gives those points back, nothing pays for the promise any more.
 */
import type { ItemGrade, SubmissionGrade } from '../../contract/grading.ts';
import type { DecisionRecord } from '../../contract/storedDecisions.ts';
import { originalItem } from '../../contract/decisions.ts';
import { inHundredths, pointsLostIn } from '../scoring/itemGrade.ts';
import { pointsOf } from './amount.ts';

export interface UncoveredPrice {
  /** The item whose promise was broken, as Ordeal marked it. */
  readonly item: ItemGrade;
  /** What it would have to lose besides. */
  readonly points: number;
}

/** The highest price that `record` helps to uncover. `records` are all about the submission. A total or a row for that item settles it. */
export function priceUncoveredBy(
  record: DecisionRecord,
  records: readonly DecisionRecord[],
  grade: SubmissionGrade,
): UncoveredPrice | undefined {
  const marked = grade.items.map(originalItem);
  const granted = marked.find(({ id }) => id === record.item);
  if (granted === undefined || granted.status === 'withheld') return undefined;
  if (pointsOf(record, granted.max) <= granted.points) return undefined;
  if (records.some(({ item, isPenalty }) => item === undefined && isPenalty !== true)) return undefined;

  const recordOf = ({ id }: ItemGrade): DecisionRecord | undefined => records.find(({ item }) => item === id);
  const decided = (item: ItemGrade): ItemGrade => {
    const own = recordOf(item);
    return own === undefined ? item : { ...item, status: 'failed', points: pointsOf(own, item.max) };
  };
  const ofProgram = marked.filter(({ unit }) => unit?.id === granted.unit?.id);
  const lostBefore = pointsLostIn(ofProgram);
  const lostAfter = pointsLostIn(ofProgram.map(decided));
  const trials = ofProgram.flatMap(({ trials: own, uncharged = [] }) => [...own, ...uncharged]);
  return ofProgram
    .filter((item) => recordOf(item) === undefined)
    .filter(({ id }) => trials.some(({ brokenPromise }) => brokenPromise?.item === id))
    .map((item) => ({ item, points: inHundredths(Math.min(item.max, lostBefore) - lostAfter) }))
    .filter(({ item, points }) => points > 0 && item.points > 0)
    .toSorted((one, other) => other.points - one.points)[0];
}
