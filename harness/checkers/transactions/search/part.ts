/**
 * A subset of the transactions, keeping only the reads whose writers are in the subset. A valid order of the history
 * is valid for every such part, so refuting a part refutes the history. Two to six transactions are usually enough.
 */
import type { Budget } from '../../checker.ts';
import { initialSource } from '../inference.ts';
import { FootprintsBuilder, type Footprints } from './footprints.ts';
import type { PromisedOrder } from './points.ts';
import { searchOrder } from './search.ts';

export interface Member {
  /** The transaction's number in the full history. */
  readonly txn: number;
  readonly reads: readonly { readonly key: number; readonly from: number }[];
  readonly writes: readonly number[];
}

export type Part = readonly Member[];

export function partOf(whole: Footprints, txns: readonly number[]): Part {
  const { firstRead, readKey, readFrom, firstWrite, writeKey } = whole;
  const members = [...txns]
    .sort((a, b) => a - b)
    .map((txn): Member => {
      const reads: { key: number; from: number }[] = [];
      for (let read = firstRead[txn] ?? 0; read < (firstRead[txn + 1] ?? 0); read++)
        reads.push({ key: readKey[read] ?? 0, from: readFrom[read] ?? initialSource });
      return { txn, reads, writes: [...writeKey.subarray(firstWrite[txn], firstWrite[txn + 1])] };
    });
  return withoutDanglingReads(members);
}

/** Standalone footprints for the part, with its transactions renumbered from 0. */
export function footprintsOfPart(part: Part, whole: Footprints): Footprints {
  const builder = new FootprintsBuilder(part.length);
  const numberOf = new Map(part.map(({ txn }, at) => [txn, at]));
  const keys = new Map<number, number>();
  const keyOf = (key: number): number => {
    const known = keys.get(key) ?? keys.size;
    keys.set(key, known);
    return known;
  };
  for (const [at, { reads, writes }] of part.entries()) {
    for (const { key, from } of reads) builder.read(keyOf(key), numberOf.get(from) ?? initialSource);
    for (const key of writes) builder.write(keyOf(key));
    builder.end(at);
  }
  for (const [earlier, later] of knownPairs(part, whole))
    builder.follow(numberOf.get(earlier) ?? 0, numberOf.get(later) ?? 0);
  const rows = Int32Array.from(part, ({ txn }) => whole.row[txn] ?? 0);
  return builder.footprints(rows, whole.operations, keys.size);
}

/** The known write order between the part's transactions. O(known pairs in the full history). */
export function knownPairs(part: Part, { earlier, later }: Footprints): (readonly [number, number])[] {
  const members = new Set(part.map(({ txn }) => txn));
  const pairs: (readonly [number, number])[] = [];
  for (let at = 0; at < earlier.length; at++) {
    const pair = [earlier[at] ?? 0, later[at] ?? 0] as const;
    if (pair.every((txn) => members.has(txn))) pairs.push(pair);
  }
  return pairs;
}

/** Whether the search proves that the part has no order that satisfies `promise`. */
export function isRefuted(part: Part, whole: Footprints, promise: PromisedOrder, budget: Budget): boolean {
  const outcome = searchOrder(footprintsOfPart(part, whole), promise, budget);
  return outcome !== 'unknown' && 'refutedBy' in outcome;
}

/** Greedily removes transactions, and then single reads and writes, as long as the rest is still refuted. */
export function smallestPart(part: Part, whole: Footprints, promise: PromisedOrder, budget: Budget): Part {
  let smallest = part;
  const tryWithout = (change: (member: Member) => readonly Member[]): boolean => {
    const rest = withoutDanglingReads(smallest.flatMap(change));
    if (!isRefuted(rest, whole, promise, budget)) return false;
    smallest = rest;
    return true;
  };
  for (const { txn } of [...part].reverse()) tryWithout((member) => (member.txn === txn ? [] : [member]));
  for (const { txn, reads, writes } of smallest) {
    for (const read of reads)
      tryWithout((member) => [
        member.txn === txn
          ? { ...member, reads: member.reads.filter((other) => !isSame(other, read)) }
          : member,
      ]);
    for (const key of writes)
      tryWithout((member) => [
        member.txn === txn ? { ...member, writes: member.writes.filter((other) => other !== key) } : member,
      ]);
  }
  return smallest;
}

const isSame = (a: Member['reads'][number], b: Member['reads'][number]): boolean =>
  a.key === b.key && a.from === b.from;

/** Drops reads whose writes are not in the part. */
function withoutDanglingReads(members: readonly Member[]): Part {
  const written = new Map(members.map(({ txn, writes }) => [txn, new Set(writes)]));
  return members.map((member) => {
    const reads = member.reads.filter(
      ({ key, from }) => from === initialSource || written.get(from)?.has(key),
    );
    return reads.length === member.reads.length ? member : { ...member, reads };
  });
}
