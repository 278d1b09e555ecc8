/** Signs in a sale beyond the stock: which other sales the seller must have overlooked. */
import { heldUntilNs } from '../../data/bands.ts';
import { lotOf } from '../../../harness/specs/inventory.ts';
import type { TimedOperation } from '../../data/view.ts';
import { isBefore, observationOf } from '../observations.ts';
import { crashesBetween, hits } from '../relevantFault.ts';
import type { Observation } from '../witness.ts';
import type { Other } from './grant.ts';

/** The change of the stock that an operation asks for. */
function amountOf({
  operation: {
    invocation: { f, value },
  },
}: TimedOperation): number {
  const units = lotOf(value)?.units ?? 0;
  if (f === 'sell') return -units;
  return f === 'restock' || f === 'add' ? units : 0;
}

function isRejected({ outcome, operation }: TimedOperation): boolean {
  return outcome === 'fail' || operation.completion?.value === false;
}

/** Whether the stock would have covered the culprit, but for the selected sales. */
function isCoveredWithout(
  { anomaly, witness, ofKey }: Other,
  isOverlooked: (sale: Observation, blamed: Observation) => boolean,
): boolean {
  const [blamed] = witness.observations;
  if (anomaly.kind !== 'oversold' || blamed === undefined) return false;
  const { endNs } = blamed.operation;
  const moves = ofKey
    .filter((each) => lotOf(each.operation.invocation.value)?.product === lotOf(blamed.value)?.product)
    .filter((each) => !isRejected(each) && each.startNs <= endNs);
  const restocks = moves.filter((each) => amountOf(each) > 0);
  const sales = moves.filter((each) => amountOf(each) < 0 && each.outcome === 'ok' && each.endNs <= endNs);
  const known = sales.filter(
    (each) => each === blamed.operation || !isOverlooked(observationOf(each), blamed),
  );
  const left = [...restocks, ...known].reduce((total, each) => total + amountOf(each), 0);
  return known.length < sales.length && left >= 0;
}

export function overlookedOtherNodes(violation: Other): boolean {
  return isCoveredWithout(violation, (sale, blamed) => sale.node !== blamed.node);
}

export function overlookedOtherSide(violation: Other): boolean {
  const partitions = violation.context.bands.filter(({ cutOff }) => cutOff.length > 0);
  return isCoveredWithout(violation, (sale, blamed) =>
    partitions.some(
      (band) =>
        hits(band, sale.node) !== hits(band, blamed.node) &&
        band.fromNs <= sale.operation.startNs &&
        heldUntilNs(band) >= blamed.operation.endNs,
    ),
  );
}

/** Counts only the sales from the same copy of the stock. */
export function overlookedConcurrentSales(violation: Other): boolean {
  const isShared = violation.context.architecture === 'database';
  return isCoveredWithout(
    violation,
    (sale, blamed) => (isShared || sale.node === blamed.node) && !isBefore(sale.operation, blamed.operation),
  );
}

/** A system that rejects no sale may not check the stock at all. */
export function isNeverRejected({ ofKey }: Other): boolean {
  return !ofKey.some((each) => amountOf(each) < 0 && isRejected(each));
}

/** A node that restarts may have forgotten its sales. */
export function followsCrash({ witness, context }: Other): boolean {
  return witness.observations.some((sale) => crashesBetween(undefined, sale, context.bands).length > 0);
}
