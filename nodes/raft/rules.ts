/**
 * Raft's protocol decisions, each a small named function that cites its section of the thesis. The core makes these
 * decisions only through the rules, so a planted bug (bugs.ts) just overrides a rule.
 */
import type { ErrorName } from '../../harness/contract/errors.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import type { Log } from '../log/log.ts';
import type { SavedSessions } from '../machines/sessions.ts';
import type { Entry, Index, JournalRecord, Term } from './messages.ts';
import { clockDriftRatio } from './options.ts';
import { majority } from '../kernel/quorum.ts';

/** The index and term of a log's last entry. */
export interface LogEnd {
  readonly lastIndex: Index;
  readonly lastTerm: Term;
}

/** The leader state that determines whether a membership change may start. */
export interface ChangeState {
  readonly term: Term;
  /** The term of the last committed entry. */
  readonly committedTerm: Term | null;
  /** Whether the current configuration is uncommitted, or a new server is catching up. */
  readonly isChanging: boolean;
}

export interface Rules {
  /** §3.4: the quorum size for a configuration with this many members. */
  quorumOf(members: number): number;

  /** §3.8: the record to persist before sending a vote or any message in a new term. Null persists nothing. */
  hardStateRecord(term: Term, votedFor: NodeId | null): JournalRecord | null;
  /** §3.8: entries are durable before they are acknowledged. */
  entriesRecord(entries: readonly Entry[]): JournalRecord | null;
  /** The commit index survives restarts, which keeps follower reads monotonic. Only `reads=follower` needs this. */
  journalsCommit: boolean;

  /** §3.4: one vote per term, first come, first served. */
  mayVoteFor(candidate: NodeId, votedFor: NodeId | null): boolean;
  /** §3.6.1, the election restriction: the candidate's log must be at least as up to date as the voter's. */
  isUpToDate(candidate: LogEnd, voter: LogEnd): boolean;
  /** §3.4: only votes from the current term count. */
  countsVote(voteTerm: Term, term: Term): boolean;
  /** §4.2.3, §6.4.1: a restarted node withholds votes for the minimum election timeout, as after a heartbeat. */
  restartWithholdsVotes: boolean;
  /** §6.4: a new leader commits an entry of its own term to learn which entries are committed. */
  appendsNoOp: boolean;

  /** §3.3: messages from an earlier term come from a deposed leader, and are rejected. */
  acceptsAppend(messageTerm: Term, term: Term): boolean;
  /** §3.5, the consistency check: the entry that precedes the new entries must match the leader's. */
  matchesPrevious(log: Log<Entry>, previousIndex: Index, previousTerm: Term): boolean;
  /**
   * §3.5: the first entry that is missing from the log or conflicts with it. The log is truncated from that index.
   * Null if all entries are present; nothing may be truncated then, because the message may be stale.
   */
  firstNewEntry(log: Log<Entry>, entries: readonly Entry[]): Entry | null;
  /** Figure 3.1: a follower's log is known to match the leader's only up to the last entry of this message. */
  followerCommit(leaderCommit: Index, lastNewIndex: Index, lastIndex: Index): Index;
  /** §3.5: the match index that an acknowledgement proves. */
  matchOfAcknowledgement(matchIndex: Index, leaderLastIndex: Index): Index;
  /** §3.6.2: only entries of the leader's own term are committed by counting replicas; earlier ones, indirectly. */
  commitsByCount(entryTerm: Term | null, term: Term): boolean;

  /** §3.5: must be false, because the leader responds only after applying the entry. */
  respondsBeforeCommit: boolean;
  /** An operation is applied atomically (machine=sql). */
  appliesAtomically: boolean;
  /** §6.3: a duplicate request gets its saved response and is not applied again. */
  deduplicates: boolean;
  /** The error for pending writes when the leader steps down. It is indefinite: another leader may commit them. */
  outcomeAfterStepDown: ErrorName;

