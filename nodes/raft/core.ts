/**
 * The Raft node. Handlers only update state; `settle` then acts on it in a fixed order: commit, apply, respond, replicate,
 * compact. So each step's messages to a follower are batched, and each decision is made in one place.
 */
import { assert, assertNever } from '../../harness/base/assert.ts';
import { Core } from '../kernel/core.ts';
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import type { CoreInit } from '../kernel/model.ts';
import { expireFollowerReads, onReadIndex, serveFollowerReads } from '../log/followerReads.ts';
import { advanceChange, isRemoved } from './changes.ts';
import { deferToFirstLeader, onElectionTimeout, onRequestVote, onTimeoutNow, onVote } from './election.ts';
import type { Message, RaftProtocol, Request, Status, Timer } from './messages.ts';
import { quorumValue, type Leadership, type Raft } from './raft.ts';
import { onLogEndRequest, onLogEnd } from './followerReads.ts';
import { advanceRounds, serveReads, onReadIndexRequest, expireReads } from './reads.ts';
import { recover } from './recovery.ts';
import { startRound, onAppended, receiveEntries, replicate } from './replication.ts';
import { applyCommitted, onRequest } from './requests.ts';
import { becomeFollower, resetElectionTimer } from './roles.ts';
import { maybeCompact, onInstallSnapshot, onSnapshotReceived } from './snapshot.ts';
import { advanceTransfer, onTransferTimeout, resolveTransfer } from './transfer.ts';

type FromLeader = Extract<Message, { type: 'append-entries' | 'install-snapshot' }>;
type FromFollower = Extract<Message, { type: 'appended' | 'snapshot-received' }>;

export class RaftCore extends Core<RaftProtocol, Raft> {
  private readonly isRestart: boolean;
  private lastStatus: Status | null = null;

  constructor(init: CoreInit<RaftProtocol>) {
    super(recover(init));
    this.isRestart = init.recovered.length > 0;
  }

  /** Returns the same object until a field changes. Most steps change none. */
  status(): Status {
    const { state: raft, lastStatus } = this;
    const status: Status = {
      role: raft.role,
      term: raft.term,
      votedFor: raft.votedFor,
      leader: raft.leader,
      log: raft.log.view(),
      commitIndex: raft.commitIndex,
      appliedIndex: raft.appliedIndex,
      journaledCommitIndex: raft.journaledCommitIndex,
      snapshotIndex: raft.snapshot?.index ?? 0,
      members: raft.membership.members,
      membersIndex: raft.membership.index,
    };
    if (lastStatus === null || !isSameStatus(lastStatus, status)) this.lastStatus = status;
    return this.lastStatus ?? status;
  }

  protected settle(): void {
    const raft = this.state;
    if (raft.leadership !== null) maybeCommit(raft, raft.leadership);
    applyCommitted(raft);
    serveFollowerReads(raft);
    if (raft.leadership !== null) {
      advanceRounds(raft, raft.leadership);
      serveReads(raft, raft.leadership);
      advanceChange(raft, raft.leadership);
      advanceTransfer(raft, raft.leadership);
      replicate(raft, raft.leadership);
      if (isRemoved(raft)) becomeFollower(raft, raft.term, null);
    }
    resolveTransfer(raft);
    maybeCompact(raft);
    assert((raft.role === 'leader') === (raft.leadership !== null), 'only a leader has leader state');
  }

  protected onStart(): void {
    const raft = this.state;
    // This node may have acknowledged a heartbeat just before it crashed, and the leader's lease may depend on that.
    if (this.isRestart && raft.rules.restartWithholdsVotes) raft.leaderContactMs = raft.now.monotonicMs;
    if (!this.isRestart) deferToFirstLeader(raft);
    resetElectionTimer(raft);
  }

  protected onRequest(id: RequestId, request: Request): void {
    onRequest(this.state, id, request);
  }

  protected onTimeout(timer: Timer): void {
    switch (timer) {
      case 'election':
        onElectionTimeout(this.state);
        return;
      case 'heartbeat':
        onHeartbeatTimeout(this.state);
        return;
      case 'transfer':
        onTransferTimeout(this.state);
        return;
      case 'reads':
        expireFollowerReads(this.state, this.state.options.electionTimeoutMs);
        return;
      default:
        assertNever(timer);
    }
  }

