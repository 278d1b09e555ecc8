/**
 * Single-server membership changes (§4.1). A change may start only once the previous change and an entry of the
 * leader's own term are committed (Ongaro 2015). A new server first catches up in rounds as a non-voting member
 * (§4.2.1). A leader that removes itself keeps leading, without counting itself in majorities, until the change is
 * committed, and then steps down (§4.2.2).
 */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import { notLeader } from '../log/leaderReads.ts';
import { unavailable } from '../machines/machine.ts';
import { changedMembers, type MembershipChange } from './membership.ts';
import { appendEntries, committedTerm, type Leadership, type Raft } from './raft.ts';
import { Progress } from './progress.ts';
import { hasFixedQuorums } from './quorums.ts';

/**
 * The maximum number of catch-up rounds. Each is shorter than the last unless the new server is too slow (§4.2.1).
 */
const catchUpRoundsMax = 10;

type CatchingUp = Extract<MembershipChange, { phase: 'catching-up' }>;

export function onChangeRequest(raft: Raft, id: RequestId, kind: 'add' | 'remove', node: NodeId): void {
  const { leadership, membership, rules, log, now } = raft;
  if (leadership === null) {
    raft.out.reply(id, notLeader(raft));
    return;
  }
  if (hasFixedQuorums(raft.options)) {
    const why = 'the members cannot change while electionQuorum or commitQuorum is set';
    raft.out.reply(id, { type: 'refused', error: 'malformed-request', why });
    return;
  }
  const isAllowed = rules.mayChangeMembers({
    term: raft.term,
    committedTerm: committedTerm(raft),
    isChanging: leadership.change !== null || membership.index > raft.commitIndex,
  });
  if (!isAllowed || leadership.transfer !== null) {
    raft.out.reply(
      id,
      unavailable('another membership change is in progress, or this leader has not committed an entry yet'),
    );
    return;
  }
  if (membership.includes(node) === (kind === 'add')) {
    raft.out.reply(id, { type: 'members', members: membership.members });
    return;
  }
  if (kind === 'remove') {
    removeMember(raft, leadership, id, node);
    return;
  }
  leadership.followers.set(node, new Progress(log.lastIndex + 1, now.monotonicMs));
  leadership.change = {
    phase: 'catching-up',
    id,
    node,
    round: 1,
    roundEnd: log.lastIndex,
    roundStartMs: now.monotonicMs,
  };
}

function removeMember(raft: Raft, leadership: Leadership, id: RequestId, node: NodeId): void {
  const members = changedMembers(raft.membership.members, 'remove', node);
  if (members.length === 0) {
    raft.out.reply(id, {
      type: 'refused',
      error: 'malformed-request',
      why: 'the last member cannot be removed',
    });
    return;
  }
  leadership.followers.delete(node);
  appendMembers(raft, leadership, id, members);
}

function appendMembers(raft: Raft, leadership: Leadership, id: RequestId, members: readonly NodeId[]): void {
  const index = raft.log.lastIndex + 1;
  appendEntries(raft, [{ term: raft.term, index, command: { type: 'members', members } }]);
  leadership.change = { phase: 'committing', id, index };
}

/** Advances the current membership change as far as replication and the commit index allow. */
export function advanceChange(raft: Raft, leadership: Leadership): void {
  const { change } = leadership;
  if (change === null) return;
  if (change.phase === 'catching-up') {
    catchUp(raft, leadership, change);
  } else if (change.index <= raft.commitIndex) {
    leadership.change = null;
    raft.out.reply(change.id, { type: 'members', members: raft.membership.members });
    raft.out.probe('membership-changed');
    raft.out.log(`term ${raft.term}: the members are now ${raft.membership.members.join(', ')}`);
  }
}

/** Each round replicates the entries that existed at its start. A short round shows that the server has caught up. */
function catchUp(raft: Raft, leadership: Leadership, change: CatchingUp): void {
  const progress = leadership.followers.get(change.node);
  const nowMs = raft.now.monotonicMs;
  const { electionTimeoutMs } = raft.options;
  const isUnresponsive = progress === undefined || nowMs - progress.lastAckMs > 4 * electionTimeoutMs;
  if (isUnresponsive || change.round > catchUpRoundsMax) {
    leadership.change = null;
    leadership.followers.delete(change.node);
    raft.out.reply(change.id, unavailable(`${change.node} did not catch up with the log`));
    return;
  }
  if (progress.match < change.roundEnd) return;
  if (nowMs - change.roundStartMs <= electionTimeoutMs) {
    const members = changedMembers(raft.membership.members, 'add', change.node);
    appendMembers(raft, leadership, change.id, members);
    return;
  }
  const { round } = change;
  leadership.change = {
    ...change,
    round: round + 1,
    roundEnd: raft.log.lastIndex,
    roundStartMs: nowMs,
  };
}

/** Whether a committed configuration excludes this node. */
export function isRemoved(raft: Raft): boolean {
  const { membership, self, commitIndex } = raft;
  return !membership.includes(self) && membership.index <= commitIndex;
}