  /** §6.4: a leader confirms its leadership before serving a read. */
  confirmsReads: boolean;
  /** §6.4: a read is confirmed by a heartbeat round that starts after the read arrives. */
  roundOfRead(latestRound: number, confirmedRound: number): number;
  /** §6.4: a leader's commit index may be stale until it has committed an entry of its own term. */
  mayServeReads(committedTerm: Term | null, term: Term): boolean;
  /** §6.4: a follower gets a read index from the leader before serving a read (`proxyReads=follower`). */
  followersNeedReadIndex: boolean;
  /** `proxyReads=quorum`: the index to report. It must cover committed entries not yet known to be committed. */
  endForReads(lastIndex: Index, commitIndex: Index): Index;
  /** §6.4.1: the lease starts when the round was sent, because followers received it no earlier. */
  leaseStartMs(sentAtMs: number, acknowledgedAtMs: number): number;
  /** §6.4.1: shorter than any follower's election timeout, even if the leader's clock runs slow. */
  leaseDurationMs(electionTimeoutMs: number): number;
  /** §6.4.1: a transfer lets followers vote immediately, so it invalidates leases for the rest of the term. */
  transferEndsLease: boolean;

  /** §6.3: snapshots include the client sessions. */
  snapshotSessions(sessions: SavedSessions): SavedSessions;
  /** §5.1: a snapshot is ignored unless it extends past the commit index. */
  installsSnapshot(snapshotIndex: Index, commitIndex: Index): boolean;

  /** §4.1: one change at a time, and (Ongaro 2015) none before an entry of the leader's own term is committed. */
  mayChangeMembers(state: ChangeState): boolean;
}

export const correctRules: Rules = {
  quorumOf: majority,

  hardStateRecord: (term, votedFor) => ({ type: 'hard-state', term, votedFor }),
  entriesRecord: (entries) => ({ type: 'entries', entries }),
  journalsCommit: true,

  mayVoteFor: (candidate, votedFor) => votedFor === null || votedFor === candidate,
  isUpToDate: (candidate, voter) =>
    candidate.lastTerm > voter.lastTerm ||
    (candidate.lastTerm === voter.lastTerm && candidate.lastIndex >= voter.lastIndex),
  countsVote: (voteTerm, term) => voteTerm === term,
  restartWithholdsVotes: true,
  appendsNoOp: true,

  acceptsAppend: (messageTerm, term) => messageTerm >= term,
  // Entries below the base are committed, so they match on all nodes.
  matchesPrevious: (log, previousIndex, previousTerm) =>
    previousIndex < log.baseIndex || log.termAt(previousIndex) === previousTerm,
  firstNewEntry: (log, entries) =>
    entries.find(({ index, term }) => index > log.baseIndex && log.termAt(index) !== term) ?? null,
  followerCommit: (leaderCommit, lastNewIndex) => Math.min(leaderCommit, lastNewIndex),
  matchOfAcknowledgement: (matchIndex) => matchIndex,
  commitsByCount: (entryTerm, term) => entryTerm === term,

  respondsBeforeCommit: false,
  appliesAtomically: true,
  deduplicates: true,
  outcomeAfterStepDown: 'timeout',

  confirmsReads: true,
  roundOfRead: (latestRound) => latestRound + 1,
  mayServeReads: (committedTerm, term) => committedTerm === term,
  followersNeedReadIndex: true,
  endForReads: (lastIndex) => lastIndex,
  leaseStartMs: (sentAtMs) => sentAtMs,
  leaseDurationMs: (electionTimeoutMs) => (1 - clockDriftRatio) * electionTimeoutMs,
  transferEndsLease: true,

  snapshotSessions: (sessions) => sessions,
  installsSnapshot: (snapshotIndex, commitIndex) => snapshotIndex > commitIndex,

  mayChangeMembers: ({ term, committedTerm, isChanging }) => committedTerm === term && !isChanging,
};
