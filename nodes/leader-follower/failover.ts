/**
 * Failover. A follower that loses contact with the leader queries the other nodes in two rounds. The first checks
 * that they have lost contact too; it is non-binding, so an isolated node disrupts nothing. The second requests a
 * promise to reject leaders of all epochs before the next one. Promises from a majority fence the old leader, which
 * can no longer reach a majority. Among the nodes that promised, the one with the most up-to-date log leads the new
 * epoch. It has every entry that a majority confirmed, so none is lost (as in Raft's leader completeness, Ongaro
 * 2014, §3.6.3).
 *
 * At most one node is nominated per epoch: each node promises an epoch once, durably, so only one initiator gets a
 * majority, and it nominates one node. If the nominee does not take over, a timeout starts a failover for the next
 * epoch.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import { majority } from '../kernel/quorum.ts';
import { discardReplicated } from './courseLeader.ts';
import type { Epoch, LogEnd, Message } from './messages.ts';
import { firstLeader, type Replica, type Tally } from './replica.ts';
import { enterEpoch, becomeLeader, resetLeaderTimer } from './roles.ts';

type PromiseRequest = Extract<Message, { type: 'ask' }>;
type PromiseResponse = Extract<Message, { type: 'promise' }>;

/** Handles the leader timeout. */
export function onLeaderTimeout(replica: Replica): void {
  const { rules, epoch, self } = replica;
  if (replica.leader !== null && replica.leader !== self) {
    replica.out.probe('leader-fell-silent');
    replica.out.log(`epoch ${epoch}: no word from the leader ${replica.leader}`);
  }
  replica.alive = [self];
  // A node without peers belongs to no cluster yet, unless it is node 1.
  const isAlone = replica.peers.length === 0 && self !== firstLeader;
  if (replica.options.failover === 'none' || isAlone) return;
  replica.leader = null;
  resetLeaderTimer(replica);
  discardReplicated(replica);
  requestPromises(replica, rules.nextEpoch(epoch), false);
}

function requestPromises(replica: Replica, epoch: Epoch, binding: boolean): void {
  const tally: Tally = { epoch, binding, ends: new Map([[replica.self, endOf(replica)]]) };
  replica.role = 'asking';
  replica.tally = tally;
  for (const to of replica.peers) replica.out.send(to, { type: 'ask', to, epoch, binding });
  countPromises(replica, tally);
}

function endOf({ log }: Replica): LogEnd {
  return { lastEpoch: log.lastTerm, lastIndex: log.lastIndex };
}

/** Handles a failover request. The leader, and any node still in contact with it, ignores the request. */
export function onPromiseRequest(
  replica: Replica,
  from: NodeId,
  { to, epoch, binding }: PromiseRequest,
): void {
  const { rules, out } = replica;
  if (to !== replica.self || hasLeaderContact(replica)) return;
  if (!rules.mayPromise(epoch, replica.epoch)) {
    out.send(from, { type: 'fenced', epoch: replica.epoch });
    return;
  }
  if (binding) {
    enterEpoch(replica, epoch);
    resetLeaderTimer(replica);
  }
  out.send(from, { type: 'promise', epoch, binding, end: endOf(replica) });
}

function hasLeaderContact({ role, now, leaderHeardMs, options }: Replica): boolean {
  return role === 'leader' || now.monotonicMs - leaderHeardMs < options.heartbeatTimeout;
}

export function onPromise(replica: Replica, from: NodeId, { epoch, binding, end }: PromiseResponse): void {
  const { tally } = replica;
  if (tally === null || tally.epoch !== epoch || tally.binding !== binding) return;
  tally.ends.set(from, end);
  countPromises(replica, tally);
}

/** Moves to the next phase once a majority has responded. */
function countPromises(replica: Replica, { epoch, binding, ends }: Tally): void {
  if (ends.size < majority(replica.peers.length + 1)) return;
  if (!binding) {
    // Promise first, so that this node's promise is durable before it requests any others.
    enterEpoch(replica, epoch);
    replica.out.probe('takeover-begun');
    replica.out.log(`epoch ${epoch}: started a takeover`);
    requestPromises(replica, epoch, true);
    return;
  }
  const chosen = replica.rules.mostAdvanced(ends, replica.self);
  replica.role = 'follower';
  replica.tally = null;
  if (chosen === replica.self) {
    startEpoch(replica, epoch);
    return;
  }
  replica.out.probe('another-log-was-more-advanced');
  replica.out.log(`epoch ${epoch}: nominated ${chosen}, whose log is the most advanced`);
  replica.out.send(chosen, { type: 'lead', epoch });
}

/** Handles a nomination: this node has the most up-to-date log among a majority of promises. */
export function onLead(replica: Replica, epoch: Epoch): void {
  if (epoch === replica.epoch && replica.role !== 'leader') startEpoch(replica, epoch);
}

/** A late duplicate of `becomeLeader` must not restart the epoch, because round numbers restart with each leadership. */
function startEpoch(replica: Replica, epoch: Epoch): void {
  if (!replica.rules.mayStart(epoch, replica.log.lastTerm)) return;
  discardReplicated(replica);
  becomeLeader(replica);
}
