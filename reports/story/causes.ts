/**
 * Infers the likely cause of a violation. A cause is reported only if the history shows its mechanism, and nothing in the
 * history or the messages contradicts it, because a wrong hint costs the reader more time than no hint.
 */
import type { Json } from '../../harness/base/json.ts';
import { isCrashSymptom } from '../../harness/contract/operationError.ts';
import type { Band } from '../data/bands.ts';
import type { Finding } from '../messages/finding.ts';
import type { Journey } from '../messages/journey.ts';
import type { RunContext } from './context.ts';
import type { Proof } from './findWitness.ts';
import { isBefore, isolationOf, isRead, observationOf, readNames } from './observations.ts';
import { writesOf } from './registers.ts';
import { crashesBetween, faultNearWrite, hits, skewDuring } from './relevantFault.ts';
import { isExplainedBySilence } from './silence.ts';
import { suspectsOf } from './suspects.ts';
import type { Divergence, Loss, Observation, StaleRead, Witness, WrongOutcome, WrongSum } from './witness.ts';

/** Ordered by how directly each cause points to the bug. A run's violations are ranked in this order. */
export const causes = [
  'uncaught-error',
  'type-changed',
  'reads-find-nothing',
  'no-messages',
  'no-replication',
  'small-quorums',
  'minority-write',
  'failed-write-applied',
  'waits-for-all',
  'deposed-leader',
  'local-read',
  'unsynced-write',
  'volatile-state',
  'lost-in-failover',
  'no-retransmission',
  'lost-update',
  'applied-twice',
  'lagging-read',
  'missing-dependency',
  'wall-clock',
  'no-tombstone',
  'older-wins',
  'no-total-order',
  'check-then-act',
  'no-write-back',
] as const;
export type Cause = (typeof causes)[number];

/** Everything that was recorded about one violation. */
export interface Evidence extends Proof, Finding {
  readonly loss: Loss | undefined;
}

export function causeOf(witness: Witness, proof: Evidence, context: RunContext): Cause | undefined {
  if (isExplainedBySilence(witness, proof, context)) return 'no-messages';
  switch (witness.kind) {
    case 'stale':
      return proof.loss && staleReadCause(witness, { ...proof, loss: proof.loss }, context);
    case 'diverged':
      return divergenceCause(witness, proof, context);
    case 'sum':
      return wrongSumCause(witness, proof, context);
    case 'garbage':
      // A cas also fails if it is applied twice, because the first attempt changed the value.
      if (witness.rejected)
        return witness.rejected.operation.operation.invocation.f === 'cas'
          ? undefined
          : 'failed-write-applied';
      return witness.written === undefined ? undefined : 'type-changed';
    case 'outcome':
      return witness.seconds === undefined ? wrongOutcomeCause(witness, context) : undefined;
    case 'other':
      return otherCause(witness.observations, proof, context);
  }
}

type LossEvidence = Evidence & { readonly loss: Loss };

/** The nodes that had the value before the read. */
function holdersOf({ loss, journey }: Evidence): readonly string[] {
  return [
    ...(loss?.holders ?? []),
    ...(journey?.reached ?? []),
    ...(journey?.write.node === undefined ? [] : [journey.write.node]),
  ];
}

/** Minimum number of operations on one key for its history to count as long. */
const longHistory = 10;

function staleReadCause(witness: StaleRead, evidence: LossEvidence, context: RunContext): Cause | undefined {
  const { read, newer, order } = witness;
  const { ofKey, loss } = evidence;
  const { bands, empty, isSingleCopy } = context;
  if (empty.isAll) return 'reads-find-nothing';
  const hasReaderHadIt = holdersOf(evidence).includes(read.node ?? '');
  // In a short history, replication that is merely slow looks the same as none.
  const isUnreplicated = context.isUnreplicated && ofKey.length >= longHistory;
  if ((empty.nodes.has(read.node) || isUnreplicated) && !hasReaderHadIt) return 'no-replication';
  const forgetting = forgettingCause(read, evidence, context);
  if (forgetting && read.node === newer.node) return forgetting;
  if (isSingleCopy) {
    // A node that responds without reaching a majority cannot have consulted one.
    if (!isRead(newer.operation) && isolationOf(newer, bands)) return 'minority-write';
    const partition = order === 'real-time' ? isolationOf(read, bands) : undefined;
    if (partition)
      return hasLeader(context) && partition.leader === read.node ? 'deposed-leader' : 'local-read';
  }
  if (forgetting) return forgetting;
  const isAcknowledgedAlone = isSingleCopy && stayedAtWriter(witness, evidence);
  const hasCrashed = crashesBetween(newer, read, bands).length > 0;
  if (!hasCrashed && context.architecture === 'quorum' && isTie(evidence)) return 'no-total-order';
  const isSkewed = read.value !== null && skewDuring([newer, witness.overwritten], bands) !== undefined;
  if (!loss.isReadLater && isSkewed && evidence.lacksWallTime !== true)
    return hasCrashed || hasLeader(context) || context.losesWithoutFault ? undefined : 'wall-clock';
  const cause =
    order === 'final'
      ? lostWriteCause(witness, evidence, context)
      : hasCrashed
        ? undefined
        : lateWriteCause(witness, evidence, context);
  // A write that could have reached the reader in time may instead have been read too early.
  const isCutOff = bands.some(
    ({ cutOff, fromNs, toNs }) =>
      cutOff.includes(newer.node ?? '') && fromNs < read.operation.startNs && toNs > read.operation.endNs,
  );
  if (isAcknowledgedAlone && (cause === undefined || (cause === 'lagging-read' && isCutOff)))
    return 'minority-write';
  return cause;
}

