/** Signs in a stale read or a lost write. */
import { heldUntilNs } from '../../data/bands.ts';
import type { Json } from '../../../harness/base/json.ts';
import { sameValue } from '../../../harness/specs/describe.ts';
import type { Journey } from '../../messages/journey.ts';
import { syncDueNs } from '../context.ts';
import { isBefore, isolationOf, isRead, observationOf } from '../observations.ts';
import { writesOf } from '../registers.ts';
import { crashesBetween, skewDuring } from '../relevantFault.ts';
import type { Loss, StaleRead } from '../witness.ts';
import type { Case } from './case.ts';
import { holdersOf, wasForgotten } from './missing.ts';
import { followsFault, hasLeader } from './run.ts';

export type Stale = Case<StaleRead> & { readonly loss: Loss };

export const isFinal = ({ witness }: Stale): boolean => witness.order === 'final';
export const isRealTime = ({ witness }: Stale): boolean => witness.order === 'real-time';
export const winnerHadWallTime = ({ hasWallTime }: Stale): boolean => hasWallTime === true;
export const missesDelete = ({ witness }: Stale): boolean => witness.newer.value === null;

export function returnsOlderValue({ witness }: Stale): boolean {
  return !witness.isElement && witness.read.value !== null;
}

export function followsCrash({ witness: { newer, read }, context }: Stale): boolean {
  return crashesBetween(newer, read, context.bands).length > 0;
}

/** A node that responds without reaching a majority cannot have consulted one. */
export function writerWasIsolated({ witness: { newer }, context }: Stale): boolean {
  return !isRead(newer.operation) && isolationOf(newer, context.bands) !== undefined;
}

export function readerWasIsolated({ witness: { read, order }, context }: Stale): boolean {
  return order === 'real-time' && isolationOf(read, context.bands) !== undefined;
}

/** Otherwise, a write that had reached no other node may only have been read too early. */
export function writerWasCutOffFromRead({ witness: { read, newer }, context }: Stale): boolean {
  return context.bands.some(
    (band) =>
      band.cutOff.includes(newer.node ?? '') &&
      band.fromNs < read.operation.startNs &&
      heldUntilNs(band) > read.operation.endNs,
  );
}

export function readerForgotOwnValue(violation: Stale): boolean {
  const { read, newer } = violation.witness;
  return read.node === newer.node && wasForgotten(violation);
}

/** Whether the messages show that an acknowledged write reached no other node before another node's read. */
export function stayedAtWriter({ witness: { read, newer }, journey }: Stale): boolean {
  return (
    !isRead(newer.operation) &&
    read.node !== newer.node &&
    journey?.missed !== undefined &&
    journey.reached.length === 0
  );
}

/** Whether two reads each had the values of two overlapping writes before them, and chose differently. */
export function isTie({ journey, rival }: Stale): boolean {
  if (journey === undefined || rival === undefined) return false;
  const [one, other] = [journey.write.operation, rival.write.operation];
  const wasOffered = ({ write, read, reached, answered }: Journey): boolean =>
    [read.node, ...answered].some((node) => node === write.node || reached.includes(node ?? ''));
  return (
    [one, other].every((write) => isBefore(write, rival.read.operation)) &&
    !isBefore(one, other) &&
    !isBefore(other, one) &&
    wasOffered(journey) &&
    wasOffered(rival)
  );
}

/** Whether the value lost for good to an older one, and a clock that may have stamped either was skewed. */
export function lostUnderSkew({ witness, loss, hasWallTime, context }: Stale): boolean {
  const { read, newer, overwritten } = witness;
  if (read.value === null || loss.isReadLater || hasWallTime === false) return false;
  return skewDuring([newer, overwritten], context.bands) !== undefined;
}

/** Whether the write had been acknowledged when the read began. */
export function wasAcknowledged({ witness: { read, newer }, ofKey }: Stale): boolean {
  return writesOf(newer.value, ofKey).some((write) => isBefore(write, read.operation));
}

/** Whether the value still existed, but at no node that the read consulted. */
export function isLate(violation: Stale): boolean {
  const {
    witness: { read, isElement },
    loss,
    journey,
  } = violation;
  const wasNotOutranked = read.value === null || (isElement && !hasLeader(violation)) || loss.wasRead;
  // The write was merely late if it is read afterwards. Without faults, it also cannot have been lost.
  const isSafe = loss.isReadLater || (!followsFault(violation) && wasNotOutranked);
  // A follower applies an entry some time after it receives it.
  const holders = hasLeader(violation) ? loss.holders : holdersOf(violation);
  return isSafe && ![read.node, ...(journey?.answered ?? [])].some((node) => holders.includes(node ?? ''));
}

/** Whether a read that waited for the value might have waited forever. */
export function mayNeverArrive({ witness: { read, newer, isElement }, ofKey, context }: Stale): boolean {
  const later = ofKey
    .filter((each) => isRead(each) && each.index >= read.operation.index)
    .map(observationOf)
    .filter(({ node }) => node === read.node);
  const returned = later.flatMap(({ value }) =>
    isElement && Array.isArray(value) ? (value as readonly Json[]) : [value],
  );
  if (returned.some((value) => sameValue(value, newer.value))) return false;
  if (context.hasDiverged) return true;
  const last = later.at(-1) ?? read;
  const healedNs = Math.max(newer.operation.endNs, ...context.bands.map(({ toNs }) => toNs));
  return (isElement || sameValue(last.value, read.value)) && last.operation.startNs > healedNs + syncDueNs;
}

/** If a sweep interrupted the write, a leader may have acknowledged it too early. For quorums, lag covers that too. */
export function wasInterrupted({ witness: { read }, context }: Stale): boolean {
  const { architecture, breakpoints = [] } = context;
  return (
    architecture !== 'quorum' &&
    breakpoints.some(({ key }) => key === read.operation.operation.invocation.key)
  );
}

/** Whether a read began after a write was acknowledged, and consulted no node that had it. */
export function missedEveryCopy(violation: Stale): boolean {
  const {
    witness: { read },
    journey,
    loss,
    context,
  } = violation;
  const holders = holdersOf(violation);
  // The read may instead have seen the write, and preferred an older one with a skewed timestamp.
  const mayBeOutranked =
    read.value !== null && !loss.isReadLater && context.bands.some(({ fault }) => fault === 'clock');
  return (
    wasAcknowledged(violation) &&
    !mayBeOutranked &&
    ![read.node, ...(journey?.answered ?? [])].some((node) => holders.includes(node ?? ''))
  );
}

/** Whether a read or a message showed the newer value. A write that was acknowledged and ignored met no conflict. */
export function wasStored({ loss, wasSent }: Stale): boolean {
  return loss.wasRead || wasSent === true;
}
