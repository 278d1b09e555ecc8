/** Signs in final reads that differ. */
import type { Band } from '../../data/bands.ts';
import { crashesBetween, faultNearWrite, hits } from '../relevantFault.ts';
import { suspectsOf } from '../suspects.ts';
import type { Divergence } from '../witness.ts';
import type { Case } from './case.ts';
import { readerHadIt } from './missing.ts';
import { hasLeader, isRaft } from './run.ts';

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

function otherHadRival({ witness, rival }: Diverged): boolean {
  return rival !== undefined && [rival.write.node, ...rival.reached].includes(witness.other.node);
}

export function bothSawBoth(violation: Diverged): boolean {
  return readerHadIt(violation) && otherHadRival(violation);
}

/** Whether the messages show that one node never got the other's value. */
export function wasWithheld(violation: Diverged): boolean {
  const { journey, rival } = violation;
  return (
    (!readerHadIt(violation) && journey?.missed !== undefined) ||
    (!otherHadRival(violation) && rival?.missed !== undefined)
  );
}

/** Whether no message to the reader was logged, or those that were are known to lack the value. */
export function isInNoMessage({ inbound, journey }: Diverged): boolean {
  return inbound === undefined || journey?.missed !== undefined || journey?.isNeverSent === true;
}
