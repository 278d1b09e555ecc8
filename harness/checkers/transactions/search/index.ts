/** Searches, within the budget, for a verdict on transactions whose reads do not determine the write order. */
import { message } from '../../../contract/messages/index.ts';
import { unknownVerdict, type Verdict } from '../../../contract/verdict.ts';
import { okOutcome } from '../../../history/columns/operations.ts';
import { shareOf } from '../../budget.ts';
import type { Budget } from '../../checker.ts';
import type { Analysis } from '../analysis.ts';
import { committed } from '../transactions.ts';
import { footprintsOf, type Footprints } from './footprints.ts';
import type { PromisedOrder } from './points.ts';
import { searchOrder } from './search.ts';
import { anomalyOf, smallestRefutation } from './witness.ts';

/** Cached because several levels need the same footprints. */
const cache = new WeakMap<Analysis, Footprints>();

/** Whether inference alone may miss a violation. */
export function needsSearch({ txns, found }: Analysis, { isSnapshot, order }: PromisedOrder): boolean {
  // In a serial order, unread appends can go at the end of their lists.
  const isOrderOpen = found.isOrderOpen && (isSnapshot || txns.dialect === 'registers');
  return isOrderOpen || (order === 'process' && hasOpenBetween(txns));
}

/**
 * Whether a process continued after an open transaction whose writes were read. That transaction follows the
 * process's earlier ones and precedes none, a constraint that inference does not fully capture.
 */
function hasOpenBetween({ status, history, length }: Analysis['txns']): boolean {
  const { outcome, process } = history.operations;
  const continuing = new Set<number>();
  for (let txn = length - 1; txn >= 0; txn--) {
    if (status[txn] !== committed) continue;
    if (outcome[txn] !== okOutcome && continuing.has(process[txn] ?? 0)) return true;
    continuing.add(process[txn] ?? 0);
  }
  return false;
}

/** Runs the search. `inferred` is the verdict from inference, which found no anomaly. */
export function searchVerdict(
  analysis: Analysis,
  promise: PromisedOrder,
  inferred: Verdict,
  budget: Budget,
): Verdict {
  const footprints = cache.get(analysis) ?? footprintsOf(analysis);
  cache.set(analysis, footprints);
  const outcome = searchOrder(footprints, promise, budget);
  if (outcome === 'unknown') return { ...unknownVerdict(unfinishedReason), stats: inferred.stats };
  if ('sequence' in outcome) return inferred;
  const refutation = smallestRefutation(footprints, outcome.refutedBy, promise, shareOf(budget, shrinkShare));
  return { ...inferred, valid: false, anomalies: [anomalyOf(analysis, footprints, refutation)] };
}

/** The share of the remaining budget that is spent on shrinking a refutation. */
const shrinkShare = 0.2;

const unfinishedReason = message('search-unfinished');
