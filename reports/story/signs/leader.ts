/** Signs of who led during a stale read or a lost write. A node's own state overrules the leader that a fault recorded. */
import { fieldsOf } from '../../../harness/base/json.ts';
import { isolationOf } from '../observations.ts';
import { faultNearWrite, hits } from '../relevantFault.ts';
import type { Observation } from '../witness.ts';
import type { NodeState } from '../../../harness/contract/trace.ts';
import { hasLeader } from './run.ts';
import type { Stale } from './stale.ts';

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

export function readerLed(violation: Stale): boolean {
  const {
    witness: { read },
    context,
  } = violation;
  if (!hasLeader(violation) || read.node === undefined) return false;
  return ledDuring(read, violation) ?? isolationOf(read, context.bands)?.leader === read.node;
}

/** Whether the reader still took itself for the leader, although another node had taken over before the write. */
export function readerWasReplaced(violation: Stale): boolean {
  const { read, newer } = violation.witness;
  const leaders = [newer, read].map(({ operation }) => newestLeader(operation.endNs, violation));
  return (
    ledDuring(read, violation) === true && leaders.every((node) => node !== undefined && node !== read.node)
  );
}

/** A new Raft leader may lag until it has applied its log. Any other leader is not a lagging follower. */
export function readerIsNoFollower(violation: Stale): boolean {
  return violation.context.architecture === 'raft' ? readerWasReplaced(violation) : readerLed(violation);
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

/** Whether the states show that the writer led, and that another node had taken over when the value was missed. */
export function writerWasReplaced(violation: Stale): boolean {
  const {
    witness: { newer },
    loss,
  } = violation;
  const successor = newestLeader(loss.lacked.operation.endNs, violation);
  return ledDuring(newer, violation) === true && successor !== undefined && successor !== newer.node;
}

/** Whether the states show no leader but the writer. */
export function neverChanged({ witness: { newer }, states = [] }: Stale): boolean {
  const leading = states.filter(isLeading);
  return leading.length > 0 && leading.every(({ node }) => node === newer.node);
}

export function followerHadIt({ witness: { read }, loss, journey }: Stale): boolean {
  return loss.holders.length > 1 || journey?.reached.includes(read.node ?? '') === true;
}

/** Whether the messages show that no follower had received the write when the next leader took over. */
export function successorMissedIt(violation: Stale): boolean {
  const { journey, loss, states = [] } = violation;
  const successor = newestLeader(loss.lacked.operation.endNs, violation) ?? '';
  if (journey?.missed === undefined || loss.holders.includes(successor)) return false;
  const elected = states.find(
    (each) => each.node === successor && each.timeNs >= journey.write.operation.startNs && isLeading(each),
  );
  // If any follower had it in time, that follower may have forgotten it.
  return journey.receipts.every(({ timeNs }) => timeNs > (elected?.timeNs ?? Infinity));
}
