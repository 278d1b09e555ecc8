/**
 * etcd's key-value API, as its robustness tests model it: one store with a revision that every change increments.
 * Earlier revisions can be read until they are compacted. Watches are not modelled.
 *
 * Source: the etcd API guarantees, and `DeterministicModel` and `validateSerializableRead` in etcd's tests/robustness.
 */
import { fieldsOf, isObject, type Json } from '../base/json.ts';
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
  /** Revisions below this one cannot be read. It starts at -1, because etcd accepts a compaction at 0. */
  readonly compacted: number;
  /** The store at the previous revision. A function, so that serializing a state does not serialize its past. */
  readonly previous?: () => Store;
  /** A 128-bit hash of all changes so far. It stands for the entries at every revision, which would make a name too long. */
  readonly past: string;
}

/** Links a changed store to the one that it replaces, if it has a new revision. */
function following(before: Store, store: Store): Store {
  if (store.revision === before.revision) return store;
  const written = store.entries.filter((entry) => entry[2] === store.revision);
  const past = hashOf(before.past + JSON.stringify([written, deletedKeys(before, store)]));
  const { revision, entries, leases, compacted } = store;
  return { revision, entries, leases, compacted, previous: () => before, past };
}

function deletedKeys(before: Store, { entries }: Store): string[] {
  const deleted: string[] = [];
  let at = 0;
  for (const { 0: key } of before.entries) {
    while (at < entries.length && entries[at]![0] < key) at++;
    if (entries[at]?.[0] !== key) deleted.push(key);
  }
  return deleted;
}

/** Four independent 32-bit lanes, each mixed as in MurmurHash3. */
function hashOf(text: string): string {
  const lanes = [0xcc9e2d51, 0x1b873593, 0x85ebca6b, 0xc2b2ae35].map((factor) => {
    let hash = factor;
    for (let at = 0; at < text.length; at++) {
      hash = Math.imul(hash ^ text.charCodeAt(at), factor);
      hash ^= hash >>> 15;
    }
    return (hash >>> 0).toString(36);
  });
  return lanes.join('.');
}

/** O(revisions since then). */
function storeAt(store: Store, revision: number): Store {
  let earlier = store;
  while (earlier.revision > revision && earlier.previous) earlier = earlier.previous();
  return earlier;
}

type Result = Readonly<Record<string, Json>>;

function get({ entries }: Store, { key, end, limit, keysOnly }: Get): { kvs: Json; count: number } {
  const isIn = ({ 0: name }: Entry): boolean =>
    end === undefined ? name === key : name >= key && (end === '\0' || name < end);
  const found = entries.filter(isIn);
  const kvs = found
    .slice(0, limit)
    .map((entry) => [entry[0], keysOnly ? null : entry[1], entry[2], entry[3]]);
  return { kvs, count: found.length };
}

function holds({ entries }: Store, { key, revision = 0, version }: EtcdCondition): boolean {
  const [, , modified = 0, writes = 0] = entries.find((entry) => entry[0] === key) ?? [];
  return version === undefined ? modified === revision : writes === version;
}

function transact(before: Store, { when = [], success = [], failure = [] }: Transaction): [Store, Result] {
  const succeeded = when.every((condition) => holds(before, condition));
  const revision = before.revision + 1;
  let store = before;
  const results = (succeeded ? success : failure).map((operation): Json => {
    if ('get' in operation) return get(store, operation.get);
    const key = 'put' in operation ? operation.put.key : operation.delete;
    const old = store.entries.find((entry) => entry[0] === key);
    const others = store.entries.filter((entry) => entry !== old);
    if ('delete' in operation) {
      if (old !== undefined) store = { ...store, revision, entries: others };
      return { deleted: Number(old !== undefined) };
    }
    const { value, lease = null } = operation.put;
    if (lease !== null && !store.leases.includes(JSON.stringify(lease))) return null;
    const entry: Entry = [key, value, revision, (old?.[3] ?? 0) + 1, lease];
    const previous = others.findLastIndex((other) => other[0] < key);
    others.splice(previous + 1, 0, entry);
    store = { ...store, revision, entries: others };
    return null;
  });
  return [following(before, store), { succeeded, results, revision: store.revision }];
}

function revoke(store: Store, lease: Json): Store {
  const entries = store.entries.filter((entry) => entry[4] !== lease);
  return following(store, {
    ...store,
    revision: store.revision + Number(entries.length < store.entries.length),
    entries,
    leases: store.leases.filter((id) => id !== JSON.stringify(lease)),
  });
}

const futureRevision: Result = { error: 'future revision' };

