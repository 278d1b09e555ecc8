/** Ends a marking early, for those who only ask whether a program loses any point. */
import type { ItemGrade } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { withheldItem } from './itemGrade.ts';
import { mark } from './mark.ts';
import { markTests } from './markTests.ts';
import type { Marking, Paper, TrialRecord } from './paper.ts';

/** Like `mark`, but once a finished item has lost a point, the items that still need trials are withheld, and nothing is searched. */
export function markUntilLoss(paper: Paper, records: readonly TrialRecord[]): Marking {
  const marking = mark(paper, records);
  if ('grades' in marking) return marking;
  const tested = markTests(paper, records, { skipsLostItems: true });
  const needed = 'needed' in tested ? tested.needed : [];
  const plans = new Map(paper.plans);
  for (const item of paper.rubric.items)
    if (needed.some((trial) => trial.item === item.id))
      plans.set(item.id, withheldItem(item, message('calibrate.stopped-at-loss')));
  const early = markTests({ ...paper, plans }, records, { skipsLostItems: true });
  return 'grades' in early && early.grades.some(isLoss) ? early : marking;
}

/** Whether the item has lost points by itself. A blocked item's loss only follows from another's. */
function isLoss({ points, max, status }: ItemGrade): boolean {
  return points < max && status !== 'withheld' && status !== 'blocked';
}
