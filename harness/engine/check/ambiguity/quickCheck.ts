/** A quick second look at a history, to see whether another spec would allow it. */
import type { Guarantee } from '../../../../nodes/kernel/model.ts';
import type { Json } from '../../../../nodes/kernel/wire.ts';
import { nodeBudget } from '../../../checkers/budget.ts';
import type { Validity } from '../../../contract/verdict.ts';
import type { History } from '../../../history/columns/history.ts';
import type { SequentialSpec } from '../../../specs/spec.ts';
import { checkerOf } from '../../../verdict/levels.ts';

/** For a second look at a history; a search that takes more leaves the guess as it is. */
const nodesMax = 1_000_000;

/** Whether a history is linearizable, or holds another level, if it is one of this spec. */
export function quickCheck(
  history: History,
  spec: SequentialSpec,
  initial: Json = null,
  level: Guarantee = 'linearizable',
): Validity | undefined {
  const subject = { spec, ...(initial === null ? {} : { initial }) };
  return checkerOf(level, subject)?.check(history, nodeBudget(nodesMax)).valid;
}
