/**
 * The state of one node, as in Figure 3.1 of the thesis: persistent state, volatile state and leader state. The other
 * files operate on this state, and core.ts drives them.
 */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import type { Outbox } from '../kernel/outbox.ts';
import type { Prng } from '../../harness/base/prng.ts';
import type { Now } from '../kernel/protocol.ts';
import { highestReachedBy } from '../kernel/quorum.ts';
import type { Log } from '../log/log.ts';
import type { LeaderRead, Rounds } from '../log/leaderReads.ts';
import type { WaitingReads } from '../log/followerReads.ts';
import type { Machine } from '../machines/index.ts';
import type { Sessions } from '../machines/sessions.ts';
import type { Membership, MembershipChange } from './membership.ts';
import type { Entry, Index, Message, RaftProtocol, Role, Snapshot, Term } from './messages.ts';
import type { RaftOptions } from './options.ts';
import type { Progress } from './progress.ts';
import { hasFixedQuorums, quorumSizes, type QuorumKind } from './quorums.ts';
import type { Rules } from './rules.ts';

/** A read that waits to be confirmed and applied. */
export interface WaitingRead extends LeaderRead {
  /** The index that must be applied first. Null until the leader has committed an entry of its own term. */
  readIndex: Index | null;
}

/** Volatile leader state, created on election and discarded on stepping down. */
export interface Leadership extends Rounds<WaitingRead> {
  readonly followers: Map<NodeId, Progress>;
  /** When the heartbeat timer last fired. */
  heartbeatAtMs: number;
  /** The start times of unconfirmed rounds, oldest first. */
  openRounds: { readonly round: number; readonly sentAtMs: number }[];
  /** The end of the lease. Until then, reads need no confirmation (§6.4.1). */
  leaseUntilMs: number;
  /** Set by a transfer. TimeoutNow may arrive arbitrarily late, so followers may vote at any time from then on. */
  leaseEnded: boolean;
  /** Client requests waiting for their entries to be applied, by log index. */
  readonly pending: Map<Index, RequestId>;
  change: MembershipChange | null;
  /** The leadership transfer in progress. The leader accepts no new entries during it (§3.10). */
  transfer: { readonly to: NodeId; readonly timeoutNowSent: boolean } | null;
}

export interface Raft {
  readonly self: NodeId;
  readonly options: RaftOptions;
  readonly rules: Rules;
  readonly prng: Prng;
  readonly out: Outbox<RaftProtocol>;
  /** The time of the current step. */
  now: Now;

  // Persistent state (§3.8). Change it only through the functions below or snapshot.ts, which journal it.
  term: Term;
  votedFor: NodeId | null;
  readonly log: Log<Entry>;
  membership: Membership;
  /** The latest snapshot; null before the first. */
  snapshot: Snapshot | null;
  /** The commit index in the journal. May lag behind `commitIndex`. */
  journaledCommitIndex: Index;

  // Volatile state.
  role: Role;
  leader: NodeId | null;
  commitIndex: Index;
  appliedIndex: Index;
  machine: Machine;
  sessions: Sessions;
  /** The nodes that have granted a vote (or pre-vote) in this campaign. */
  votes: Set<NodeId>;
  /** When this node last heard from a leader. It withholds votes for an election timeout afterwards (§4.2.3). */
  leaderContactMs: number;
  /** Until then, this node leaves the first election to `firstLeader`. */
  defersUntilMs: number;
  incoming: IncomingSnapshot | null;
  /** Each quorum read holds the log ends reported so far, with null for a node that has not responded yet. */
  readonly followerReads: WaitingReads<LogEnd | null>;
  /** The client waiting for the outcome of a leadership transfer. */
  transferClient: { readonly id: RequestId; readonly to: NodeId; readonly term: Term } | null;
  /** Non-null exactly when the role is `leader`. */
  leadership: Leadership | null;
}

/** Sets the term and vote, and journals them before any output is released. */
export function setHardState(raft: Raft, term: Term, votedFor: NodeId | null): void {
  if (raft.term === term && raft.votedFor === votedFor) return;
  raft.term = term;
  raft.votedFor = votedFor;
  const record = raft.rules.hardStateRecord(term, votedFor);
  if (record !== null) raft.out.persist(record);
}

/** Appends entries to the log and the journal. Configuration entries take effect immediately (§4.1). */
export function appendEntries(raft: Raft, entries: readonly Entry[]): void {
  raft.log.append(entries);
  raft.membership.append(entries);
  const record = raft.rules.entriesRecord(entries);
  if (record !== null) raft.out.persist(record);
  // Piggyback the commit index on this write, so that it needs no fsync of its own.
  journalCommit(raft);
}

/** Journals the commit index, so that a restart does not roll back applied entries. */
export function journalCommit(raft: Raft): void {
  if (!raft.rules.journalsCommit || raft.journaledCommitIndex >= raft.commitIndex) return;
  raft.journaledCommitIndex = raft.commitIndex;
  raft.out.persist({ type: 'commit', index: raft.commitIndex });
}

/** The size of a quorum in a configuration with this many members. */
export function quorumSize({ options, rules }: Raft, kind: QuorumKind, members: number): number {
  return hasFixedQuorums(options) ? quorumSizes(options, members)[kind] : rules.quorumOf(members);
}

/** The highest value that a commit quorum of the current configuration has reached. */
export function quorumValue(raft: Raft, valueOf: (member: NodeId) => number): number {
  const { members } = raft.membership;
  return highestReachedBy(quorumSize(raft, 'commitQuorum', members.length), members.map(valueOf));
}

/** The term of the last committed entry. Until it is the leader's term, the commit index may be stale (§6.4). */
export function committedTerm(raft: Raft): Term | null {
  return raft.log.termAt(raft.commitIndex);
}

/** The end of a node's log, as reported for a quorum read. */
export type LogEnd = Pick<Extract<Message, { type: 'log-end' }>, 'lastIndex' | 'lastTerm' | 'members'>;

/** A partly received snapshot. It is not persisted, so the transfer starts over after a restart. */
export interface IncomingSnapshot {
  readonly from: NodeId;
  readonly lastIndex: Index;
  readonly lastTerm: Term;
  text: string;
}
