/** Chooses the rule for lost writes that fits a system. The final reads and the verdict must use the same one. */
import type { Checker } from '../checkers/checker.ts';
import type { Claim, WriteOrder } from '../contract/claim.ts';
import type { RunConfig } from '../contract/config.ts';
import { stated, type Fact } from '../contract/fact.ts';
import type { LeaderObservations } from '../contract/failover.ts';
import { specOfWorkload, type Workload } from '../generator/workload.ts';
import { checkerOf } from '../verdict/levels.ts';

/** A test that claims no order has a log if it has one node, and may have one if its nodes name a leader. */
export function writeOrderOf(
  { writeOrder }: Claim,
  { system, nodes }: RunConfig,
  leader: LeaderObservations | undefined,
): Fact<WriteOrder> {
  if (writeOrder !== undefined || system === undefined) return stated(writeOrder);
  if (nodes === 1) return stated('log');
  return leader?.isNamed === true ? { basis: 'observed', value: 'log' } : { basis: 'unknown' };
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
