/**
 * etcd's key-value API, as its robustness tests model it: one store with a revision that every change increments.
 * A read at an older revision is checked only for the revision in its header, and watches are not modelled.
 *
 * Source: the etcd API guarantees, and `DeterministicModel` in etcd's tests/robustness.
 */
import { isObject, type Json } from '../base/json.ts';
import { describeOperation, sameValue } from './describe.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

/** The keys from `key` up to but excluding `end`, or `key` alone. */
type Get = {
  readonly key: string;
  readonly end?: string;
  readonly limit?: number;
  readonly keysOnly?: boolean;
};
type Put = { readonly key: string; readonly value: Json; readonly lease?: Json };
export type EtcdOperation = { readonly get: Get } | { readonly put: Put } | { readonly delete: string };
/** An absent key has revision 0. */
export type EtcdCondition = { readonly key: string; readonly revision?: number; readonly version?: number };
type Transaction = {
  readonly when?: readonly EtcdCondition[];
  readonly success?: readonly EtcdOperation[];
  readonly failure?: readonly EtcdOperation[];
  /** For a transaction with an unknown outcome, the only revisions that it can have created. */
  readonly revisions?: readonly number[];
};

type Entry = readonly [key: string, value: Json, revision: number, version: number, lease: Json];

interface Store {
  readonly revision: number;
  /** Sorted by key. */
  readonly entries: readonly Entry[];
  /** The lease ids as JSON, sorted. */
  readonly leases: readonly string[];
}

type Result = Readonly<Record<string, Json>>;

function get({ entries }: Store, { key, end, limit, keysOnly }: Get): Result {
  const isIn = ([name]: Entry): boolean =>
    end === undefined ? name === key : name >= key && (end === '\0' || name < end);
  const found = entries.filter(isIn);
  const kvs = found
    .slice(0, limit)
    .map(([name, value, revision]) => [name, keysOnly ? null : value, revision]);
  return { kvs, count: found.length };
}

function holds({ entries }: Store, { key, revision = 0, version }: EtcdCondition): boolean {
  const [, , modified = 0, writes = 0] = entries.find(([name]) => name === key) ?? [];
  return version === undefined ? modified === revision : writes === version;
}

function transact(before: Store, { when = [], success = [], failure = [] }: Transaction): [Store, Result] {
  const succeeded = when.every((condition) => holds(before, condition));
  const revision = before.revision + 1;
  let store = before;
  const results = (succeeded ? success : failure).map((operation): Json => {
    if ('get' in operation) return get(store, operation.get);
    const key = 'put' in operation ? operation.put.key : operation.delete;
    const old = store.entries.find(([name]) => name === key);
    const others = store.entries.filter((entry) => entry !== old);
    if ('delete' in operation) {
      if (old !== undefined) store = { ...store, revision, entries: others };
      return { deleted: Number(old !== undefined) };
    }
    const { value, lease = null } = operation.put;
    if (lease !== null && !store.leases.includes(JSON.stringify(lease))) return null;
    const entry: Entry = [key, value, revision, (old?.[3] ?? 0) + 1, lease];
    store = { ...store, revision, entries: [...others, entry].sort(([a], [b]) => (a < b ? -1 : 1)) };
    return null;
  });
  return [store, { succeeded, results }];
}

function revoke(store: Store, lease: Json): Store {
  const entries = store.entries.filter((entry) => entry[4] !== lease);
  return {
    revision: store.revision + Number(entries.length < store.entries.length),
    entries,
    leases: store.leases.filter((id) => id !== JSON.stringify(lease)),
  };
}

/** The next state, and the response without its revision. The response is omitted if it cannot be predicted. */
function apply(store: Store, { f, value }: Input): [Store, Result?] | 'inconsistent' {
  if (f === 'grant') return [{ ...store, leases: [...store.leases, JSON.stringify(value)].sort() }, {}];
  if (f === 'revoke') return [revoke(store, value), {}];
  if (f !== 'range' && f !== 'transact') throw new TypeError(`etcd has no operation '${f}'`);
  if (!isObject(value) || (f === 'range' && typeof value['key'] !== 'string'))
    throw new TypeError(`the argument of ${f} must be a request object, not ${JSON.stringify(value)}`);
  if (f === 'transact') {
    const { revisions } = value as Transaction;
    return revisions?.includes(store.revision + 1) === false ? 'inconsistent' : transact(store, value);
  }
  const { revision = store.revision, ...range } = value as Get & { readonly revision?: number };
  if (revision > store.revision) return 'inconsistent';
  return revision === store.revision ? [store, get(store, range)] : [store];
}

function step(store: Store, input: Input, output: Output): Store | 'inconsistent' {
  const applied = apply(store, input);
  if (applied === 'inconsistent') return output === 'unknown' ? store : applied;
  const [next, result] = applied;
  if (output === 'unknown') return next;
  const { revision = null, ...response } = isObject(output.value) ? output.value : {};
  return revision === next.revision && (result === undefined || sameValue(response, result))
    ? next
    : 'inconsistent';
}

export const etcd: SequentialSpec<Store> = {
  name: 'etcd',
  meaning: "etcd's keys, revisions and leases",
  operations: [
    {
      f: 'range',
      invoked: '{key, end, limit, revision}; only key is required',
      answered: '{kvs: [[key, value, revision]…], count, revision}',
    },
    {
      f: 'transact',
      invoked:
        '{when: [{key, revision}…], success, failure}: lists of {get}, {put: {key, value, lease}} or {delete}',
      answered: '{succeeded, results, revision}',
    },
    { f: 'grant', invoked: 'the id of a lease', answered: '{"revision": N}' },
    { f: 'revoke', invoked: 'the id of a lease', answered: '{"revision": N}' },
  ],
  init: () => ({ revision: 1, entries: [], leases: [] }),
  startsEmpty: true,
  step,
  nameOf: ({ revision, entries, leases }) => JSON.stringify([revision, entries, leases]),
  describeState: ({ revision, entries }) =>
    `revision ${revision} {${entries.map(([key, value]) => `${key}: ${JSON.stringify(value)}`).join(', ')}}`,
  byKey: false,
  observers: ['range'],
  describe: describeOperation,
};
