/**
 * Follower reads, for clients that connect through a proxy (`proxyReads`). The node obtains an index that covers
 * every write acknowledged before the read arrived, waits until it has applied that index, and serves the read from
 * local state. The index comes from one of two sources:
 *
 *     follower  the leader's read index, which the leader confirms as it would for its own reads (§6.4)
 *     quorum    the highest last log index in a majority (Charapko et al. 2019, "Linearizable Quorum Reads in Paxos"),
 *               since every committed entry is in one of those logs. This needs no leader. If that index is not
 *               committed yet, the read waits.
 *
 * The majority is taken over the configuration of the most up-to-date log among the responses, comparing terms first
 * as in elections, because a deposed leader's longer log may contain a configuration that was never committed.
 * Membership changes one server at a time, and each change commits before the next starts (§4.1). So if the chosen
 * log lacked a committed change, its majority would intersect the majority of the first missing change, in a node
 * with a more up-to-date log.
 */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import type { Query } from '../machines/index.ts';
import { pendingReadOf, queueRead, type Ticket, type WaitingRead } from '../log/followerReads.ts';
import type { Message } from './messages.ts';
import { quorumSize, type LogEnd, type Raft } from './raft.ts';

export function onFollowerRead(raft: Raft, id: RequestId, query: Query): void {
  const { term, leader, options, out } = raft;
  const queued = queueRead(raft, id, query, 2 * options.electionTimeoutMs);
  if (queued === null) return;
  if (options.proxyReads === 'quorum') gatherEnds(raft, queued.read, queued.ticket);
  else if (leader !== null) out.send(leader, { type: 'ask-read-index', term, ...queued.ticket });
}

/** Responds to another node's quorum read with the end of this node's log. */
export function onLogEndRequest(raft: Raft, from: NodeId, { incarnation, ticket }: Ticket): void {
  raft.out.send(from, { type: 'log-end', term: raft.term, incarnation, ticket, ...ownEnd(raft) });
}

function ownEnd({ rules, log, commitIndex, membership: { members } }: Raft): LogEnd {
  const { lastIndex, lastTerm } = log;
  return { lastIndex: rules.endForReads(lastIndex, commitIndex), lastTerm, members };
}

export function onLogEnd(raft: Raft, from: NodeId, message: Extract<Message, { type: 'log-end' }>): void {
  const read = pendingReadOf(raft, message);
  if (read === undefined) return;
  read.ends.set(from, message);
  gatherEnds(raft, read, message);
}

/** Sets the read index once a majority has responded. Until then, queries the members not yet queried. */
function gatherEnds(raft: Raft, read: WaitingRead<LogEnd | null>, { incarnation, ticket }: Ticket): void {
  const { self, term, rules } = raft;
  // This node's own log counts immediately, because no output is released until it is durable (host law 2).
  read.ends.set(self, ownEnd(raft));
  const reported = new Map([...read.ends].filter((one): one is [NodeId, LogEnd] => one[1] !== null));
  const ends = [...reported.values()];
  const { members } = ends.reduce((one, other) => (rules.isUpToDate(one, other) ? one : other));
  const votes = members.filter((member) => reported.has(member)).length;
  if (members.length > 0 && votes >= quorumSize(raft, 'electionQuorum', members.length)) {
    read.index = Math.max(...ends.map(({ lastIndex }) => lastIndex));
    return;
  }
  for (const member of members) {
    if (read.ends.has(member)) continue;
    read.ends.set(member, null);
    raft.out.send(member, { type: 'ask-log-end', term, incarnation, ticket });
  }
}