/** A compaction is answered with its own revision, because the one in etcd's header is not linearizable. */
function compact(store: Store, revision: Json): [Store, Result] {
  if (typeof revision !== 'number')
    throw new TypeError(`the argument of compact must be a revision, not ${JSON.stringify(revision)}`);
  if (revision <= store.compacted) return [store, { error: 'compacted', revision }];
  return revision > store.revision
    ? [store, futureRevision]
    : [{ ...store, compacted: revision }, { revision }];
}

function range(store: Store, request: Get & { readonly revision?: number }): Result {
  const { revision = 0 } = request;
  if (revision > store.revision) return futureRevision;
  if (revision > 0 && revision < store.compacted) return { error: 'compacted', revision };
  const { kvs, count } = get(revision > 0 ? storeAt(store, revision) : store, request);
  return { kvs, count, revision: store.revision };
}

/** The next state, and the response. */
function apply(store: Store, { f, value }: Input): [Store, Result] | 'inconsistent' {
  const answered = (next: Store): [Store, Result] => [next, { revision: next.revision }];
  if (f === 'grant') return answered({ ...store, leases: [...store.leases, JSON.stringify(value)].sort() });
  if (f === 'revoke') return answered(revoke(store, value));
  if (f === 'compact') return compact(store, value);
  if (f !== 'range' && f !== 'transact') throw new TypeError(`etcd has no operation '${f}'`);
  if (!isObject(value) || (f === 'range' && typeof value['key'] !== 'string'))
    throw new TypeError(`the argument of ${f} must be a request object, not ${JSON.stringify(value)}`);
  if (f === 'range') return [store, range(store, value as Get)];
  const { revisions } = value as Transaction;
  if (revisions?.includes(store.revision + 1) === false) return 'inconsistent';
  return transact(store, value);
}

const listOf = (value: Json | undefined): readonly Json[] =>
  Array.isArray(value) ? (value as readonly Json[]) : [];

/** The expected response without the versions that the actual one omits, as older reports do. */
function asDetailedAs(actual: Json | undefined, expected: Json): Json {
  if (!isObject(expected)) return expected;
  const { kvs, results } = fieldsOf(actual);
  return {
    ...expected,
    ...('kvs' in expected && {
      kvs: listOf(expected['kvs']).map((kv, at) =>
        listOf(listOf(kvs)[at]).length === 3 ? listOf(kv).slice(0, 3) : kv,
      ),
    }),
    ...('results' in expected && {
      results: listOf(expected['results']).map((result, at) => asDetailedAs(listOf(results)[at], result)),
    }),
  };
}

/**
 * Whether a response is from another point in time, which rules out most steps without applying them. The first revision is left to
 * `apply`, because a file's requests are validated there.
 */
function isFromOtherRevision(store: Store, { f }: Input, response: Json): boolean {
  const { revision, error } = fieldsOf(response);
  if (store.revision === 1 || error !== undefined || revision === store.revision) return false;
  return f === 'range' || (f === 'transact' && revision !== store.revision + 1);
}

function step(store: Store, input: Input, output: Output): Store | 'inconsistent' {
  if (output !== 'unknown' && isFromOtherRevision(store, input, output.value)) return 'inconsistent';
  const applied = apply(store, input);
  if (applied === 'inconsistent') return output === 'unknown' ? store : applied;
  const [next, result] = applied;
  if (output === 'unknown') return next;
  const { value } = output;
  return sameValue(value, result) || sameValue(value, asDetailedAs(value, result)) ? next : 'inconsistent';
}

export const etcd: SequentialSpec<Store> = {
  name: 'etcd',
  meaning: "etcd's keys, revisions and leases",
  operations: [
    {
      f: 'range',
      invoked: '{key, end, limit, revision}; only key is required',
      answered: '{kvs: [[key, value, revision, version]…], count, revision}; version is optional',
    },
    {
      f: 'transact',
      invoked:
        '{when: [{key, revision}…], success, failure}: lists of {get}, {put: {key, value, lease}} or {delete}',
      answered: '{succeeded, results, revision}',
    },
    { f: 'grant', invoked: 'the id of a lease', answered: '{"revision": N}' },
    { f: 'revoke', invoked: 'the id of a lease', answered: '{"revision": N}' },
    {
      f: 'compact',
      invoked: 'a revision N',
      answered: '{"revision": N}, {"error": "compacted", "revision": N} or {"error": "future revision"}',
    },
  ],
  init: () => ({ revision: 1, entries: [], leases: [], compacted: -1, past: '' }),
  startsEmpty: true,
  step,
  nameOf: ({ revision, leases, compacted, past }) => JSON.stringify([revision, leases, compacted, past]),
  describeState: ({ revision, entries, compacted }) =>
    `revision ${revision}${compacted < 0 ? '' : `, compacted at ${compacted}`} {${entries.map(([key, value]) => `${key}: ${JSON.stringify(value)}`).join(', ')}}`,
  byKey: false,
  observers: ['range'],
  describe: describeOperation,
};
