/**
 * Infers the likely cause of a violation. A cause is reported only if the history shows its mechanism and rules out
 * the other common causes, because a wrong hint costs the reader more time than no hint.
 */
import { sameValue } from '../../harness/specs/describe.ts';
import type { Json } from '../../harness/base/json.ts';
import type { RunContext } from './context.ts';
import type { Proof } from './findWitness.ts';
import { isBefore, isolationOf, isRead, observationOf, readNames } from './observations.ts';
import { writesOf } from './registers.ts';
import { crashesBetween, faultNearWrite, hits, skewDuring } from './relevantFault.ts';
import type { Divergence, Observation, StaleRead, Witness, WrongOutcome, WrongSum } from './witness.ts';

/** Ordered by how directly each cause points to the bug. A run's violations are ranked in this order. */
export const causes = [
  'uncaught-error',
  'type-changed',
  'reads-find-nothing',
  'no-replication',
  'minority-write',
  'failed-write-applied',
  'waits-for-all',
  'deposed-leader',
  'local-read',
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

export function causeOf(witness: Witness, proof: Proof, context: RunContext): Cause | undefined {
  switch (witness.kind) {
    case 'stale':
      return staleReadCause(witness, proof, context);
    case 'diverged':
      return divergenceCause(witness, context);
    case 'sum':
      return wrongSumCause(witness, proof, context);
    case 'garbage':
      if (witness.rejected) return 'failed-write-applied';
      return witness.written === undefined ? undefined : 'type-changed';
    case 'outcome':
      return wrongOutcomeCause(witness, context);
    case 'other':
      return otherCause(witness.observations, proof, context);
  }
}

/** Minimum number of operations on one key for its history to count as long. */
const longHistory = 10;

function staleReadCause(witness: StaleRead, { ofKey }: Proof, context: RunContext): Cause | undefined {
  const { read, newer, order } = witness;
  const { bands, empty, isSingleCopy } = context;
  if (empty.isAll) return 'reads-find-nothing';
  // In a short history, replication that is merely slow looks the same as none.
  const isUnreplicated = context.isUnreplicated && ofKey.length >= longHistory && read.node !== newer.node;
  if (empty.nodes.has(read.node) || isUnreplicated) return 'no-replication';
  const readsOfNewer = ofKey.filter(
    (each) => isRead(each) && reflectsNewer(observationOf(each).value, witness),
  );
  const isReadLater = readsOfNewer.some(({ index }) => index > read.operation.index);
  const crashed = crashesBetween(newer, read, bands);
  const hasWriterCrashed = crashed.some((band) => hits(band, newer.node));
  if (hasWriterCrashed && read.node === newer.node) return 'volatile-state';
  if (isSingleCopy) {
    // A node that responds without reaching a majority cannot have consulted one.
    if (!isRead(newer.operation) && isolationOf(newer, bands)) return 'minority-write';
    const partition = order === 'real-time' ? isolationOf(read, bands) : undefined;
    if (partition)
      return hasLeader(context) && partition.leader === read.node ? 'deposed-leader' : 'local-read';
  }
  if (!isReadLater && read.value !== null && skewDuring([newer, witness.overwritten], bands))
    return crashed.length === 0 && !hasLeader(context) ? 'wall-clock' : undefined;
  if (order === 'final') return lostWriteCause(witness, context);
  // If every operation involves a majority, a replica must have forgotten the write.
  if (crashed.length > 0)
    return context.architecture === 'quorum' && context.needsMajority && hasWriterCrashed
      ? 'volatile-state'
      : undefined;
  // The write was merely late if it is read afterwards. Without faults, it also cannot have been lost.
  const isFaultFree = !bands.some(({ fromNs }) => fromNs < read.operation.endNs);
  const isSafe =
    isReadLater || (isFaultFree && (read.value === null || witness.isElement || readsOfNewer.length > 0));
  const isLate = isSafe && read.node !== newer.node;
  if (order !== 'real-time') return isLate ? 'missing-dependency' : undefined;
  const isAcknowledged = writesOf(newer.value, ofKey).some((write) => isBefore(write, read.operation));
  // If a sweep interrupted the write, it may instead have been acknowledged without a quorum.
  const isInterrupted = context.breakpoints?.some(
    ({ key }) => key === read.operation.operation.invocation.key,
  );
  if (isAcknowledged) return isLate && isInterrupted !== true ? 'lagging-read' : undefined;
  return context.architecture === 'quorum' ? 'no-write-back' : undefined;
}

function reflectsNewer(value: Json, { newer, isElement }: StaleRead): boolean {
  const values = isElement && Array.isArray(value) ? (value as readonly Json[]) : [value];
  return values.some((each) => sameValue(each, newer.value));
}

function hasLeader({ architecture }: RunContext): boolean {
  return architecture === 'raft' || architecture === 'leader-follower' || architecture === 'database';
}

/** The cause of a write that no node has at the end of the run. */
function lostWriteCause({ read, newer, isElement }: StaleRead, context: RunContext): Cause | undefined {
  const { bands, isSingleCopy } = context;
  const crashed = crashesBetween(newer, read, bands);
  if (hasLeader(context)) {
    const fault = faultNearWrite(newer, read, bands)?.band;
    const isOnlyFault = crashed.every((band) => band === fault) && fault?.nodes.length === 1;
    return isOnlyFault && fault.leader === newer.node && hits(fault, newer.node)
      ? 'lost-in-failover'
      : undefined;
  }
  if (crashed.some((band) => hits(band, newer.node)))
    return !isSingleCopy || context.needsMajority ? 'volatile-state' : undefined;
  if (isSingleCopy || isElement || read.value === null || crashed.length > 0) return undefined;
  return newer.value === null ? 'no-tombstone' : 'older-wins';
}

function divergenceCause(
  { read, other, missing, write }: Divergence,
  context: RunContext,
): Cause | undefined {
  const { bands, empty } = context;
  if (context.isUnreplicated || empty.nodes.has(read.node)) return 'no-replication';
  // After a change of leader, a follower may have a conflicting log, which resending would not repair.
  const leaders = new Set(bands.flatMap(({ leader }) => leader ?? []));
  if (write === undefined || context.architecture === 'raft' || (hasLeader(context) && leaders.size > 1))
    return undefined;
  const isAbsent = read.value === null || missing.length > 0;
  const fault = faultNearWrite(write, read, bands)?.band;
  // If other writes crossed the same partition, this write probably did too, and then lost a conflict.
  if (fault) return isAbsent || context.wasResent(fault) !== true ? 'no-retransmission' : undefined;
  if (isAbsent || other.value === null) return undefined;
  return crashesBetween(write, read, bands).length === 0 ? 'no-total-order' : undefined;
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

/** Errors that a client sees when a request handler throws. */
const handlerFailure = /^(?:connection broken|client error|500)\b/;

function wrongOutcomeCause({ expected, request }: WrongOutcome, { bands }: RunContext): Cause | undefined {
  const { operation, startNs, endNs } = request.operation;
  if (expected === 'rejection')
    return readNames.includes(operation.invocation.f) ? 'local-read' : 'minority-write';
  if (handlerFailure.test(operation.completion?.error ?? '')) return 'uncaught-error';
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
