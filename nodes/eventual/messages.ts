/** The protocol types of the eventual store, all plain JSON. */
import type { ErrorName } from '../../harness/contract/errors.ts';
import type { Protocol } from '../kernel/protocol.ts';
import type { Json } from '../../harness/base/json.ts';
import type { Clock } from './clock.ts';
import type { Versions } from './versions.ts';

/** Part of a replica's state: keys and their versions. */
export type Entries = readonly (readonly [key: string, versions: Versions])[];

export type Message =
  /** Sent as `POST /sync`: the whole state (`sync=full`), or only the differences (`sync=digest`). */
  | { readonly type: 'sync'; readonly entries: Entries }
  /** The outcome of a `sync`: acknowledged, or unknown. */
  | { readonly type: 'synced'; readonly taken: boolean }
  /** A hash of each bucket of keys, and a `root` hash over all buckets. */
  | { readonly type: 'digest'; readonly root: string; readonly buckets: readonly string[] }
  /** The response to the digest with this root: the buckets that differ, and the hash of each key in them. */
  | {
      readonly type: 'summary';
      readonly root: string;
      readonly buckets: readonly number[];
      readonly hashes: readonly (readonly [key: string, hash: string])[];
    };

export type Request =
  | { readonly type: 'get'; readonly key: string }
  /** A null value deletes the key. `context` is the clock that the client has seen, or null if it sent none. */
  | { readonly type: 'put'; readonly key: string; readonly value: Json; readonly context: Clock | null }
  | { readonly type: 'sync'; readonly entries: Entries }
  /** Matches the schema but is otherwise invalid. */
  | { readonly type: 'malformed'; readonly why: string };

export type Response =
  /** The key's values (none, one, or several siblings), and their merged clock. */
  | {
      readonly type: 'read';
      readonly key: string;
      readonly values: readonly Json[];
      readonly clock: Clock | null;
    }
  /**
   * `siblings` lists the key's values if concurrent ones remain. The clock covers them, so the client must see them.
   */
  | {
      readonly type: 'written';
      readonly key: string;
      readonly value: Json;
      readonly clock: Clock;
      readonly siblings: readonly Json[];
    }
  | { readonly type: 'sync-received' }
  | { readonly type: 'refused'; readonly error: ErrorName; readonly why: string };

export type Timer = 'sync';

/** The new versions of these keys. */
export interface JournalRecord {
  readonly entries: Entries;
}

/** The state that a node exposes. */
export interface Status {
  readonly keys: number;
  /** The number of deleted keys. */
  readonly deleted: number;
  /** The number of keys with conflicting values. */
  readonly conflicts: number;
  /** Whether this is the first status of an incarnation. If so, `changed` lists all recovered keys. */
  readonly isFirst: boolean;
  /** The keys changed in the last step. */
  readonly changed: Entries;
  /** The write accepted in the last step, if any. */
  readonly write: Write | null;
}

/** A client write at this node: the context that the client sent, and the clock that the write was given. */
export interface Write {
  readonly key: string;
  readonly context: Clock;
  readonly clock: Clock;
}

export interface EventualProtocol extends Protocol {
  message: Message;
  request: Request;
  response: Response;
  timer: Timer;
  record: JournalRecord;
  status: Status;
}
