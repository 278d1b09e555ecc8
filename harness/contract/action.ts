/** The actions that clients perform on a service, and the capabilities of a service. */
import type { Json } from '../base/json.ts';

/** The capabilities of a service, as a workload queries them. */
export interface Service {
  /** Whether it supports actions of this kind. */
  supports(kind: ActionKind): boolean;
  /**
   * Whether actions of this kind address objects by key. Otherwise there is a single object, and the key is ignored.
   */
  hasKeys(kind: ActionKind): boolean;
  /** Whether the system itself is known to get this field of the action. A client that translates actions may drop any. */
  carries(kind: ActionKind, field: string): boolean;
  /** Whether these actions may repeat a value. A client may rely on unique values, for instance as idempotency keys. */
  takesRepeats(kind: ActionKind): boolean;
  /** Whether these actions send back something from an earlier response, such as a token. */
  sendsContext(kind: ActionKind): boolean;
  /** Its counters must not be decremented, and it may not reject an attempt to do so. */
  readonly onlyGrows?: boolean;
}

/** A client action, independent of its encoding in the service's API (harness/client/profile.ts). */
export type Action =
  | { readonly kind: 'read'; readonly key: string }
  | { readonly kind: 'write'; readonly key: string; readonly value: Json }
  | { readonly kind: 'cas'; readonly key: string; readonly from: Json; readonly to: Json }
  | { readonly kind: 'delete'; readonly key: string }
  | { readonly kind: 'txn'; readonly txn: readonly Json[] }
  /** Sets: `elements` returns a list, or null if the set does not exist yet. */
  | { readonly kind: 'add' | 'remove'; readonly key: string; readonly element: Json }
  | { readonly kind: 'elements'; readonly key: string }
  /**
   * Counters: a negative increment is a decrement. `count` returns a number, or null if the counter does not exist
   * yet.
   */
  | { readonly kind: 'increment'; readonly key: string; readonly amount: number }
  | { readonly kind: 'count'; readonly key: string }
  /** Queues: the result of `dequeue` is null when the queue is empty. */
  | { readonly kind: 'enqueue'; readonly key: string; readonly value: Json }
  | { readonly kind: 'dequeue'; readonly key: string }
  /**
   * Locks: `acquire` returns the fencing token. Acquiring a held lock or releasing another owner's lock is rejected.
   */
  | { readonly kind: 'acquire' | 'release'; readonly key: string; readonly owner: Json }
  /** Atomically sets every account to `balance`. */
  | { readonly kind: 'open'; readonly accounts: readonly string[]; readonly balance: number }
  /** Accounts: transfers are atomic and never make a balance negative. `balances` returns an object. */
  | { readonly kind: 'transfer'; readonly from: string; readonly to: string; readonly amount: number }
  | { readonly kind: 'balances'; readonly accounts: readonly string[] }
  /** Stock of a product (`key`): a sale removes `quantity` items, or returns `false` if there are too few. */
  | {
      readonly kind: 'restock' | 'sell';
      readonly key: string;
      readonly quantity: number;
      readonly region: string;
    }
  | { readonly kind: 'stock'; readonly key: string }
  /** Returns the value. */
  | { readonly kind: 'echo'; readonly value: Json }
  /** Returns a unique id. */
  | { readonly kind: 'generate' }
  /**
   * Kafka-style logs: `send` returns the offset, `poll` returns any number of [offset, message] pairs starting at
   * `offset`, and `committed` returns the offset up to which messages were processed, or null.
   */
  | { readonly kind: 'send'; readonly key: string; readonly message: Json }
  | { readonly kind: 'poll' | 'commit'; readonly key: string; readonly offset: Json }
  | { readonly kind: 'committed'; readonly key: string }
  /** An operation that a user's test defines. */
  | { readonly kind: 'call'; readonly f: string; readonly key: string; readonly value: Json }
  /** Returns the leader according to the queried node: `{leader, term}`. */
  | { readonly kind: 'leader' };

export type ActionKind = Action['kind'];

/** The fields of each kind of action, other than `kind`. Requests can refer to them. */
export const actionFields: Readonly<Record<ActionKind, readonly string[]>> = {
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

/** Whether actions of this kind are read-only. */
export function isObserver(kind: ActionKind): boolean {
  return observers.has(kind);
}

/** The key that Ordeal reads to see whether a node responds. No workload uses it. */
export const probeKey = 'recovery-probe';
/** Finds that key in a text, and those that Ordeal writes to check progress and to learn refusals. */
export const probeKeyPattern = /recovery-probe|\bprobe99\d{4}\b/;
