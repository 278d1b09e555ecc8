/** The protocol types of leader–follower replication with optional failover, all plain JSON. */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Protocol } from '../kernel/protocol.ts';
import type { Json } from '../../harness/base/json.ts';
import type { Index, LogView } from '../log/log.ts';
import type { Ticket } from '../log/followerReads.ts';
import type { MachineState, Operation } from '../machines/index.ts';
import type { KeyValues } from '../machines/keyValue.ts';
import type { MachineResult } from '../machines/machine.ts';
import type { MachineRequest } from '../machines/requests.ts';
import type { SavedSessions, Serial } from '../machines/sessions.ts';

export type { Index };
/** Numbers successive leaders. Each epoch has at most one leader, and node 1 leads epoch 1. */
export type Epoch = number;

export type Command =
  /** A leader's first entry when failover is enabled. Confirming it also confirms all earlier entries. */
  | { readonly type: 'epoch-begins' }
  | { readonly type: 'operation'; readonly operation: Operation; readonly serial?: Serial };

export interface Entry {
  readonly epoch: Epoch;
  readonly index: Index;
  readonly command: Command;
}

/** The end of a log. The log with the later last epoch is more up to date; for equal epochs, the longer log is. */
export interface LogEnd {
  readonly lastEpoch: Epoch;
  readonly lastIndex: Index;
}

/** Replaces all entries up to and including `index`. */
export interface Snapshot {
  readonly index: Index;
  readonly epoch: Epoch;
  readonly state: MachineState;
  readonly sessions: SavedSessions;
}

/** Leader messages name their recipient in `to`, so that a misnumbered node cannot respond in place of another. */
export type Message =
  /** Replicates entries. Without entries, it is a heartbeat. */
  | {
      readonly type: 'append';
      readonly to: NodeId;
      readonly epoch: Epoch;
      /** Echoed in every response. A confirmed round proves that the sender was leader when the round started. */
      readonly round: number;
      readonly previousIndex: Index;
      readonly previousEpoch: Epoch;
      readonly entries: readonly Entry[];
      /** Entries are visible to reads up to `shownIndex`, and survive any change of leader up to `safeIndex`. */
      readonly shownIndex: Index;
      readonly safeIndex: Index;
    }
  | {
      readonly type: 'install';
      readonly to: NodeId;
      readonly epoch: Epoch;
      readonly round: number;
      readonly snapshot: Snapshot;
    }
  /** The follower's durable log matches the leader's up to `matchIndex`. */
  | { readonly type: 'confirmed'; readonly epoch: Epoch; readonly round: number; readonly matchIndex: Index }
  /** The follower's log does not match at `previousIndex`. It may match up to `conflictIndex`. */
  | {
      readonly type: 'mismatch';
      readonly epoch: Epoch;
      readonly round: number;
      readonly previousIndex: Index;
      readonly conflictIndex: Index;
      readonly conflictEpoch: Epoch;
    }
  /** Reports the sender's epoch. A leader of an earlier epoch steps down. */
  | { readonly type: 'fenced'; readonly epoch: Epoch }
  /** Asks if the receiver has also lost the leader. If `binding`, requests a promise to reject earlier epochs. */
  | { readonly type: 'ask'; readonly to: NodeId; readonly epoch: Epoch; readonly binding: boolean }
  | { readonly type: 'promise'; readonly epoch: Epoch; readonly binding: boolean; readonly end: LogEnd }
  /** Nominates the node with the most up-to-date log in a majority as leader of this epoch. */
  | { readonly type: 'lead'; readonly epoch: Epoch }
  /** A follower requests a read index from the leader. The response echoes the ticket. */
  | ({ readonly type: 'ask-read-index'; readonly to: NodeId } & Ticket)
  /** `index` is null if the sender is not the leader or cannot serve the read. */
  | ({ readonly type: 'read-index'; readonly index: Index | null } & Ticket)
  /** Requests the end of the receiver's log, for a quorum read. */
  | ({ readonly type: 'ask-log-end'; readonly to: NodeId } & Ticket)
  | ({ readonly type: 'log-end'; readonly lastIndex: Index } & Ticket);

/** The response format. The course routes use different bodies and statuses than the key–value routes. */
export type ResponseFormat = 'key-value' | 'course';

export type Request =
  | MachineRequest
  /** A write through the course route, which gets a response in the course format. */
  | { readonly type: 'write-all'; readonly operation: Operation; readonly serial?: Serial }
  | { readonly type: 'replicate'; readonly values: KeyValues }
  | { readonly type: 'heartbeat' }
  | { readonly type: 'about' };

/** The outcome of a read or a write. */
export type RequestOutcome = MachineResult | { readonly type: 'not-leader'; readonly leader: NodeId };

export type Response =
  | RequestOutcome
  /** An outcome to be sent in the course format. */
  | { readonly type: 'course'; readonly outcome: RequestOutcome }
  | { readonly type: 'replicated' }
  /** The leader rejects /replicar. */
  | { readonly type: 'leads-itself' }
  | { readonly type: 'about'; readonly about: { readonly [name: string]: Json } };

export type Timer = 'heartbeat' | 'silence' | 'reads';

export type JournalRecord =
  /** Persisted before sending any message in a new epoch. From then on, earlier leaders are rejected. */
  | { readonly type: 'epoch'; readonly epoch: Epoch }
  /** Consecutive entries. They overwrite the log from the first entry's index onward. */
  | { readonly type: 'entries'; readonly entries: readonly Entry[] }
  | { readonly type: 'shown'; readonly index: Index }
  /** A snapshot, and the log's base. `baseIndex` is at most the snapshot's index; later records hold the entries. */
  | {
      readonly type: 'snapshot';
      readonly snapshot: Snapshot;
      readonly baseIndex: Index;
      readonly baseEpoch: Epoch;
    }
  /** Writes from a leader without epochs (POST /replicar), and the marker that discards them. */
  | { readonly type: 'replicated'; readonly values: KeyValues }
  | { readonly type: 'replicated-no-more' };

export type Role = 'follower' | 'asking' | 'leader';

/** The state that a node exposes. O(1) to build, because it shares the log. */
export interface Status {
  readonly role: Role;
  readonly epoch: Epoch;
  readonly leader: NodeId | null;
  readonly log: LogView<Entry>;
  readonly shownIndex: Index;
  readonly safeIndex: Index;
  /** `shownIndex` in the journal: a lower bound after a restart, unless entries are truncated. */
  readonly journaledShownIndex: Index;
  readonly snapshotIndex: Index;
  /** This node and those heard from within the heartbeat timeout. A follower hears only from its leader. */
  readonly alive: readonly NodeId[];
  /** The number of keys written through /replicar. They are discarded when a leader with an epoch appears. */
  readonly replicatedKeys: number;
}

export interface LeaderFollowerProtocol extends Protocol {
  message: Message;
  request: Request;
  response: Response;
  timer: Timer;
  record: JournalRecord;
  status: Status;
}
