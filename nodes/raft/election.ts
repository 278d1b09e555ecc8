/**
 * Leader election (§3.4) with Pre-Vote (§9.6). A node grants no vote within the minimum election timeout of hearing
 * from a leader (§4.2.3). This keeps a node that rejoins after a partition from disrupting the cluster, and leases
 * depend on it (§6.4.1).
 */
import { assert } from '../../harness/base/assert.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import type { Message } from './messages.ts';
import { quorumSize, quorumValue, setHardState, type Raft } from './raft.ts';
import {
  becomeCandidate,
  becomeFollower,
  becomeLeader,
  becomePreCandidate,
  resetElectionTimer,
} from './roles.ts';

type RequestVote = Extract<Message, { type: 'request-vote' }>;
type Vote = Extract<Message, { type: 'vote' }>;

/** The head start of `firstLeader`, in election timeouts: enough for a slow start and a few attempts over long links. */
const headStartTimeouts = 10;

export function deferToFirstLeader(raft: Raft): void {
  const { firstLeader, electionTimeoutMs } = raft.options;
  if (firstLeader === '' || firstLeader === raft.self) return;
  raft.defersUntilMs = raft.now.monotonicMs + headStartTimeouts * electionTimeoutMs;
}

/** Starts a pre-vote after an election timeout without contact with a leader. */
export function onElectionTimeout(raft: Raft): void {
  assert(raft.role !== 'leader', 'a leader has no election timer');
  resetElectionTimer(raft);
  const defers = raft.log.lastIndex === 0 && raft.now.monotonicMs < raft.defersUntilMs;
  if (defers || !mayCampaign(raft)) return;
  if (raft.role === 'pre-candidate') raft.out.probe('pre-vote-lost');
  else raft.out.log(`term ${raft.term}: election timeout, asking for pre-votes`);
  campaign(raft, { preVote: true, transfer: false });
}

/**
 * Members may campaign. So may a node whose removal is not yet committed, because it may be needed to commit that
 * entry (§4.2.2). A node that is waiting to be added has an empty configuration.
 */
function mayCampaign(raft: Raft): boolean {
  const { membership, self, commitIndex } = raft;
  if (membership.members.length === 0) return false;
  return membership.includes(self) || membership.index > commitIndex;
}

/** Requests votes, or pre-votes, from all other members. */
export function campaign(raft: Raft, how: { preVote: boolean; transfer: boolean }): void {
  if (how.preVote) becomePreCandidate(raft);
  else becomeCandidate(raft);
  const { log, self } = raft;
  // From a remote region, the pre-vote and the vote together would outlast most timeouts.
  if (!how.preVote && self === raft.options.firstLeader) resetElectionTimer(raft);
  for (const member of raft.membership.members) {
    if (member === self) continue;
    raft.out.send(member, {
      type: 'request-vote',
      term: how.preVote ? raft.term + 1 : raft.term,
      lastIndex: log.lastIndex,
      lastTerm: log.lastTerm,
      ...how,
    });
  }
  maybeWin(raft);
}

/** Once a quorum has granted its votes, a pre-candidate becomes a candidate, and a candidate becomes leader. */
function maybeWin(raft: Raft): void {
  const { members } = raft.membership;
  const votes = members.filter((member) => raft.votes.has(member)).length;
  if (votes < quorumSize(raft, 'electionQuorum', members.length)) return;
  if (raft.role === 'pre-candidate') campaign(raft, { preVote: false, transfer: false });
  else if (raft.role === 'candidate') becomeLeader(raft);
}

/** Whether this node has heard from a leader (as leader: from a majority) within the minimum election timeout. */
export function hasLeaderContact(raft: Raft): boolean {
  const { now, leadership, options } = raft;
  const since = now.monotonicMs - options.electionTimeoutMs;
  if (leadership === null) return raft.leaderContactMs > since;
  const { followers } = leadership;
  const contactMs = quorumValue(raft, (member) => followers.get(member)?.lastAckMs ?? now.monotonicMs);
  return contactMs > since;
}

export function onRequestVote(raft: Raft, from: NodeId, message: RequestVote): void {
  // A node with a current leader ignores the request, and does not even update its term (§4.2.3).
  const ignored = !message.transfer && hasLeaderContact(raft);
  if (!message.preVote && !ignored && message.term > raft.term) becomeFollower(raft, message.term, null);
  const { log } = raft;
  const isUpToDate = raft.rules.isUpToDate(message, { lastIndex: log.lastIndex, lastTerm: log.lastTerm });
  if (message.preVote) {
    const granted = !ignored && message.term > raft.term && isUpToDate;
    const term = granted ? message.term : raft.term;
    raft.out.send(from, { type: 'vote', term, granted, preVote: true });
    return;
  }
  const granted =
    !ignored && message.term === raft.term && isUpToDate && raft.rules.mayVoteFor(from, raft.votedFor);
  if (granted) {
    setHardState(raft, raft.term, from);
    resetElectionTimer(raft);
  }
  const refusal = ignored
    ? 'it has a leader'
    : message.term < raft.term
      ? `term ${message.term} is over`
      : isUpToDate
        ? `it voted for ${raft.votedFor}`
        : `the log of ${from} is behind`;
  raft.out.log(
    `term ${raft.term}: ${granted ? `voted for ${from}` : `denied ${from} its vote, because ${refusal}`}`,
  );
  raft.out.send(from, { type: 'vote', term: raft.term, granted, preVote: false });
}

/** Counts a vote or pre-vote for the current campaign. The caller has already handled higher terms. */
export function onVote(raft: Raft, from: NodeId, message: Vote): void {
  if (!message.granted) return;
  const counts = message.preVote
    ? raft.role === 'pre-candidate' && message.term === raft.term + 1
    : raft.role === 'candidate' && raft.rules.countsVote(message.term, raft.term);
  if (!counts) return;
  raft.votes.add(from);
  maybeWin(raft);
}

/** Starts an election at the leader's request. It skips the pre-vote, and voters do not withhold votes (§3.10). */
export function onTimeoutNow(raft: Raft): void {
  if (raft.role === 'leader' || !raft.membership.includes(raft.self)) return;
  resetElectionTimer(raft);
  campaign(raft, { preVote: false, transfer: true });
}
