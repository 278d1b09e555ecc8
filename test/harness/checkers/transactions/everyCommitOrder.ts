/**
 * A brute-force oracle for the visibility levels: the axioms of Biswas & Enea (OOPSLA 2019), checked literally for
 * every commit order. Practical for about six transactions.
 */
import type { Json } from '../../../../harness/base/json.ts';
import { sessionPrecedence, type Txn } from './bruteForce.ts';

/** A read of `key` by `reader`. `writer` is undefined for the initial value. */
interface Read {
  readonly reader: Txn;
  readonly key: string;
  readonly writer: Txn | undefined;
}

/**
 * Whether some commit order puts each transaction after those that it sees, and makes each read return the latest
 * visible write.
 */
export function hasCommitOrder(txns: readonly Txn[], isCausal: boolean): boolean {
  const seen = new Set(
    txns.flatMap(({ isOk, micros }) =>
      isOk ? micros.flatMap(([f, key, value]) => (f === 'r' ? [JSON.stringify([key, value])] : [])) : [],
    ),
  );
  const happened = txns.filter(
    ({ isOk, micros }) =>
      isOk || micros.some(([f, key, value]) => f === 'w' && seen.has(JSON.stringify([key, value]))),
  );
  const reads = readsOf(happened);
  if (!reads) return false;
  const follows = (a: Txn, b: Txn): boolean =>
    reads.some(({ reader, writer }) => reader === b && writer === a) ||
    (isCausal && a.isOk && sessionPrecedence(a, b));
  const sees = new Map(happened.map((txn) => [txn, new Set(happened.filter((a) => follows(a, txn)))]));
  for (const between of isCausal ? happened : [])
    for (const all of sees.values())
      if (all.has(between)) for (const a of sees.get(between) ?? []) all.add(a);
  const before = happened.flatMap((b) => [...(sees.get(b) ?? [])].map((a) => [a, b] as const));
  for (const { reader, key, writer } of reads)
    for (const other of happened) {
      const isNewer = other !== writer && other !== reader && leftBy(other, key) !== undefined;
      if (!isNewer || sees.get(reader)?.has(other) !== true) continue;
      if (!writer) return false;
      before.push([other, writer]);
    }
  const extend = (left: readonly Txn[]): boolean =>
    left.length === 0 ||
    left.some(
      (txn) =>
        !before.some(([a, b]) => b === txn && left.includes(a)) && extend(left.filter((a) => a !== txn)),
    );
  return extend(happened);
}

/** A transaction's last write to a key. */
function leftBy({ micros }: Txn, key: string): Json | undefined {
  return micros.findLast(([f, on]) => f === 'w' && on === key)?.[2];
}

/**
 * All external reads. Undefined if a transaction is internally inconsistent, or read a value that was never
 * installed.
 */
function readsOf(txns: readonly Txn[]): readonly Read[] | undefined {
  const reads: Read[] = [];
  for (const reader of txns) {
    if (!reader.isOk) continue;
    const known = new Map<string, Json>();
    for (const [f, key, value] of reader.micros) {
      if (f === 'r' && known.has(key) && known.get(key) !== value) return undefined;
      if (f === 'r' && !known.has(key)) {
        const writer = txns.find((txn) => txn !== reader && value !== null && leftBy(txn, key) === value);
        if (!writer && value !== null) return undefined;
        reads.push({ reader, key, writer });
      }
      known.set(key, value);
    }
  }
  return reads;
}
