/** The verdict on transactions whose reads do not tell in which order keys were written: by search, within the budget. */
import { undecided, type Verdict } from '../../../contract/verdict.ts';
import { okOutcome } from '../../../history/columns/operations.ts';
import { shareOf } from '../../budget.ts';
import type { Budget } from '../../checker.ts';
import type { Analysis } from '../analysis.ts';
import { committed } from '../transactions.ts';
import { footprintsOf, type Footprints } from './footprints.ts';
import type { Promised } from './points.ts';
import { searchOrder } from './search.ts';
import { anomalyOf, smallestRefutation } from './witness.ts';

/** Levels ask the same of a history, one after the other. */
const known = new WeakMap<Analysis, Footprints>();

/** Whether what the reads tell may leave a violation unseen. */
export function leavesOpen({ txns, found }: Analysis, { isSnapshot, order }: Promised): boolean {
  // In a serial order, appends that nobody read can stand at the end of their lists.
  const isOrderOpen = found.isOrderOpen && (isSnapshot || txns.dialect === 'registers');
  return isOrderOpen || (order === 'process' && hasOpenBetween(txns));
}

/**
 * Whether a process went on after a transaction that stayed open and was seen. That one comes after what the process did
 * before, and before nothing, which is more than the inference says.
 */
function hasOpenBetween({ status, history, length }: Analysis['txns']): boolean {
  const { outcome, process } = history.operations;
  const goesOn = new Set<number>();
  for (let txn = length - 1; txn >= 0; txn--) {
    if (status[txn] !== committed) continue;
    if (outcome[txn] !== okOutcome && goesOn.has(process[txn] ?? 0)) return true;
    goesOn.add(process[txn] ?? 0);
  }
  return false;
}

/** The verdict of a search; `inferred` is what the reads alone told, which refuted nothing. */
export function searched(analysis: Analysis, promise: Promised, inferred: Verdict, budget: Budget): Verdict {
  const footprints = known.get(analysis) ?? footprintsOf(analysis);
  known.set(analysis, footprints);
  const outcome = searchOrder(footprints, promise, budget);
  if (outcome === 'unknown') return { ...undecided(stillOpen), stats: inferred.stats };
  if ('sequence' in outcome) return inferred;
  const refutation = smallestRefutation(
    footprints,
    outcome.refutedBy,
    promise,
    shareOf(budget, shrinkingPart),
  );
  return { ...inferred, valid: false, anomalies: [anomalyOf(analysis, footprints, refutation)] };
}

/** The part of the budget left for making a refusal small. */
const shrinkingPart = 0.2;

const stillOpen =
  'the check ran out of budget: the reads show no anomaly, but the search for an order of the blind writes did not finish';
