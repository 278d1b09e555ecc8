/** Chooses the rule for lost writes that fits a system. The final reads and the verdict must use the same one. */
import type { Checker } from '../checkers/checker.ts';
import type { Claim, WriteOrder } from '../contract/claim.ts';
import type { RunConfig } from '../contract/config.ts';
import type { LeaderObservations } from '../contract/failover.ts';
import { specOfWorkload, type Workload } from '../generator/workload.ts';
import { checkerOf } from '../verdict/levels.ts';

/** The order that is claimed, or else the one that a test's single node or named leader implies. Undefined if it is open. */
export function writeOrderOf(
  claim: Claim,
  { system, nodes }: RunConfig,
  leader: LeaderObservations | undefined,
): WriteOrder | undefined {
  if (claim.writeOrder !== undefined || system === undefined) return claim.writeOrder;
  return nodes === 1 || leader?.isNamed === true ? 'log' : undefined;
}

/** Null if the workload cannot check `no-lost-writes`. */
export function lossCheckerOf(
  workload: Pick<Workload, 'checker' | 'spec' | 'custom'>,
  writeOrder: WriteOrder = 'merged',
): Checker | null {
  const checker = workload.checker('no-lost-writes');
  const spec = specOfWorkload(workload);
  if (checker === null || spec === undefined || writeOrder === 'merged') return checker;
  return checkerOf('no-lost-writes', { spec, writeOrder });
}
