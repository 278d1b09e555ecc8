/**
 * A brute-force oracle for the visibility levels on lists. In some commit order, every read must return the key's
 * state after some commit, and include all appends that are visible to the reader. Practical for about six
 * transactions.
 */
import type { Json } from '../../../../harness/base/json.ts';
import { isSame, sessionPrecedence, type Txn } from './bruteForce.ts';

export interface Visibility {
  /** Whether visibility includes session order and is transitive. */
  readonly isCausal: boolean;
  /** Whether a read sees only the transaction that appended the list's last element. */
  readonly isLastOnly: boolean;
}

const elements = (list: Json): readonly Json[] => (list ?? []) as readonly Json[];

const placed = (key: string, element: Json): string => JSON.stringify([key, element]);

export function hasListOrder(txns: readonly Txn[], { isCausal, isLastOnly }: Visibility): boolean {
  const read = new Set(
    txns.flatMap(({ isOk, micros }) =>
      isOk
        ? micros.flatMap(([f, key, list]) => (f === 'r' ? elements(list).map((one) => placed(key, one)) : []))
        : [],
    ),
  );
  const happened = txns.filter(
    ({ isOk, micros }) =>
      isOk || micros.some(([f, key, element]) => f !== 'r' && read.has(placed(key, element))),
  );
  if (!happened.every(agreesWithItself)) return false;
  const writerOf = (key: string, element: Json): Txn | undefined =>
    happened.find((txn) => appendsOf(txn, key).includes(element));
  const sees = new Map(happened.map((txn) => [txn, new Set<Txn>()]));
  for (const txn of happened) {
    for (const [key, list] of readsOf(txn)) {
      const others = list.map((element) => writerOf(key, element)).filter((other) => other !== txn);
      if (others.includes(undefined)) return false;
      for (const other of isLastOnly ? others.slice(-1) : others) if (other) sees.get(txn)?.add(other);
    }
    for (const other of happened)
      if (isCausal && other.isOk && sessionPrecedence(other, txn)) sees.get(txn)?.add(other);
  }
  for (const between of isCausal ? happened : [])
    for (const all of sees.values())
      if (all.has(between)) for (const other of sees.get(between) ?? []) all.add(other);
  for (const [txn, all] of sees)
    for (const [key, list] of readsOf(txn))
      for (const other of all)
        if (other !== txn && !appendsOf(other, key).every((element) => list.includes(element))) return false;
  const extend = (done: readonly Txn[]): boolean => {
    const left = happened.filter((txn) => !done.includes(txn));
    if (left.length === 0)
      return happened.every((txn) => readsOf(txn).every(([key, list]) => isState(done, key, list, txn)));
    return left.some((txn) => left.every((other) => !sees.get(txn)?.has(other)) && extend([...done, txn]));
  };
  return extend([]);
}

/** A transaction's last read of each key, which includes everything that it saw. */
function readsOf({ isOk, micros }: Txn): (readonly [key: string, list: readonly Json[]])[] {
  const reads = new Map(
    micros.flatMap(([f, key, list]) => (isOk && f === 'r' ? [[key, elements(list)]] : [])),
  );
  return [...reads];
}

const appendsOf = ({ micros }: Txn, key: string): readonly Json[] =>
  micros.flatMap(([f, on, element]) => (f !== 'r' && on === key ? [element] : []));

/** Whether a list is the key's state between two commits, possibly followed by some of the reader's own appends. */
function isState(order: readonly Txn[], key: string, list: readonly Json[], reader: Txn): boolean {
  let state: readonly Json[] = [];
  if (list.length === 0) return true;
  for (const txn of order) {
    const own = appendsOf(txn, key);
    for (let count = txn === reader ? 1 : own.length; count <= own.length; count++)
      if (isSame(list, [...state, ...own.slice(0, count)])) return true;
    state = [...state, ...own];
  }
  return false;
}

/** Whether a transaction's reads include its earlier reads and appends, and none of its later appends. */
function agreesWithItself({ isOk, micros }: Txn): boolean {
  const known = new Map<string, readonly Json[]>();
  const own = new Map<string, readonly Json[]>();
  if (!isOk) return true;
  return micros.every(([f, key, value], at) => {
    const before = known.get(key);
    const appended = own.get(key) ?? [];
    if (f !== 'r') {
      own.set(key, [...appended, value]);
      if (before) known.set(key, [...before, value]);
      return true;
    }
    const list = elements(value);
    known.set(key, list);
    const later = micros.slice(at).flatMap(([g, on, element]) => (g !== 'r' && on === key ? [element] : []));
    if (later.some((element) => list.includes(element))) return false;
    return before ? isSame(list, before) : isSame(appended, list.slice(list.length - appended.length));
  });
}