/** Whether two reads each had the values of two overlapping writes before them, and chose differently. */
function isTie({ journey, rival }: Evidence): boolean {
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

/** Whether the messages show that an acknowledged write reached no other node before another node's read. */
function stayedAtWriter({ read, newer }: StaleRead, { journey }: Evidence): boolean {
  return (
    !isRead(newer.operation) &&
    read.node !== newer.node &&
    journey?.missed !== undefined &&
    journey.reached.length === 0
  );
}

/** A node that had the value crashed while the value disappeared, and then showed that it no longer had it. */
function forgettingCause(read: Observation, evidence: LossEvidence, context: RunContext): Cause | undefined {
  const { loss, journey } = evidence;
  const holders = holdersOf(evidence);
  const crashed = crashedHolders(evidence);
  // A node that keeps its data in a service has nothing to forget.
  if (crashed.length === 0 || context.losesWithoutFault || holders.some((node) => !/^n\d+$/.test(node)))
    return undefined;
  const isEach = (nodes: typeof crashed): boolean =>
    holders.every((holder) => nodes.some(({ node }) => node === holder));
  // Crashes explain why replicas converged without the value only if they hit every copy.
  if (!context.isSingleCopy && loss.isGone && !isEach(crashed)) return undefined;
  const damaged = crashed.filter(({ band, node }) => band.unsynced?.includes(node));
  // An older value in place of the lost one either survived the restart, or came from a peer and may have won a conflict.
  const isReplaced = !context.isSingleCopy && read.value !== null && !Array.isArray(read.value);
  if (isReplaced && damaged.length === 0) return undefined;
  // With a leader, a node may serve a read from another node's state, or from a log that it has not applied yet.
  const consulted = hasLeader(context) ? [] : [read.node, loss.lacked.node, ...(journey?.answered ?? [])];
  // A leader's followers may hold the value without the history showing it.
  const isEveryCopy = !loss.isReadLater && isEach(damaged) && (!hasLeader(context) || holders.length > 1);
  if (isEveryCopy || damaged.some(({ node }) => consulted.includes(node))) return 'unsynced-write';
  if (context.architecture === 'database') return isWiped(loss) ? 'volatile-state' : undefined;
  if (crashed.some(({ node }) => consulted.includes(node))) return 'volatile-state';
  if (loss.isReadLater) return undefined;
  // If every operation involves a majority, or the value existed nowhere else, a node must have forgotten it.
  const isQuorumBound = context.architecture === 'quorum' && context.needsMajority;
  // Before the final reads, the only copy may be safe at a node that has not passed it on yet.
  const isOnlyCopy = loss.isGone && !context.isSingleCopy && !hasLeader(context) && isEach(crashed);
  // If the reader never had the value, a new leader may have overwritten it.
  const isEverywhere =
    (!hasLeader(context) || holders.includes(read.node ?? '')) &&
    loss.crashes.some(
      (band) => band.nodes.length !== 1 && [read.node, ...holders].every((node) => hits(band, node)),
    );
  return isQuorumBound || isOnlyCopy || (isEverywhere && isWiped(loss)) ? 'volatile-state' : undefined;
}

/** The crashes, while the value disappeared, of nodes that had confirmed it to a client or to another node. */
function crashedHolders({
  loss,
  journey,
}: LossEvidence): readonly { readonly band: Band; readonly node: string }[] {
  if (journey === undefined)
    return loss.crashes.flatMap((band) =>
      loss.holders.filter((node) => hits(band, node)).map((node) => ({ band, node })),
    );
  return journey.crashed.filter(
    ({ band, node, hadReplied }) =>
      loss.crashes.includes(band) && (hadReplied || loss.holders.includes(node)),
  );
}

/** Whether nothing from before the crash was left under the key. A race, or a stateless server, leaves the rest in place. */
function isWiped({ lacked: { value }, crashes: [crash], writes }: Loss): boolean {
  const values = Array.isArray(value) ? (value as readonly Json[]) : [value];
  const later = writes
    .filter(({ operation }) => operation.startNs > (crash?.fromNs ?? 0))
    .map((write) => write.value);
  return values.every((each) => each === null || later.includes(each));
}

/** The cause of a stale read without a crash. */
function lateWriteCause(witness: StaleRead, evidence: LossEvidence, context: RunContext): Cause | undefined {
  const { read, newer, order } = witness;
  const { ofKey, loss, journey } = evidence;
  // The write was merely late if it is read afterwards. Without faults, it also cannot have been lost.
  const isFaultFree = !context.bands.some(({ fromNs }) => fromNs < read.operation.endNs);
  const isSafe =
    loss.isReadLater ||
    (isFaultFree && (read.value === null || (witness.isElement && !hasLeader(context)) || loss.wasRead));
  // A follower applies an entry some time after it receives it.
  const holders = hasLeader(context) ? loss.holders : holdersOf(evidence);
  const isLate =
    isSafe && ![read.node, ...(journey?.answered ?? [])].some((node) => holders.includes(node ?? ''));
  if (order !== 'real-time') return isLate ? 'missing-dependency' : undefined;
  const isAcknowledged = writesOf(newer.value, ofKey).some((write) => isBefore(write, read.operation));
  // If a sweep interrupted the write, a leader may instead have acknowledged it too early. For quorums, the cause covers both.
  const isInterrupted =
    context.architecture !== 'quorum' &&
    context.breakpoints?.some(({ key }) => key === read.operation.operation.invocation.key) === true;
  // Two nodes that acknowledged writes during one partition may both have been leaders.
  const { overwritten } = witness;
  const isSplit =
    hasLeader(context) &&
    overwritten !== undefined &&
    overwritten.node === read.node &&
    newer.node !== read.node &&
    context.bands.some(
      ({ fault, fromNs, toNs }) =>
        fault === 'partition' && fromNs <= overwritten.operation.startNs && toNs >= newer.operation.endNs,
    );
  if (isAcknowledged) return isLate && !isInterrupted && !isSplit ? 'lagging-read' : undefined;
  return context.architecture === 'quorum' ? 'no-write-back' : undefined;
}

function hasLeader({ architecture }: RunContext): boolean {
  return architecture === 'raft' || architecture === 'leader-follower' || architecture === 'database';
}

/** The cause of a write that no node has at the end of the run. */
function lostWriteCause(
  { read, newer, isElement }: StaleRead,
  { loss, journey }: LossEvidence,
  context: RunContext,
): Cause | undefined {
  const { bands, isSingleCopy } = context;
  if (hasLeader(context)) {
    const fault = faultNearWrite(newer, loss.lacked, bands)?.band;
    const isOnlyFault = loss.crashes.every((band) => band === fault) && fault?.nodes.length === 1;
    const isReplicated = loss.holders.length > 1 || journey?.reached.includes(read.node ?? '') === true;
    return isOnlyFault && !isReplicated && fault.leader === newer.node && hits(fault, newer.node)
      ? 'lost-in-failover'
      : undefined;
  }
  if (isSingleCopy || isElement || read.value === null || crashesBetween(newer, read, bands).length > 0)
    return undefined;
  return newer.value === null ? 'no-tombstone' : 'older-wins';
}

function divergenceCause(witness: Divergence, evidence: Evidence, context: RunContext): Cause | undefined {
  const { read, other, missing, write } = witness;
  const { bands, empty } = context;
  const { loss, journey, rival } = evidence;
  const hasReaderHadIt = holdersOf(evidence).includes(read.node ?? '');
  if ((context.isUnreplicated || empty.nodes.has(read.node)) && !hasReaderHadIt) return 'no-replication';
  // After a change of leader, a follower may have a conflicting log, which resending would not repair.
  const leaders = new Set(bands.flatMap(({ leader }) => leader ?? []));
  if (
    write === undefined ||
    loss === undefined ||
    context.architecture === 'raft' ||
    (hasLeader(context) && leaders.size > 1)
  )
    return undefined;
  if (hasReaderHadIt && loss.crashes.some((band) => hits(band, read.node))) {
    const forgetting = forgettingCause(read, { ...evidence, loss }, context);
    if (forgetting) return forgetting;
  }
  const isAbsent = read.value === null || missing.length > 0;
  const fault = faultNearWrite(write, read, suspectsOf(witness, evidence, context))?.band;
  if (fault && !hasReaderHadIt)
    return wasNeverResent(fault, isAbsent, evidence, context) ? 'no-retransmission' : undefined;
  if (isAbsent || other.value === null || crashesBetween(write, read, bands).length > 0) return undefined;
  // Each node must have seen the other's value. The messages show that; without them, only the absence of faults suggests it.
  const hasOtherHadIt = rival !== undefined && [rival.write.node, ...rival.reached].includes(other.node);
  const isWithheld =
    (!hasReaderHadIt && journey?.missed !== undefined) || (!hasOtherHadIt && rival?.missed !== undefined);
  // A leader may skip a follower even without a fault, as when it stops sending once a quorum has replied.
  const isSuggested = bands.length === 0 && !isWithheld && !hasLeader(context);
  return (hasReaderHadIt && hasOtherHadIt) || isSuggested ? 'no-total-order' : undefined;
}

/** Whether nothing tried to bring a write to a node that missed it because of a fault. */
function wasNeverResent(fault: Band, isAbsent: boolean, { journey }: Evidence, context: RunContext): boolean {
  const wasResent = context.wasResent(fault);
  if (wasResent === true || (journey?.lastSentNs ?? 0) > fault.toNs) return false;
  // A node that has another value may have received this one, and rejected it.
  return isAbsent || wasResent === false || journey?.missed !== undefined;
}

function wrongSumCause(sum: WrongSum, { ofKey }: Proof, { bands }: RunContext): Cause | undefined {
  const { read, side, bound, earlier } = sum;
  if (side === 'more') {
    // The excess could also be a rejected addition that took effect, or a lost decrement.
    const amounts = ofKey.filter((each) => !isRead(each)).map(observationOf);
    const rejected = amounts.filter(({ operation }) => operation.outcome === 'fail');
    const slack = rejected.reduce((total, { value }) => total + Number(value), 0);
    const isGrowOnly = amounts.every(({ value }) => Number(value) >= 0);
    return isGrowOnly && Number(read.value) > bound + slack ? 'applied-twice' : undefined;
  }
  const crashed = crashesBetween(earlier, read, bands);
  if (crashed.length > 0)
    return sum.isLocal && crashed.some((band) => hits(band, read.node)) ? 'volatile-state' : undefined;
  const isFaultFree = !bands.some(({ fromNs }) => fromNs < read.operation.endNs);
  return isFaultFree && (sum.isLocal || sum.isFinal) ? 'lost-update' : undefined;
}

function wrongOutcomeCause({ expected, request }: WrongOutcome, context: RunContext): Cause | undefined {
  const { bands } = context;
  const { operation, startNs, endNs } = request.operation;
  if (expected === 'repair') return 'no-retransmission';
  if (expected === 'rejection')
    return readNames.includes(operation.invocation.f) ? 'local-read' : 'minority-write';
  if (isCrashSymptom(operation.completion?.error)) return 'uncaught-error';
  // After a fault at the leader, the nodes may instead have failed to agree on a new one.
  if (hasLeader(context) && bands.some((band) => band.leader === undefined || hits(band, band.leader)))
    return undefined;
  return bands.some(({ fromNs, toNs }) => fromNs <= endNs && toNs >= startNs) ? 'waits-for-all' : undefined;
}

/** Anomalies in which two operations both obtain something exclusive. */
const doubleGrants: readonly string[] = [
  'two-holders',
  'token-reused',
  'duplicated',
  'duplicate-id',
  'oversold',
  'negative-balance',
];

function otherCause(
  observations: readonly Observation[],
  { anomaly }: Proof,
  context: RunContext,
): Cause | undefined {
  const { bands } = context;
  if (anomaly.kind === 'applied-twice') return 'applied-twice';
  const [blamed, ...others] = observations.filter(({ operation }) => operation.outcome === 'ok');
  if (blamed === undefined) return undefined;
  const { f } = blamed.operation.operation.invocation;
  // Only another holder can make an acquire non-linearizable.
  const isDoubleGrant =
    doubleGrants.includes(anomaly.kind) || (anomaly.kind === 'non-linearizable' && f === 'acquire');
  if (!isDoubleGrant) return undefined;
  const rivals = others.filter(({ operation }) => operation.operation.invocation.f === f);
  const local = rivals.filter(({ node }) => node === blamed.node);
  if (local.some((rival) => crashesBetween(rival, blamed, bands).some((band) => hits(band, blamed.node))))
    return 'volatile-state';
  // Unique ids need no coordination, so only a duplicate from the same node indicates a race.
  const isCoordinated = anomaly.kind !== 'duplicate-id';
  if (isCoordinated && context.isSingleCopy && [blamed, ...rivals].some((each) => isolationOf(each, bands)))
    return 'minority-write';
  const isFaultFree = !bands.some(({ fromNs }) => fromNs < blamed.operation.endNs);
  const isRace = (isCoordinated ? rivals : local).some(
    ({ operation }) => !isBefore(operation, blamed.operation) && !isBefore(blamed.operation, operation),
  );
  return isFaultFree && isRace ? 'check-then-act' : undefined;
}