  /** A higher term makes any node a follower (§3.3). Vote requests and granted pre-votes have their own rules. */
  protected onMessage(from: NodeId, message: Message): void {
    const raft = this.state;
    assert(from !== raft.self, 'a node must not send messages to itself');
    const isPreVoteGrant = message.type === 'vote' && message.preVote && message.granted;
    if (message.type !== 'request-vote' && !isPreVoteGrant && message.term > raft.term) {
      becomeFollower(raft, message.term, null);
    }
    switch (message.type) {
      case 'request-vote':
        onRequestVote(raft, from, message);
        return;
      case 'vote':
        onVote(raft, from, message);
        return;
      case 'append-entries':
      case 'install-snapshot':
        this.onLeader(from, message);
        return;
      case 'appended':
      case 'snapshot-received':
        this.onFollower(from, message);
        return;
      case 'timeout-now':
        if (message.term === raft.term) onTimeoutNow(raft);
        return;
      case 'ask-read-index':
        onReadIndexRequest(raft, from, message);
        return;
      case 'read-index':
        onReadIndex(raft, message);
        return;
      case 'ask-log-end':
        onLogEndRequest(raft, from, message);
        return;
      case 'log-end':
        onLogEnd(raft, from, message);
        return;
      default:
        assertNever(message);
    }
  }

  /**
   * Handles a message from a leader. A follower or candidate in the same term accepts the sender as leader (§3.4).
   */
  private onLeader(from: NodeId, message: FromLeader): void {
    const raft = this.state;
    if (!raft.rules.acceptsAppend(message.term, raft.term)) {
      rejectStaleLeader(raft, from);
      return;
    }
    if (raft.leader !== from) raft.out.log(`term ${raft.term}: following ${from}`);
    if (raft.role !== 'follower') becomeFollower(raft, raft.term, from);
    raft.leader = from;
    raft.leaderContactMs = raft.now.monotonicMs;
    resetElectionTimer(raft);
    if (message.type === 'append-entries') receiveEntries(raft, from, message);
    else onInstallSnapshot(raft, from, message);
  }

  /** Handles a follower's response. Even a rejection shows that the follower accepts this leader in this term. */
  private onFollower(from: NodeId, message: FromFollower): void {
    const raft = this.state;
    const progress = raft.leadership?.followers.get(from);
    if (progress === undefined || message.term !== raft.term) return;
    progress.lastAckMs = raft.now.monotonicMs;
    progress.ackedRound = Math.max(progress.ackedRound, message.round);
    if (message.type === 'appended') onAppended(raft, progress, message);
    else onSnapshotReceived(progress, message);
  }
}

/** Whether every field is the same. */
export function isSameStatus(a: Status, b: Status): boolean {
  return (
    a.log === b.log &&
    a.commitIndex === b.commitIndex &&
    a.appliedIndex === b.appliedIndex &&
    a.journaledCommitIndex === b.journaledCommitIndex &&
    a.snapshotIndex === b.snapshotIndex &&
    a.role === b.role &&
    a.term === b.term &&
    a.votedFor === b.votedFor &&
    a.leader === b.leader &&
    a.members === b.members &&
    a.membersIndex === b.membersIndex
  );
}

/**
 * Commits the highest entry stored on a majority if it is from this term, and all earlier entries with it (§3.6.2).
 */
function maybeCommit(raft: Raft, { followers }: Leadership): void {
  const { log, rules } = raft;
  if (raft.commitIndex === log.lastIndex) return;
  // The leader counts its own entries immediately, because no output is released until they are durable (host law 2).
  const index = quorumValue(raft, (member) => followers.get(member)?.match ?? log.lastIndex);
  if (index > raft.commitIndex && rules.commitsByCount(log.termAt(index), raft.term))
    raft.commitIndex = index;
}

/** Starts a heartbeat round, or steps down if a majority has stopped responding (§6.2). */
function onHeartbeatTimeout(raft: Raft): void {
  const { leadership, options, now } = raft;
  assert(leadership !== null, 'only leaders send heartbeats');
  const contactMs = quorumValue(
    raft,
    (member) => leadership.followers.get(member)?.lastAckMs ?? now.monotonicMs,
  );
  if (options.checkQuorum && now.monotonicMs - contactMs > 2 * options.electionTimeoutMs) {
    becomeFollower(raft, raft.term, null);
    return;
  }
  expireReads(raft, leadership);
  for (const progress of leadership.followers.values()) progress.retryProbe();
  startRound(raft, leadership);
  leadership.heartbeatAtMs = now.monotonicMs;
  raft.out.setTimer('heartbeat', options.heartbeatMs);
}

/**
 * Sends a deposed leader the current term and nothing else. In particular, it must not echo the round: the sender may
 * since have been elected in the current term, and would count the response towards one of its new rounds.
 */
function rejectStaleLeader(raft: Raft, to: NodeId): void {
  raft.out.send(to, {
    type: 'appended',
    term: raft.term,
    round: 0,
    success: false,
    previousIndex: 0,
    conflictIndex: 0,
    conflictTerm: 0,
  });
}
