/** The protocol types of the causal store, all plain JSON. */
import type { ErrorName } from '../../harness/contract/errors.ts';
import type { Protocol } from '../kernel/protocol.ts';
import type { Vector } from '../kernel/vector.ts';
import type { Json } from '../../harness/base/json.ts';

/** The contents of a key. A null value is a tombstone. */
export interface Version {
  readonly value: Json;
  /** The write's Lamport timestamp and the number of its origin node. Together they totally order all writes. */
  readonly lamport: number;
  readonly origin: string;
}

/** A client write, as replicated between nodes. */
export interface Write extends Version {
  readonly key: string;
  /** The write's sequence number at its origin, starting at 1. */
  readonly sequence: number;
  /** The origin's applied vector when it accepted the write. */
  readonly dependencies: Vector;
}

export type Entries = readonly (readonly [key: string, version: Version])[];

/** A node's whole state, without the individual writes. */
export interface State {
  readonly applied: Vector;
  readonly lamport: number;
  readonly entries: Entries;
}

export type Message =
  /** Pushed as soon as they are accepted, or sent in response to `have`. */
  | { readonly type: 'writes'; readonly writes: readonly Write[] }
  /** The sender's applied vector. A receiver that has more responds with the difference. */
  | { readonly type: 'have'; readonly applied: Vector }
  /** The whole state, for a peer that lacks writes no longer kept. Never split: a part is not causally closed. */
  | { readonly type: 'state'; readonly state: State };

export type Request =
  /** `session` covers everything that the client has seen. The node responds only after applying all of it. */
  | { readonly type: 'get'; readonly key: string; readonly session: Vector }
  /** A null value deletes the key. */
  | { readonly type: 'put'; readonly key: string; readonly value: Json; readonly session: Vector };

export type Response =
  /** `session` is null with sticky sessions. */
  | {
      readonly type: 'read';
      readonly key: string;
      readonly value: Json;
      readonly session: Vector | null;
    }
  | {
      readonly type: 'written';
      readonly key: string;
      readonly value: Json;
      readonly session: Vector | null;
    }
  | { readonly type: 'refused'; readonly error: ErrorName; readonly why: string };

export type Timer =
  /** Starts an anti-entropy round. */
  | 'sync'
  /** The deadline of the oldest waiting request. */
  | 'wait';

export type JournalRecord =
  /** Applied writes, in order. */
  | { readonly type: 'writes'; readonly writes: readonly Write[] }
  /** A state to merge with the earlier records. Also the first record of a compacted journal. */
  | { readonly type: 'state'; readonly state: State };

/** The state that a node exposes. */
export interface Status {
  readonly applied: Vector;
  readonly lamport: number;
  readonly keys: number;
  /** The numbers of writes waiting for dependencies, and of requests waiting for this node to catch up. */
  readonly buffered: number;
  readonly waiting: number;
  /** Whether this is the first status of an incarnation. If so, `changed` lists all recovered keys. */
  readonly isFirst: boolean;
  /** The writes applied in the last step, in order, excluding those covered by a state transfer. */
  readonly writes: readonly Write[];
  /** The keys changed in the last step. */
  readonly changed: Entries;
}

export interface CausalProtocol extends Protocol {
  message: Message;
  request: Request;
  response: Response;
  timer: Timer;
  record: JournalRecord;
  status: Status;
}
