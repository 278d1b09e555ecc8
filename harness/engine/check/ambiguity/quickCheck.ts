/** A small, deterministic check of whether another spec or reading would accept a history. */
import type { Guarantee } from '../../../../nodes/kernel/model.ts';
import type { Json } from '../../../../nodes/kernel/wire.ts';
import { nodeBudget } from '../../../checkers/budget.ts';
import type { Validity } from '../../../contract/verdict.ts';
import type { History } from '../../../history/columns/history.ts';
import type { SequentialSpec } from '../../../specs/spec.ts';
import { checkerOf } from '../../../verdict/levels.ts';

/** A search that needs more nodes is unknown, which leaves the inferred spec in place. */
const nodesMax = 1_000_000;

/** Whether a history satisfies a level under this spec; undefined if the spec has no checker for it. */
export function quickCheck(
  history: History,
  spec: SequentialSpec,
  initial: Json = null,
  level: Guarantee = 'linearizable',
): Validity | undefined {
  const subject = { spec, ...(initial === null ? {} : { initial }) };
  return checkerOf(level, subject)?.check(history, nodeBudget(nodesMax)).valid;
}
