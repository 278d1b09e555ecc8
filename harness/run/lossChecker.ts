/** Chooses the rule for lost writes that fits a system. The final reads and the verdict must use the same one. */
import type { Checker } from '../checkers/checker.ts';
import type { WriteOrder } from '../contract/claim.ts';
import { specOfWorkload, type Workload } from '../generator/workload.ts';
import { checkerOf } from '../verdict/levels.ts';

/** Null if the workload cannot check `no-lost-writes`. */
export function lossCheckerOf(
  workload: Pick<Workload, 'checker' | 'spec' | 'custom'>,
  writeOrder: WriteOrder | undefined,
): Checker | null {
  const checker = workload.checker('no-lost-writes');
  const spec = specOfWorkload(workload);
  if (checker === null || spec === undefined || writeOrder !== 'log') return checker;
  return checkerOf('no-lost-writes', { spec, writeOrder });
}
