/** The evidence that a run's faults were injected. */
import type { Op } from '../../contract/event.ts';
import { attemptOf } from '../../faults/faultReports.ts';

/**
 * The faults that were applied to the cluster at least once. A fault need not have done harm: a power loss with nothing
 * unsynced counts, and so does a cut link without traffic. O(events).
 */
export function injectedFaults(history: readonly Op[]): ReadonlySet<string> {
  const injected = new Set<string>();
  for (const op of history) {
    const attempt = attemptOf(op);
    if (attempt !== undefined && attempt.failure === undefined) injected.add(attempt.fault);
  }
  return injected;
}
