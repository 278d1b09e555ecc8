/** Signs of who led during a stale read or a lost write. */
import { fieldsOf } from '../../../harness/base/json.ts';
import { forNode } from '../../../harness/faults/intervals.ts';
import { isBefore, isolationOf, isRead, observationOf } from '../observations.ts';
import { faultNearWrite, hits, isCrash } from '../relevantFault.ts';
import type { Observation } from '../witness.ts';
import type { NodeState } from '../../../harness/contract/trace.ts';
import type { Case } from './case.ts';
import { holdersOf, isTraced } from './missing.ts';
import { hasLeader, isRaft } from './run.ts';
import type { Stale } from './stale.ts';

/** The end of a fault is recorded once it is confirmed, when the node may already have responded. */
const recordDelayNs = 250e6;

/** Undefined if the state does not tell. */
function isLeading({ raft, state }: NodeState): boolean | undefined {
  const role = raft?.role ?? fieldsOf(state)['role'];
  if (typeof role !== 'string') return undefined;
  return /^(leader|follower|(pre-)?candidate)$/i.test(role) ? role.toLowerCase() === 'leader' : undefined;
}

/** Whether the node took itself for the leader when it responded. */
function ledDuring({ node, operation }: Observation, { states = [] }: Stale): boolean | undefined {
  const last = states.findLast((each) => each.node === node && each.timeNs <= operation.endNs);
  return last && isLeading(last);
}

/** The node that had most recently become leader at this time. */
function newestLeader(atNs: number, { states = [] }: Stale): string | undefined {
  const leading = new Set<string>();
  let newest: string | undefined;
  for (const state of states.filter(({ timeNs }) => timeNs <= atNs)) {
    if (isLeading(state) !== true) leading.delete(state.node);
    else if (!leading.has(state.node)) {
      leading.add(state.node);
      newest = state.node;
    }
  }
  return newest;
}

/** The nodes whose last state before this time says that they lead, and that have not crashed since. */
export function leadersAt(atNs: number, { states = [], context }: Case): readonly string[] {
  const latest = new Map(states.filter(({ timeNs }) => timeNs <= atNs).map((state) => [state.node, state]));
  const crashes = context.bands.filter((band) => isCrash(band) && band.fromNs <= atNs);
  const isOutdated = ({ node, timeNs }: NodeState): boolean =>
    crashes.some((band) => hits(band, node) && timeNs < forNode(band, node).toNs);
  return [...latest.values()]
    .filter((state) => isLeading(state) === true && !isOutdated(state))
    .map(({ node }) => node);
}

/** Whether the writer led when the write was sent, and had stepped down for another node when it acknowledged it. */
export function acknowledgedAsFollower(violation: Stale): boolean {
  const { newer } = violation.witness;
  const { startNs, endNs, outcome } = newer.operation;
  if (outcome !== 'ok' || !leadersAt(startNs, violation).includes(newer.node ?? '')) return false;
  return ledDuring(newer, violation) === false && newestLeader(endNs, violation) !== newer.node;
}

/** Whether a fault took the leader away with the write open, others accepted writes, and it acknowledged when it was back. */
export function acknowledgedOnReturn({ witness: { newer }, context }: Stale): boolean {
  const { startNs, endNs, outcome } = newer.operation;
  const outlasted = context.bands.filter(({ toNs }) => startNs < toNs && toNs <= endNs + recordDelayNs);
  return (
    outcome === 'ok' &&
    !isRead(newer.operation) &&
    outlasted.some(
      (band) =>
        band.leader === newer.node &&
        (band.cutOff.includes(newer.node ?? '') || (band.fault === 'pause' && hits(band, newer.node))) &&
        context.acknowledgedWrite(band.fromNs, Math.min(band.toNs, endNs), [
          newer.node ?? '',
          ...band.cutOff,
        ]),
    )
  );
}

/** Whether the reader led when it responded, in a term that began after the write. It then was elected without that write. */
function readerWasElectedLater(violation: Stale): boolean {
  const { read, newer } = violation.witness;
  if (ledDuring(read, violation) !== true) return false;
  const own = (violation.states ?? []).filter(
    ({ node, timeNs }) => node === read.node && timeNs <= read.operation.endNs,
  );
  const lastFollowing = own.findLastIndex((state) => isLeading(state) === false);
  return lastFollowing >= 0 && own[lastFollowing + 1]!.timeNs > newer.operation.endNs;
}

