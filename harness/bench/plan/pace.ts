/** The request rate of the open loops on real processes. It is the same for all subjects. */
import type { LoadResults } from '../../contract/bench.ts';
import { longEffort } from './effort.ts';

/** Fraction of the lowest capacity: busy, but well below the knee, where any disturbance causes queueing. */
const share = 0.25;

/** `capacities`: the maximum throughput of each subject, in operations per second. */
export function paceOf(
  capacities: readonly number[],
  perSecondMax = longEffort.real.rateMax,
): Pick<LoadResults, 'perSecond' | 'ofCapacity'> {
  const lowest = Math.min(...capacities);
  const perSecond = Math.max(1, Math.round(share * lowest));
  return perSecond <= perSecondMax
    ? { perSecond, ofCapacity: share }
    : { perSecond: perSecondMax, ofCapacity: perSecondMax / lowest };
}
