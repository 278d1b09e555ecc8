/**
 * Reads that bypass the log (§6.4). The `reads` option selects how they are served:
 *
 *     read-index  the leader records its commit index, and confirms its leadership with a heartbeat round
 *     lease       the same, but no new round is needed while the lease from a recent round is valid (§6.4.1)
 *     leader      any node that believes it is leader reads local state, which is stale if it has been deposed
 *     follower    every node reads its applied state
 *
 * A leader assigns no read index until it has committed an entry of its own term. One round confirms all reads that
 * arrived before it started.
 */
import { assert } from '../../harness/base/assert.ts';
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import { isFollowerRead } from '../log/followerReads.ts';
import {
  isRoundDue,
  notLeader,
  takeReads,
  unconfirmedRead,
  type FollowerReader,
  type Reader,
} from '../log/leaderReads.ts';
import type { Query } from '../machines/index.ts';
import { onFollowerRead } from './followerReads.ts';
import type { Index, Message, Response } from './messages.ts';
import {
  committedTerm,
  journalCommit,
  quorumValue,
  type Leadership,
  type Raft,
  type WaitingRead,
} from './raft.ts';
import { startRound } from './replication.ts';

type ReadIndexRequest = Extract<Message, { type: 'ask-read-index' }>;

export function onQuery(raft: Raft, id: RequestId, query: Query): void {
  const isLocal = raft.options.reads === 'follower';
  if (isFollowerRead(raft, isLocal)) onFollowerRead(raft, id, query);
  else if (isLocal) {
    // Make the commit index durable before responding, so that reads stay monotonic across a restart.
    journalCommit(raft);
    raft.out.reply(id, raft.machine.query(query));
  } else if (raft.leadership === null) raft.out.reply(id, notLeader(raft));
  else addRead(raft, raft.leadership, { kind: 'client', id, query });
}

/** Handles a follower's request for a read index. */
export function onReadIndexRequest(
  raft: Raft,
  node: NodeId,
  { incarnation, ticket }: ReadIndexRequest,
): void {
  const reader = { kind: 'node', node, incarnation, ticket } as const;
  if (raft.leadership === null) sendReadIndex(raft, reader, null);
  else addRead(raft, raft.leadership, reader);
}

function addRead(raft: Raft, leadership: Leadership, reader: Reader): void {
  const { rules, now } = raft;
  // Round 0 is always confirmed, so it marks a read that needs no confirmation.
  const round = needsRound(raft, leadership)
    ? rules.roundOfRead(leadership.round, leadership.confirmedRound)
    : 0;
  leadership.reads.push({ reader, sinceMs: now.monotonicMs, round, readIndex: null });
  serveReads(raft, leadership);
}

function needsRound(raft: Raft, leadership: Leadership): boolean {
  if (!raft.rules.confirmsReads || raft.options.reads === 'leader') return false;
  if (raft.options.reads !== 'lease' || raft.now.monotonicMs >= leadership.leaseUntilMs) return true;
  // The lease covers only reads that are served immediately. A read that must wait could outlast it.
  return !raft.rules.mayServeReads(committedTerm(raft), raft.term);
}

/**
 * Updates the confirmed round, extends the lease, and starts a new round if reads are waiting for one. The lease
 * counts from the start of a round, because followers received that round's heartbeat no earlier.
 */
export function advanceRounds(raft: Raft, leadership: Leadership): void {
  confirmRounds(raft, leadership);
  if (!isRoundDue(leadership)) return;
  startRound(raft, leadership);
  // A leader that is a majority by itself gets no responses, so confirm the round now.
  confirmRounds(raft, leadership);
}

function confirmRounds(raft: Raft, leadership: Leadership): void {
  const { followers, openRounds } = leadership;
  if (openRounds.length === 0) return;
  const confirmed = quorumValue(raft, (member) => followers.get(member)?.ackedRound ?? leadership.round);
  if (confirmed <= leadership.confirmedRound) return;
  leadership.confirmedRound = confirmed;
  const sentAtMs = openRounds.findLast(({ round }) => round <= confirmed)?.sentAtMs;
  assert(sentAtMs !== undefined, 'a round is open until it is confirmed');
  leadership.openRounds = openRounds.filter(({ round }) => round > confirmed);
  extendLease(raft, leadership, sentAtMs);
}

function extendLease(raft: Raft, leadership: Leadership, sentAtMs: number): void {
  if (leadership.leaseEnded) return;
  const { rules, now, options } = raft;
  const startMs = rules.leaseStartMs(sentAtMs, now.monotonicMs);
  leadership.leaseUntilMs = startMs + rules.leaseDurationMs(options.electionTimeoutMs);
}

/** Gives up the lease for the rest of the term. */
export function endLease(raft: Raft, leadership: Leadership): void {
  if (!raft.rules.transferEndsLease) return;
  leadership.leaseEnded = true;
  leadership.leaseUntilMs = 0;
}

/** Serves the reads whose round is confirmed and whose read index is applied. */
export function serveReads(raft: Raft, leadership: Leadership): void {
  if (leadership.reads.length === 0) return;
  if (!raft.rules.mayServeReads(committedTerm(raft), raft.term)) return;
  const waiting: WaitingRead[] = [];
  for (const read of leadership.reads) {
    read.readIndex ??= raft.commitIndex;
    if (read.round <= leadership.confirmedRound && read.readIndex <= raft.appliedIndex) {
      serveReader(raft, read.reader, read.readIndex);
      if (read.round > 0) raft.out.probe('read-index-confirmed');
    } else {
      waiting.push(read);
    }
  }
  leadership.reads = waiting;
}

function serveReader(raft: Raft, reader: Reader, readIndex: Index): void {
  if (reader.kind === 'client') raft.out.reply(reader.id, raft.machine.query(reader.query));
  else sendReadIndex(raft, reader, readIndex);
}

function sendReadIndex(raft: Raft, { node, incarnation, ticket }: FollowerReader, index: Index | null): void {
  raft.out.send(node, { type: 'read-index', term: raft.term, incarnation, ticket, index });
}

function rejectReader(raft: Raft, reader: Reader, error: Response): void {
  if (reader.kind === 'client') raft.out.reply(reader.id, error);
  else sendReadIndex(raft, reader, null);
}

/** Rejects pending reads when the leader steps down. Clients must retry at the next leader. */
export function rejectPendingReads(raft: Raft, { reads }: Leadership): void {
  for (const { reader } of reads) rejectReader(raft, reader, notLeader(raft));
}

/** A leader that cannot reach a majority rejects its reads instead of letting them wait. */
export function expireReads(raft: Raft, leadership: Leadership): void {
  const oldestMs = raft.now.monotonicMs - 2 * raft.options.electionTimeoutMs;
  for (const { reader } of takeReads(leadership, ({ sinceMs }) => sinceMs <= oldestMs))
    rejectReader(raft, reader, unconfirmedRead);
}
