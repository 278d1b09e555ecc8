/** What clients do to a service, and what a service can do. */
import type { Json } from '../../nodes/kernel/wire.ts';

/** What a workload asks of the service that it is to run on. */
export interface Service {
  /** Whether it can do actions of this kind. */
  knows(kind: ActionKind): boolean;
  /** Whether it tells several objects of this kind apart; else there is one, whatever the key. */
  hasKeys(kind: ActionKind): boolean;
  /** Nothing may be taken from its counters, and it may not know how to refuse that. */
  readonly onlyGrows?: boolean;
}

/** What a client does to a service, apart from how the service spells it (harness/client/profile.ts). */
export type Action =
  | { readonly kind: 'read'; readonly key: string }
  | { readonly kind: 'write'; readonly key: string; readonly value: Json }
  | { readonly kind: 'cas'; readonly key: string; readonly from: Json; readonly to: Json }
  | { readonly kind: 'delete'; readonly key: string }
  | { readonly kind: 'txn'; readonly txn: readonly Json[] }
  /** Sets: the result of `elements` is a list, or null when there is none yet. */
  | { readonly kind: 'add' | 'remove'; readonly key: string; readonly element: Json }
  | { readonly kind: 'elements'; readonly key: string }
  /** Counters: an increment below 0 is a decrement; the result of `count` is a number, or null for one not there yet. */
  | { readonly kind: 'increment'; readonly key: string; readonly amount: number }
  | { readonly kind: 'count'; readonly key: string }
  /** Queues: the result of `dequeue` is null when the queue is empty. */
  | { readonly kind: 'enqueue'; readonly key: string; readonly value: Json }
  | { readonly kind: 'dequeue'; readonly key: string }
  /** Locks: the result of `acquire` is the fencing token; a lock that is taken, or not the owner's, refuses. */
  | { readonly kind: 'acquire' | 'release'; readonly key: string; readonly owner: Json }
  /** Accounts get this much each, at one moment, whatever they had. */
  | { readonly kind: 'open'; readonly accounts: readonly string[]; readonly balance: number }
  /** Accounts: money goes over whole or not at all, and none goes below 0; the result of `balances` is an object. */
  | { readonly kind: 'transfer'; readonly from: string; readonly to: string; readonly amount: number }
  | { readonly kind: 'balances'; readonly accounts: readonly string[] }
  /** Stock of a product (`key`): a sale takes that many unless they are not there, which is the outcome `false`. */
  | {
      readonly kind: 'restock' | 'sell';
      readonly key: string;
      readonly quantity: number;
      readonly region: string;
    }
  | { readonly kind: 'stock'; readonly key: string }
  /** The result is the value. */
  | { readonly kind: 'echo'; readonly value: Json }
  /** The result is an id that nobody else gets. */
  | { readonly kind: 'generate' }
  /**
   * Logs with offsets, as Kafka's partitions: `send` answers the offset, `poll` a list of [offset, message] that begins at
   * `offset`, as long as the service likes, and `committed` the offset up to which messages were processed, null if none.
   */
  | { readonly kind: 'send'; readonly key: string; readonly message: Json }
  | { readonly kind: 'poll' | 'commit'; readonly key: string; readonly offset: Json }
  | { readonly kind: 'committed'; readonly key: string }
  /** An operation that a user's test defines. */
  | { readonly kind: 'call'; readonly f: string; readonly key: string; readonly value: Json }
  /** Who leads, as the asked node says: `{leader, term}`. */
  | { readonly kind: 'leader' };

export type ActionKind = Action['kind'];

/** The members of each kind of action, apart from its kind: what a request can say. */
export const membersOf: Readonly<Record<ActionKind, readonly string[]>> = {
  read: ['key'],
  write: ['key', 'value'],
  cas: ['key', 'from', 'to'],
  delete: ['key'],
  txn: ['txn'],
  add: ['key', 'element'],
  remove: ['key', 'element'],
  elements: ['key'],
  increment: ['key', 'amount'],
  count: ['key'],
  enqueue: ['key', 'value'],
  dequeue: ['key'],
  acquire: ['key', 'owner'],
  release: ['key', 'owner'],
  open: ['accounts', 'balance'],
  transfer: ['from', 'to', 'amount'],
  balances: ['accounts'],
  restock: ['key', 'quantity', 'region'],
  sell: ['key', 'quantity', 'region'],
  stock: ['key'],
  echo: ['value'],
  generate: [],
  send: ['key', 'message'],
  poll: ['key', 'offset'],
  commit: ['key', 'offset'],
  committed: ['key'],
  call: ['f', 'key', 'value'],
  leader: [],
};

const observers: ReadonlySet<ActionKind> = new Set([
  'read',
  'elements',
  'count',
  'balances',
  'stock',
  'leader',
  'echo',
  'poll',
  'committed',
]);

/** Whether actions of this kind change nothing. */
export function isObserver(kind: ActionKind): boolean {
  return observers.has(kind);
}
