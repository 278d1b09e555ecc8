/** Signs in a stale read or a lost write. */
import { heldUntilNs } from '../../data/bands.ts';
import type { TimedOperation } from '../../data/view.ts';
import type { Json } from '../../../harness/base/json.ts';
import { sameValue } from '../../../harness/specs/describe.ts';
import type { Journey } from '../../messages/journey.ts';
import { syncDueNs } from '../context.ts';
import { isBefore, isolationOf, isRead, observationOf } from '../observations.ts';
import { writesOf } from '../registers.ts';
import { crashesBetween, skewDuring } from '../relevantFault.ts';
import type { Loss, Observation, StaleRead } from '../witness.ts';
import type { Case } from './case.ts';
import { holdersOf, isTraced, readerHadIt, wasForgotten } from './missing.ts';
import { followsFault, hasLeader, isQuorumStore } from './run.ts';
import { copiesNeeded } from './settings.ts';

export type Stale = Case<StaleRead> & { readonly loss: Loss };

export const isFinal = ({ witness }: Stale): boolean => witness.order === 'final';
export const isRealTime = ({ witness }: Stale): boolean => witness.order === 'real-time';
export const winnerHadWallTime = ({ hasWallTime }: Stale): boolean => hasWallTime === true;
export const wasSeenElsewhere = ({ loss }: Stale): boolean => loss.holders.length > 1;
export const missesDelete = ({ witness }: Stale): boolean => witness.newer.value === null;

/** A cas that found the value has read it too. */
export function wasNeverRead({ witness: { newer }, loss, ofKey }: Stale): boolean {
  const foundIt = ({ operation: { invocation }, outcome }: TimedOperation): boolean =>
    outcome === 'ok' &&
    invocation.f === 'cas' &&
    Array.isArray(invocation.value) &&
    sameValue((invocation.value as readonly Json[])[0] ?? null, newer.value);
  return !loss.wasRead && !ofKey.some(foundIt);
}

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

export function readerHadReturnedIt({ witness: { read }, loss: { had } }: Stale): boolean {
  return isRead(had.operation) && had.node === read.node;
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

/** Whether the messages show that fewer nodes had received the write at its acknowledgement than the settings require. */
export function hadTooFewCopies(violation: Stale): boolean {
  const copies = violation.journey?.copiesMax;
  const needed = copiesNeeded(violation);
  return copies !== undefined && needed !== undefined && copies < needed && wasAcknowledged(violation);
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

/** Whether the value still existed, and the history does not show that the reader had it. */
export function isLate(violation: Stale): boolean {
  const {
    witness: { read, isElement },
    loss,
  } = violation;
  const wasNotOutranked = read.value === null || (isElement && !hasLeader(violation)) || loss.wasRead;
  // The write was merely late if it is read afterwards. Without faults, it also cannot have been lost.
  const isSafe = loss.isReadLater || (!followsFault(violation) && wasNotOutranked);
  if (!readerIsProxy(violation)) return isSafe && !loss.holders.includes(read.node ?? '');
  // The replica behind a proxy is unknown. It may have had the value, and then applied a retry of the older write.
  return isSafe && (loss.isReadLater || hasNoRival(violation));
}

/** A proxy passes values on without keeping them. */
function readerIsProxy({ witness: { read }, context }: Stale): boolean {
  return Number(read.node?.slice(1)) > (context.config?.nodes ?? Infinity);
}

/** Whether the messages show that the value had reached neither the reader nor a node that answered it. */
export function consultedNoCopy(violation: Stale): boolean {
  const { journey, wasSent, wasOlderSent } = violation;
  if (journey === undefined || readerHadIt(violation)) return false;
  // A follower need not apply at once what arrives during the read.
  if (hasLeader(violation) && isTraced(violation)) return true;
  if (journey.answered.some((node) => holdersOf(violation).includes(node))) return false;
  const areValuesVisible = isTraced(violation) || wasSent === true || wasOlderSent === true;
  return areValuesVisible && journey.isUnseenByReader;
}

/** Whether the reader, or a node that answered it, had acknowledged the write or was sent it to store. */
export function consultedCopy(violation: Stale): boolean {
  const { witness, journey } = violation;
  const receivers = (isQuorumStore(violation) ? journey?.copiedTo : journey?.reached) ?? [];
  const holders = [witness.newer.node, ...receivers];
  const consulted = [witness.read.node, ...(journey?.answered ?? [])];
  return consulted.some((node) => node !== undefined && holders.includes(node));
}

/** Whether the write of the value that the read returned had ended before the newer write began. */
export function returnsEarlierWrite({ witness: { overwritten, newer } }: Stale): boolean {
  return (
    overwritten !== undefined && !isRead(newer.operation) && isBefore(overwritten.operation, newer.operation)
  );
}

/** The stale read, and the later reads at its node. */
function readsSince({ witness: { read }, ofKey }: Stale): readonly Observation[] {
  return ofKey
    .filter((each) => isRead(each) && each.index >= read.operation.index)
    .map(observationOf)
    .filter(({ node }) => node === read.node);
}

export function readerCaughtUp(violation: Stale): boolean {
  const { newer, isElement } = violation.witness;
  return readsSince(violation)
    .flatMap(({ value }) => (isElement && Array.isArray(value) ? (value as readonly Json[]) : [value]))
    .some((value) => sameValue(value, newer.value));
}

/** Whether the read returned no value that could have won a conflict with the missing one. */
export const hasNoRival = (violation: Stale): boolean => !returnsOlderValue(violation);

/** Whether the read found nothing, before any fault could have destroyed the value. */
export function foundNothingYet(violation: Stale): boolean {
  return violation.witness.read.value === null && !followsFault(violation);
}

/** Whether a read that waited for the value might have waited forever. */
export function mayNeverArrive(violation: Stale): boolean {
  const {
    witness: { read, newer, isElement },
    context,
  } = violation;
  if (readerCaughtUp(violation)) return false;
  if (context.hasDiverged) return true;
  const last = readsSince(violation).at(-1) ?? read;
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

/** Whether a read began after a write was acknowledged, at a node that had neither made nor returned it. */
export function missedAcknowledgedWrite(violation: Stale): boolean {
  const {
    witness: { read },
    loss,
    context,
  } = violation;
  // The read may instead have seen the write, and preferred an older one with a skewed timestamp.
  const mayBeOutranked =
    read.value !== null && !loss.isReadLater && context.bands.some(({ fault }) => fault === 'clock');
  return wasAcknowledged(violation) && !mayBeOutranked && !loss.holders.includes(read.node ?? '');
}

/** Whether a read or a message showed the newer value. A write that was acknowledged and ignored met no conflict. */
export function wasStored({ loss, wasSent }: Stale): boolean {
  return loss.wasRead || wasSent === true;
}
