/** How hard the open loops on real processes press. All subjects are asked the same. */
import type { LoadResults } from '../../contract/bench.ts';
import { longEffort } from './effort.ts';

/** Part of the lowest capacity: busy, but far from the knee, where every disturbance becomes a queue. */
const share = 0.25;

/** `capacities`: operations per second that each subject can do at most. */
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
