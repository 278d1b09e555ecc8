/**
 * The protocol types of Raft, all plain JSON. They follow Ongaro's thesis, "Consensus: Bridging Theory and Practice",
 * to which all section numbers in this folder refer. describe.ts formats them.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Protocol } from '../kernel/protocol.ts';
import type { Index, LogView } from '../log/log.ts';
import type { Ticket } from '../log/followerReads.ts';
import type { MachineState, Operation } from '../machines/index.ts';
import type { MachineResult } from '../machines/machine.ts';
import type { MachineRequest } from '../machines/requests.ts';
import type { SavedSessions, Serial } from '../machines/sessions.ts';

export type { Index };
/** Increases with every election. Each term has at most one leader (§3.3). */
export type Term = number;

/** The payload of a log entry. */
export type Command =
  /** Every leader's first entry. Committing it establishes which entries are committed (§6.4). */
  | { readonly type: 'no-op' }
  | { readonly type: 'operation'; readonly operation: Operation; readonly serial?: Serial }
  /** A new configuration, which takes effect as soon as the entry is in the log (§4.1). */
  | { readonly type: 'members'; readonly members: readonly NodeId[] };

export interface Entry {
  readonly term: Term;
  readonly index: Index;
  readonly command: Command;
}

/** Replaces all entries up to and including `index` (§5.1). */
export interface Snapshot {
  readonly index: Index;
  readonly term: Term;
  readonly members: readonly NodeId[];
  readonly state: MachineState;
  readonly sessions: SavedSessions;
}

export type Message =
  | {
      readonly type: 'request-vote';
      /** The term of the election. In a pre-vote, the candidate has not entered this term yet. */
      readonly term: Term;
      readonly lastIndex: Index;
      readonly lastTerm: Term;
      /** Asks whether the vote would be granted, without changing the voter's state (§9.6). */
      readonly preVote: boolean;
      /** The leader requested this election, so voters must not withhold their votes (§4.2.3, §3.10). */
      readonly transfer: boolean;
    }
  | { readonly type: 'vote'; readonly term: Term; readonly granted: boolean; readonly preVote: boolean }
  | {
      readonly type: 'append-entries';
      readonly term: Term;
      /**
       * Echoed in the response. A confirmed round proves that the sender was leader when the round started (§6.4).
       */
      readonly round: number;
      readonly previousIndex: Index;
      readonly previousTerm: Term;
      readonly entries: readonly Entry[];
      readonly commitIndex: Index;
    }
  | {
      readonly type: 'appended';
      readonly term: Term;
      readonly round: number;
      readonly success: true;
      /** The follower's log matches the leader's up to this index. */
      readonly matchIndex: Index;
    }
  | {
      readonly type: 'appended';
      readonly term: Term;
      readonly round: number;
      readonly success: false;
      /** `previousIndex` of the rejected request. */
      readonly previousIndex: Index;
      /** The last index at which the logs may still match. Lets the leader skip a whole term at a time (§3.5). */
      readonly conflictIndex: Index;
      readonly conflictTerm: Term;
    }
  | {
      readonly type: 'install-snapshot';
      readonly term: Term;
      readonly round: number;
      readonly lastIndex: Index;
      readonly lastTerm: Term;
      /** The chunk's offset in the snapshot's JSON text, in UTF-16 code units. */
      readonly offset: number;
      readonly chunk: string;
      readonly done: boolean;
    }
  | {
      readonly type: 'snapshot-received';
      readonly term: Term;
      readonly round: number;
      readonly lastIndex: Index;
      /** The length received so far, which is the offset of the next chunk. */
      readonly offset: number;
      /** The snapshot is installed, or is no longer needed. */
      readonly installed: boolean;
    }
  | { readonly type: 'timeout-now'; readonly term: Term }
  /** A follower requests a read index from the leader. The response echoes the ticket. */
  | ({ readonly type: 'ask-read-index'; readonly term: Term } & Ticket)
  /** `index` is null if the sender is not the leader or could not confirm its leadership. */
  | ({ readonly type: 'read-index'; readonly term: Term; readonly index: Index | null } & Ticket)
  /** Requests the end of the receiver's log, committed or not, for a quorum read. */
  | ({ readonly type: 'ask-log-end'; readonly term: Term } & Ticket)
  | ({
      readonly type: 'log-end';
      readonly term: Term;
      readonly lastIndex: Index;
      readonly lastTerm: Term;
      /** The latest configuration in the log. */
      readonly members: readonly NodeId[];
    } & Ticket);

export type Request =
  | MachineRequest
  | { readonly type: 'add-member'; readonly node: NodeId }
  | { readonly type: 'remove-member'; readonly node: NodeId }
  | { readonly type: 'transfer'; readonly to: NodeId };

export type Response =
  | MachineResult
  | { readonly type: 'not-leader'; readonly leader: NodeId }
  | { readonly type: 'members'; readonly members: readonly NodeId[] }
  | { readonly type: 'transferred'; readonly leader: NodeId };

export type Timer = 'election' | 'heartbeat' | 'transfer' | 'reads';

export type JournalRecord =
  /** Persisted before sending a vote, or any message in a new term (§3.8). */
  | { readonly type: 'hard-state'; readonly term: Term; readonly votedFor: NodeId | null }
  /** Consecutive entries. They overwrite the log from the first entry's index onward. */
  | { readonly type: 'entries'; readonly entries: readonly Entry[] }
  | { readonly type: 'commit'; readonly index: Index }
  /** A snapshot, and the log's base. `baseIndex` is at most the snapshot's index; later records hold the entries. */
  | {
      readonly type: 'snapshot';
      readonly snapshot: Snapshot;
      readonly baseIndex: Index;
      readonly baseTerm: Term;
    };

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The state that a node exposes. O(1) to build, because it shares the log. */
export interface Status {
  readonly role: Role;
  readonly term: Term;
  readonly votedFor: NodeId | null;
  readonly leader: NodeId | null;
  readonly log: LogView<Entry>;
  readonly commitIndex: Index;
  readonly appliedIndex: Index;
  /** The commit index in the journal, a lower bound for the commit index after a restart. */
  readonly journaledCommitIndex: Index;
  readonly snapshotIndex: Index;
  /** The current configuration (the latest in the log, committed or not), and the index of its entry. */
  readonly members: readonly NodeId[];
  readonly membersIndex: Index;
}

export interface RaftProtocol extends Protocol {
  message: Message;
  request: Request;
  response: Response;
  timer: Timer;
  record: JournalRecord;
  status: Status;
}
