/** Signs in final reads that differ. */
import { activeIn, type Band } from '../../data/bands.ts';
import type { Journey } from '../../messages/journey.ts';
import { crashesBetween, faultNearWrite, hits, isCrash } from '../relevantFault.ts';
import { suspectsOf } from '../suspects.ts';
import type { Divergence } from '../witness.ts';
import type { Case } from './case.ts';
import { isTraced, readerHadIt } from './missing.ts';
import { hasLeader, isQuorumStore, isRaft } from './run.ts';

export type Diverged = Case<Divergence>;

/** After a change of leader, a follower may have a conflicting log, which resending would not repair. */
export function logsMayConflict(violation: Diverged): boolean {
  const leaders = new Set(violation.context.bands.flatMap(({ leader }) => leader ?? []));
  return isRaft(violation) || (hasLeader(violation) && leaders.size > 1);
}

export function readerCrashedWithIt(violation: Diverged): boolean {
  const { witness, loss } = violation;
  return readerHadIt(violation) && loss?.crashes.some((band) => hits(band, witness.read.node)) === true;
}

/** A replica that was down during the write may since have seen it only in replies, which it need not store. */
export function replicaWasDown(violation: Diverged): boolean {
  const { write, read } = violation.witness;
  if (write === undefined || !isQuorumStore(violation)) return false;
  const faults = activeIn(violation.context.bands, write.operation.startNs, write.operation.endNs);
  return faults.some((band) => isCrash(band) && hits(band, read.node));
}

export function followsCrash({ witness: { write, read }, context }: Diverged): boolean {
  return crashesBetween(write, read, context.bands).length > 0;
}

/** The fault that may have kept the write from the reader. */
function obstacleOf(violation: Diverged): Band | undefined {
  const { witness, context } = violation;
  const { write, read } = witness;
  return write && faultNearWrite(write, read, suspectsOf(witness, violation, context))?.band;
}

function isAbsent({ read, missing }: Divergence): boolean {
  return read.value === null || missing.length > 0;
}

export function wasMissedInFault(violation: Diverged): boolean {
  const { witness, journey, context } = violation;
  const fault = obstacleOf(violation);
  if (fault === undefined) return false;
  // A node that has another value may have received this one, and rejected it.
  const isUndelivered = journey !== undefined && (journey.missed !== undefined || journey.isNeverSent);
  return isAbsent(witness) || isUndelivered || context.wasResent(fault) === false;
}

/** Whether this write, or another from the same fault, crossed over afterwards. */
export function wasResent(violation: Diverged): boolean {
  const { journey, context } = violation;
  const fault = obstacleOf(violation);
  return (
    fault !== undefined && (context.wasResent(fault) === true || (journey?.lastSentNs ?? 0) > fault.toNs)
  );
}

export function hasTwoWinners({ witness }: Diverged): boolean {
  return witness.write !== undefined && !isAbsent(witness) && witness.other.value !== null;
}

/** Whether each of the two nodes wrote the other's value, or was sent it to store. */
export function bothSawBoth(violation: Diverged): boolean {
  const { witness, loss, journey, rival } = violation;
  const wasOffered = (traced: Journey | undefined): boolean => {
    if (traced === undefined) return false;
    // A causal store may hold back what it receives, and so never have it to choose from.
    if (violation.context.architecture === 'causal') return traced.write.node === traced.read.node;
    // A node of a quorum store also receives values in replies to its queries.
    const receivers = isQuorumStore(violation) ? traced.copiedTo : traced.reached;
    return [traced.write.node, ...receivers].includes(traced.read.node);
  };
  const wasReturned = !isQuorumStore(violation) && loss?.holders.includes(witness.read.node ?? '') === true;
  return (wasReturned || wasOffered(journey)) && wasOffered(rival);
}

/** Whether each of the two nodes received the other's value, in a format that is not understood. */
export function bothWereSpelled({ journey, rival }: Diverged): boolean {
  return journey?.isSpelledToReader === true && rival?.isSpelledToReader === true;
}

/** Whether a log without gaps shows that the value neither reached the reader, nor was sent to it after the fault. */
export function isInNoMessage(violation: Diverged): boolean {
  const { inbound, journey, isLogged } = violation;
  if (isLogged !== true || readerHadIt(violation) || wasResent(violation)) return false;
  return inbound === undefined || isTraced(violation) || journey?.isNeverSent === true;
}
