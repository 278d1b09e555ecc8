/**
 * The protocol types of quorum-replicated registers, all plain JSON. Strict quorums follow Attiya, Bar-Noy & Dolev
 * 1995 (ABD) and Lynch & Shvartsman 1997 (multiple writers). Preference lists, sloppy quorums, hinted handoff and
 * anti-entropy follow DeCandia et al. 2007 (Dynamo).
 */
import type { ErrorName } from '../../harness/contract/errors.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import type { Protocol } from '../kernel/protocol.ts';
import type { Json } from '../../harness/base/json.ts';

/** Either wall-clock time in seconds, or a logical counter paired with the number of the issuing node. */
export type Timestamp = number | readonly [counter: number, node: number];

/** The contents of a register. A null value is a tombstone, and reads as a missing key. */
export interface Version {
  readonly value: Json;
  readonly timestamp: Timestamp;
}

export const levels = ['ONE', 'QUORUM', 'ALL', 'LOCAL_ONE', 'LOCAL_QUORUM', 'EACH_QUORUM'] as const;
/** How many replicas a request waits for: one, r or w, or all n. */
export type Level = (typeof levels)[number];

export type WriteStatus = 'success' | 'outdated';

/** A key, its timestamp, and a digest of the whole version. */
export type Summary = readonly [key: string, timestamp: Timestamp, digest: number];

export type Message =
  /** `operation` is never reused, even after a restart, so a stale response cannot match a new operation. */
  | { readonly type: 'read'; readonly operation: number; readonly key: string }
  | {
      readonly type: 'version';
      readonly operation: number;
      readonly key: string;
      readonly version: Version | null;
    }
  | {
      readonly type: 'write';
      readonly key: string;
      readonly version: Version;
      /** The unreachable replica. The receiver is a stand-in, and keeps the version as a hint for it. */
      readonly standsFor?: NodeId;
      /** Set when delivering a hint, which may be stale. */
      readonly isHandoff?: true;
    }
  /** The sender durably holds this key at this timestamp or a later one. This stays true, however late it arrives. */
  | {
      readonly type: 'written';
      readonly key: string;
      readonly timestamp: Timestamp;
      readonly status: WriteStatus;
    }
  /** Digests from one level of the Merkle tree over the keys that sender and receiver share. */
  | {
      readonly type: 'compare';
      readonly level: number;
      readonly digests: readonly (readonly [place: number, digest: number])[];
    }
  /** Summaries of all shared keys that the sender holds in these leaves. */
  | { readonly type: 'summaries'; readonly leaves: readonly number[]; readonly summaries: readonly Summary[] }
  | {
      readonly type: 'versions';
      readonly versions: readonly (readonly [key: string, version: Version])[];
      /** Keys whose versions the sender requests in return. */
      readonly wanted: readonly string[];
    };

/** What one request chooses in place of the node's options. */
export interface Consistency {
  readonly level?: Level;
  readonly r?: number;
  readonly w?: number;
}

export type Request =
  /** Quorum operations. */
  | ({ readonly type: 'read'; readonly key: string } & Consistency)
  | ({ readonly type: 'write'; readonly key: string; readonly value: Json } & Consistency)
  /** Reads this node's copy only. */
  | { readonly type: 'local-read'; readonly key: string }
  /** Writes this node's copy only; the newer version wins. A missing timestamp is generated. */
  | { readonly type: 'put'; readonly key: string; readonly value: Json; readonly timestamp?: Timestamp }
  /** Like `put`, but sent by another replica. */
  | { readonly type: 'replica-write'; readonly key: string; readonly version: Version };

export type Response =
  /** Null or a tombstone means that the key does not exist. */
  | { readonly type: 'value'; readonly key: string; readonly version: Version | null }
  | {
      readonly type: 'written';
      readonly key: string;
      readonly version: Version;
      readonly status: WriteStatus;
    }
  | { readonly type: 'replica-written'; readonly status: WriteStatus }
  /** No quorum responded in time. With `timeout`, the write was issued and may still take effect. */
  | {
      readonly type: 'no-quorum';
      readonly error: Extract<ErrorName, 'timeout' | 'temporarily-unavailable'>;
      readonly why: string;
    };

export type Timer = 'sweep' | 'handoff' | 'anti-entropy';

export type JournalRecord =
  /** Written on every start. */
  | { readonly type: 'incarnation'; readonly number: number }
  /** A version held as a replica. If this node is the coordinator, `missing` lists the nodes it keeps hints for. */
  | {
      readonly type: 'version';
      readonly key: string;
      readonly version: Version;
      readonly missing?: readonly NodeId[];
    }
  /** A timestamp issued for a key that this node does not replicate. */
  | { readonly type: 'issued'; readonly key: string; readonly timestamp: Timestamp }
  /** A hint, kept until these nodes acknowledge the version. */
  | {
      readonly type: 'hint';
      readonly nodes: readonly NodeId[];
      readonly key: string;
      readonly version: Version;
    };

/** A state change made by a step, for invariants and tests. */
export type Change =
  | { readonly type: 'stored'; readonly key: string; readonly timestamp: Timestamp }
  | { readonly type: 'issued'; readonly key: string; readonly timestamp: Timestamp }
  | {
      readonly type: 'hinted';
      readonly node: NodeId;
      readonly key: string;
      readonly timestamp: Timestamp;
    }
  /** The node has acknowledged the version, so its hint was dropped. */
  | {
      readonly type: 'delivered';
      readonly node: NodeId;
      readonly key: string;
      readonly timestamp: Timestamp;
    }
  /** The version was returned to a client, so at least `holders` replicas must have it. Strict quorums only. */
  | {
      readonly type: 'promised';
      readonly key: string;
      readonly timestamp: Timestamp;
      readonly replicas: readonly NodeId[];
      readonly holders: number;
    };

/** The state that a node exposes. */
export interface Status {
  readonly incarnation: number;
  readonly keys: number;
  /** The number of hints kept for other nodes. */
  readonly hints: number;
  /** The number of client operations in progress. */
  readonly coordinating: number;
  /** The changes of the last step. The first step of an incarnation lists all recovered state. */
  readonly changes: readonly Change[];
}

export interface QuorumProtocol extends Protocol {
  message: Message;
  request: Request;
  response: Response;
  timer: Timer;
  record: JournalRecord;
  status: Status;
}
