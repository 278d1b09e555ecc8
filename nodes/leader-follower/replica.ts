/**
 * The state of one node: persistent state, volatile state and leader state. The other files operate on this state,
 * and core.ts drives them.
 */
import { nodeId, type NodeId, type RequestId } from '../../harness/base/ids.ts';
import type { Outbox } from '../kernel/outbox.ts';
import type { Prng } from '../../harness/base/prng.ts';
import type { Now } from '../kernel/protocol.ts';
import type { Json } from '../../harness/base/json.ts';
import type { Log } from '../log/log.ts';
import type { Rounds } from '../log/leaderReads.ts';
import type { WaitingReads } from '../log/followerReads.ts';
import type { Machine } from '../machines/index.ts';
import type { MachineResult } from '../machines/machine.ts';
import type { Sessions } from '../machines/sessions.ts';
import type { Copies } from './confirmations.ts';
import type {
  Entry,
  Epoch,
  ResponseFormat,
  Index,
  LeaderFollowerProtocol,
  LogEnd,
  RequestOutcome,
  Response,
  Role,
  Snapshot,
} from './messages.ts';
import type { LeaderFollowerOptions } from './options.ts';
import type { Progress } from './progress.ts';
import type { Rules } from './rules.ts';

/** The leader of epoch 1. Without failover, it is the permanent leader. */
export const firstLeader = nodeId(1);

/** A client write that is waiting for confirmations. */
export interface WaitingWrite {
  readonly id: RequestId;
  readonly form: ResponseFormat;
  readonly sinceMs: number;
  /** The state machine's result. Null until the entry is applied. */
  result: MachineResult | null;
}

/** Volatile leader state, discarded on stepping down. */
export interface Leadership extends Rounds {
  readonly followers: ReadonlyMap<NodeId, Progress>;
  /** The last log index when this node became leader. Reads wait for it, so that they miss no earlier write. */
  readonly startIndex: Index;
  /** Pending writes by log index, in log order. */
  readonly writes: Map<Index, WaitingWrite>;
}

/** The promises received in the current failover round, with the end of each node's log. */
export interface Tally {
  readonly epoch: Epoch;
  readonly binding: boolean;
  readonly ends: Map<NodeId, LogEnd>;
}

export interface Replica {
  readonly self: NodeId;
  readonly peers: readonly NodeId[];
  readonly options: LeaderFollowerOptions;
  readonly copies: Copies;
  readonly rules: Rules;
  readonly prng: Prng;
  readonly out: Outbox<LeaderFollowerProtocol>;
  /** The time of the current step. */
  now: Now;

  // Persistent state. Change it only through the functions below or snapshot.ts, which journal it.
  epoch: Epoch;
  readonly log: Log<Entry>;
  /** The latest snapshot; null before the first. */
  snapshot: Snapshot | null;
  /** `shownIndex` in the journal, which may lag behind. */
  journaledShownIndex: Index;
  /** The latest value of each key written through /replicar, overlaid on the log's state. */
  replicated: ReadonlyMap<string, Json>;
  /** The number of `replicated` records in the journal since the last compaction. */
  replicatedRecords: number;

  // Volatile state.
  role: Role;
  leader: NodeId | null;
  /** When this node last heard from the leader. */
  leaderHeardMs: number;
  /** Entries up to this index are visible to reads. They are applied at the end of each step. */
  shownIndex: Index;
  /** Entries up to this index survive any change of leader. */
  safeIndex: Index;
  /** `machine` and `sessions` are the state after the entry at this index. */
  appliedIndex: Index;
  machine: Machine;
  sessions: Sessions;
  alive: readonly NodeId[];
  readonly followerReads: WaitingReads<Index>;
  /** Non-null exactly when the role is `asking`. */
  tally: Tally | null;
  /** Non-null exactly when the role is `leader`. */
  leadership: Leadership | null;
}

/** Sets the epoch, and journals it before any output is released. Earlier leaders are rejected from then on. */
export function setEpoch(replica: Replica, epoch: Epoch): void {
  replica.epoch = epoch;
  const record = replica.rules.epochRecord(epoch);
  if (record !== null) replica.out.persist(record);
}

/** Adds entries to the log and the journal. */
export function appendEntries(replica: Replica, entries: readonly Entry[]): void {
  replica.log.append(entries);
  const record = replica.rules.entriesRecord(entries, replica.role);
  if (record !== null) replica.out.persist(record);
  // Piggyback `shownIndex` on this write, so that it needs no fsync of its own.
  journalShownIndex(replica);
}

/** Journals `shownIndex`, so that a restart does not roll back entries that reads have seen. */
export function journalShownIndex(replica: Replica): void {
  if (replica.journaledShownIndex >= replica.shownIndex) return;
  replica.journaledShownIndex = replica.shownIndex;
  replica.out.persist({ type: 'shown', index: replica.shownIndex });
}

/** Wraps the outcome in the course format if the request came through a course route. */
export function formatResponse(form: ResponseFormat, outcome: RequestOutcome): Response {
  return form === 'course' ? { type: 'course', outcome } : outcome;
}