/** Whether the reader led when it was cut off or when it responded, and the other side went on without it. */
export function readerLedMinority(violation: Stale): boolean {
  const { read, newer } = violation.witness;
  const partition = isolationOf(read, violation.context.bands);
  if (!hasLeader(violation) || partition === undefined) return false;
  if (newer.operation.endNs < partition.fromNs || partition.cutOff.includes(newer.node ?? '')) return false;
  return partition.leader === read.node || ledDuring(read, violation) === true;
}

/** Whether the reader still took itself for the leader, although another node had taken over before the write. */
export function readerWasReplaced(violation: Stale): boolean {
  const { read, newer } = violation.witness;
  if (readerWasElectedLater(violation)) return false;
  const leaders = [newer, read].map(({ operation }) => newestLeader(operation.endNs, violation));
  return (
    ledDuring(read, violation) === true && leaders.every((node) => node !== undefined && node !== read.node)
  );
}

/** Whether the states show one leader from the write to the read, and that it is not the reader. */
export function readerFollowedOneLeader(violation: Stale): boolean {
  const { read, newer } = violation.witness;
  const leader = newestLeader(newer.operation.startNs, violation);
  if (leader === undefined || leader === read.node || ledDuring(read, violation) === true) return false;
  return leader === newestLeader(read.operation.endNs, violation);
}

/** Two nodes that acknowledged writes during one partition may both have been leaders. */
export function mayBeSplit(violation: Stale): boolean {
  const { read, newer, overwritten } = violation.witness;
  if (!hasLeader(violation) || overwritten === undefined) return false;
  return (
    overwritten.node === read.node &&
    newer.node !== read.node &&
    violation.context.bands.some(
      ({ fault, fromNs, toNs }) =>
        fault === 'partition' && fromNs <= overwritten.operation.startNs && toNs >= newer.operation.endNs,
    )
  );
}

/** Whether one fault, and no other crash, hit the leader alone while it was replicating the write. */
export function failedAfterWrite({ witness: { newer }, loss, context }: Stale): boolean {
  const fault = faultNearWrite(newer, loss.lacked, context.bands)?.band;
  if (fault?.nodes.length !== 1 || loss.crashes.some((band) => band !== fault)) return false;
  return fault.leader === newer.node && hits(fault, newer.node);
}

/** Whether, before the read, a later fault found another leader, or others acknowledged writes while the writer was away. */
export function writerWasReplaced({ witness: { newer, read }, ofKey, context }: Stale): boolean {
  const faults = context.bands.filter(
    ({ fromNs, toNs }) => toNs > newer.operation.startNs && fromNs < read.operation.startNs,
  );
  const writes = ofKey.filter((each) => each.outcome === 'ok' && !isRead(each)).map(observationOf);
  return faults.some((band) => {
    if (band.leader !== newer.node) return band.leader !== undefined && band.fromNs > newer.operation.endNs;
    return (
      hits(band, newer.node) &&
      writes.some(
        ({ node, operation }) =>
          !hits(band, node) && operation.startNs > band.fromNs && operation.endNs < band.toNs,
      )
    );
  });
}

/** The leader at the read, if the states show that it took over from the one under which the value was acknowledged. */
function successorInStates(violation: Stale): string | undefined {
  const { read, newer } = violation.witness;
  if (read.node !== newer.node && readerWasElectedLater(violation)) return read.node;
  const predecessor =
    ledDuring(newer, violation) === true ? newer.node : newestLeader(newer.operation.endNs, violation);
  const successor = newestLeader(read.operation.endNs, violation);
  return predecessor === undefined || predecessor === successor ? undefined : successor;
}

/** An older write that was still in progress may have been retried, and applied again on top of the newer one. */
export function rivalHadEnded({ witness: { overwritten, newer } }: Stale): boolean {
  return overwritten === undefined || isBefore(overwritten.operation, newer.operation);
}

/** Whether another node took over as leader, and answered without the value, never received it, or lost it for all. */
export function successorLackedIt(violation: Stale): boolean {
  const { witness, loss, successor } = violation;
  const lackedIt = (node: string | undefined): boolean => {
    if (node === undefined) return false;
    if (isTraced(violation) && !holdersOf(violation).includes(node)) return true;
    if (!rivalHadEnded(violation)) return false;
    if (node === witness.read.node) return true;
    return loss.isGone && !loss.isReadLater && !loss.holders.includes(node);
  };
  return lackedIt(successorInStates(violation)) || (isRaft(violation) && lackedIt(successor));
}
