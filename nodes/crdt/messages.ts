/** The protocol types of the CRDT model, all plain JSON. */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Protocol } from '../kernel/protocol.ts';
import type { Body, Family, Operation, Rejection } from './dataType.ts';
import type { State } from './dataTypes.ts';

/** The key of the course's unnamed counter. It cannot clash, because keys in routes are never empty. */
export const unnamed = '';

/** Object states by key: part of a replica's state, or a set of deltas. */
export type Entries = readonly (readonly [key: string, state: State])[];

/** `kept`: stored durably. `taken`: received by a non-durable node or an external program. `none`: unknown. */
export type Receipt = 'kept' | 'taken' | 'none';

export type Message =
  /** Sent as `POST /sync`: the sender's whole state, or its deltas since the peer's last acknowledgement. */
  | {
      readonly type: 'sync';
      readonly dataType: string;
      readonly entries: Entries;
      readonly size: number;
      /** The number of the sender's last change that this message covers; 0 with `sync=state`. */
      readonly through: number;
    }
  /** The outcome of a `sync`. */
  | { readonly type: 'synced'; readonly through: number; readonly receipt: Receipt }
  /** Requests rights for a decrement of `amount` in total. Carries the sender's state of the counter. */
  | { readonly type: 'rights-wanted'; readonly key: string; readonly amount: number; readonly state: State }
  /** The sender's state of the counter, including any rights that it has just transferred. */
  | { readonly type: 'rights'; readonly key: string; readonly state: State };

export type Request =
  | { readonly type: 'read'; readonly family: Family; readonly key: string }
  | {
      readonly type: 'operate';
      readonly family: Family;
      readonly key: string;
      readonly operation: Operation;
    }
  /** States by type name. A node uses only those of its own type. */
  | {
      readonly type: 'sync';
      readonly states: Readonly<Record<string, Entries>>;
      /** The number of replicas that the states refer to. */
      readonly width: number;
    }
  /** Matches the schema but is otherwise invalid. */
  | { readonly type: 'malformed'; readonly why: string };

export type Response =
  | { readonly type: 'view'; readonly body: Body }
  | { readonly type: 'done'; readonly body: Body }
  /** `kept`: the received state is durable. */
  | { readonly type: 'sync-received'; readonly kept: boolean }
  | ({ readonly type: 'refused' } & Rejection);

export type Timer = 'sync' | 'patience';

/** States or deltas, which recovery joins into the objects. */
export interface JournalRecord {
  readonly entries: Entries;
}

/** The state that a node exposes. */
export interface Status {
  readonly dataType: string;
  readonly objects: number;
  /** The number of decrements waiting for rights. */
  readonly waiting: number;
  /** Whether this is the first status of an incarnation. If so, `changed` lists all recovered objects. */
  readonly isFirst: boolean;
  /** The objects changed in the last step, and whether a local operation changed them. */
  readonly changed: Entries;
  readonly isOwn: boolean;
  /** With `sync=delta`: the number of changes in this incarnation, and how many each peer has acknowledged. */
  readonly changes: number;
  readonly kept: readonly (readonly [peer: NodeId, changes: number])[];
}

export interface CrdtProtocol extends Protocol {
  message: Message;
  request: Request;
  response: Response;
  timer: Timer;
  record: JournalRecord;
  status: Status;
}
