/** Links between the micro-operations of a transaction. */
import { readMicro } from '../../history/columns/microScanner.ts';

/** Each array is indexed by micro-operation. */
export interface Links {
  /** Its transaction. */
  readonly owner: Int32Array;
  /** The previous micro-operation of the same transaction on the same key, or −1. */
  readonly earlier: Int32Array;
  /** The next write or append of the same transaction on the same key, or −1. */
  readonly nextWrite: Int32Array;
  /** Whether it is an external read: a read of a key that its transaction has not yet written. */
  readonly isExternal: Uint8Array;
}

/** O(micro-operations). */
export function linksOf(firstMicro: Int32Array, kind: Uint8Array, key: Int32Array, keyCount: number): Links {
  const owner = ownersOf(firstMicro, key.length);
  const earlier = earlierOf(owner, key, keyCount);
  return { owner, earlier, nextWrite: nextWrites(kind, earlier), isExternal: externalReads(kind, earlier) };
}

/** Maps each item to its owner, where owner t has the items `first[t] … first[t + 1] − 1`. */
export function ownersOf(first: Int32Array, items: number): Int32Array {
  const owner = new Int32Array(items);
  for (let own = 0, item = 0; own + 1 < first.length; own++)
    while (item < (first[own + 1] ?? 0)) owner[item++] = own;
  return owner;
}

function earlierOf(owner: Int32Array, key: Int32Array, keyCount: number): Int32Array {
  const earlier = new Int32Array(key.length).fill(-1);
  const last = new Int32Array(keyCount).fill(-1);
  for (let micro = 0; micro < key.length; micro++) {
    const before = last[key[micro] ?? 0] ?? -1;
    if (before >= 0 && owner[before] === owner[micro]) earlier[micro] = before;
    last[key[micro] ?? 0] = micro;
  }
  return earlier;
}

function nextWrites(kind: Uint8Array, earlier: Int32Array): Int32Array {
  const next = new Int32Array(kind.length).fill(-1);
  for (let micro = kind.length - 1; micro >= 0; micro--) {
    const before = earlier[micro] ?? -1;
    if (before >= 0) next[before] = kind[micro] === readMicro ? (next[micro] ?? -1) : micro;
  }
  return next;
}

function externalReads(kind: Uint8Array, earlier: Int32Array): Uint8Array {
  const isExternal = new Uint8Array(kind.length);
  for (let micro = 0; micro < kind.length; micro++) {
    const before = earlier[micro] ?? -1;
    if (kind[micro] === readMicro) isExternal[micro] = before < 0 ? 1 : (isExternal[before] ?? 0);
  }
  return isExternal;
}
