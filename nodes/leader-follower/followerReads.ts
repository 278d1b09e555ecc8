/**
 * Follower reads, for clients that connect through a proxy (`proxyReads`). The node obtains an index that covers
 * every write acknowledged before the read arrived, waits until it has applied that index, and serves the read from
 * local state. The index comes from one of two sources:
 *
 *     follower  the leader's applied index, once it has confirmed its leadership as it would for its own reads
 *     quorum    the highest last log index in a majority. If writes and reads both wait for a majority, every
 *               acknowledged or visible entry is in one of those logs. The read waits until that index is visible.
 */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import { majority } from '../kernel/quorum.ts';
import { notLeader, type FollowerReader, type Reader } from '../log/leaderReads.ts';
import { pendingReadOf, queueRead, type WaitingRead } from '../log/followerReads.ts';
import type { Query } from '../machines/index.ts';
import type { Index, Message, RequestOutcome } from './messages.ts';
import type { Replica } from './replica.ts';

export function onFollowerRead(replica: Replica, id: RequestId, query: Query): void {
  const { options, leader, peers, out } = replica;
  const queued = queueRead(replica, id, query, options.heartbeatTimeout);
  if (queued === null) return;
  const { read, ticket } = queued;
  if (options.proxyReads === 'quorum') {
    // This node's own log counts immediately, because no output is released until it is durable (host law 2).
    recordLogEnd(replica, read, replica.self, replica.log.lastIndex);
    for (const to of peers) out.send(to, { type: 'ask-log-end', to, ...ticket });
  } else if (leader !== null) {
    out.send(leader, { type: 'ask-read-index', to: leader, ...ticket });
  }
}

/** Responds to another node's quorum read with the end of this node's log. */
export function onLogEndRequest(
  { self, log, out }: Replica,
  from: NodeId,
  { to, incarnation, ticket }: Extract<Message, { type: 'ask-log-end' }>,
): void {
  if (to === self) out.send(from, { type: 'log-end', incarnation, ticket, lastIndex: log.lastIndex });
}

export function onLogEnd(
  replica: Replica,
  from: NodeId,
  message: Extract<Message, { type: 'log-end' }>,
): void {
  const read = pendingReadOf(replica, message);
  if (read !== undefined) recordLogEnd(replica, read, from, message.lastIndex);
}

function recordLogEnd({ peers }: Replica, read: WaitingRead<Index>, node: NodeId, lastIndex: Index): void {
  read.ends.set(node, lastIndex);
  if (read.ends.size >= majority(peers.length + 1)) read.index = Math.max(...read.ends.values());
}

/** Sends a follower its read index, or null to reject the read. */
export function sendReadIndex(
  { out }: Replica,
  { node, incarnation, ticket }: FollowerReader,
  index: Index | null,
): void {
  out.send(node, { type: 'read-index', incarnation, ticket, index });
}

/** Rejects a read at the leader. Without an `error`, clients are redirected. */
export function rejectReader(
  replica: Replica,
  reader: Reader,
  error: RequestOutcome = notLeader(replica),
): void {
  if (reader.kind === 'node') sendReadIndex(replica, reader, null);
  else replica.out.reply(reader.id, error);
}
