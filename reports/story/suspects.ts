/** Narrows a run's faults to those that the recorded messages do not rule out as the reason for a witness. */
import type { Band } from '../data/bands.ts';
import type { Finding } from '../messages/finding.ts';
import type { Journey } from '../messages/journey.ts';
import type { RunContext } from './context.ts';
import { replicationNs } from './observations.ts';
import { isCrash } from './relevantFault.ts';
import type { Witness } from './witness.ts';

const networkFaults: readonly string[] = ['partition', 'slow', 'flaky'];

/** Crashes always remain, because they can destroy a value wherever the messages took it. O(faults). */
export function suspectsOf(witness: Witness, { journey }: Finding, context: RunContext): readonly Band[] {
  const { bands, isSingleCopy, isNetworkUnaffected } = context;
  const isDiverged = witness.kind === 'diverged';
  // Nothing kept the value from a node that received it, or wrote it.
  if (isDiverged && journey && [journey.write.node, ...journey.reached].includes(witness.read.node))
    return bands.filter(isCrash);
  // A single copy must not answer from a minority, so a partition matters there even if no node tries to cross it.
  const isAboutDelivery =
    isDiverged || (!isSingleCopy && (witness.kind === 'stale' || witness.kind === 'sum'));
  const isIdle = ({ fault }: Band): boolean =>
    isNetworkUnaffected && isAboutDelivery && networkFaults.includes(fault);
  return bands.filter(
    (band) => !isIdle(band) && !(isAboutDelivery && journey && hadNothingToDelay(band, journey)),
  );
}

/**
 * Whether a fault that only delays was over in good time, and the value was still sent to no node. Other faults can
 * refuse a connection, an attempt that the log does not show.
 */
function hadNothingToDelay({ fault, toNs }: Band, { reached, missed, isLate, read }: Journey): boolean {
  const isUnsent = missed?.length === 0 && reached.length === 0 && !isLate;
  return isUnsent && (fault === 'pause' || fault === 'slow') && toNs + replicationNs < read.operation.startNs;
}
