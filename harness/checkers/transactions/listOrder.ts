/**
 * The element order of each list, taken from its longest read. Lists only grow, so every other read must be a prefix
 * of that one and is identified by its length (traceability, Elle §4.2).
 */
import { firstNotBelow } from '../../history/columns/sorted.ts';
import { endOfValue, readMicro } from '../../history/columns/microScanner.ts';
import type { Transactions } from './transactions.ts';
import type { Writers } from './writers.ts';

/** Marks a read that is not a prefix of the order. */
export const notPrefix = -1;

export interface ListOrder {
  /** The elements of a key are `firstPlace[key] … firstPlace[key + 1] − 1`, in order. */
  readonly firstPlace: Int32Array;
  /** Per position: the micro-operation that appended the element, or −1 if there is none. */
  readonly writer: Int32Array;
  /** Per position: the element. */
  readonly element: Int32Array;
  /** Per key: the read that the order was taken from, or −1 if no read returned an element. */
  readonly longest: Int32Array;
  /** Per micro-operation: how many elements a read returned, or `notPrefix` if it is not a prefix. 0 for appends. */
  readonly seen: Int32Array;
}

/** O(bytes of all reads). Only the longest read is parsed; the others are compared with it byte by byte. */
export function listOrderOf(txns: Transactions, writers: Writers): ListOrder {
  const longest = longestReads(txns);
  const { firstPlace, element, endOf } = parseLongest(txns, longest);
  const writer = new Int32Array(element.length);
  for (let key = 0; key < txns.keyCount; key++)
    for (let place = firstPlace[key] ?? 0; place < (firstPlace[key + 1] ?? 0); place++)
      writer[place] = writers.find(key, element[place] ?? 0);
  return { firstPlace, writer, element, longest, seen: prefixLengths(txns, longest, firstPlace, endOf) };
}

/**
 * Per key: the first longest read. Length is measured in bytes, which is equivalent when one read is a prefix of
 * another.
 */
function longestReads({ kind, key, listStart, listEnd, keyCount }: Transactions): Int32Array {
  const longest = new Int32Array(keyCount).fill(-1);
  const bytesOf = new Uint32Array(keyCount);
  for (let micro = 0; micro < kind.length; micro++) {
    const length = (listEnd[micro] ?? 0) - (listStart[micro] ?? 0);
    const keyId = key[micro] ?? 0;
    if (kind[micro] !== readMicro || length <= (bytesOf[keyId] ?? 0)) continue;
    longest[keyId] = micro;
    bytesOf[keyId] = length;
  }
  return longest;
}

/** Parses the longest reads. `endOf` is the byte offset of each element's end, from the start of its list. */
function parseLongest(txns: Transactions, longest: Int32Array) {
  const { bytes, keyCount, listStart, listEnd, tokens } = txns;
  const firstPlace = new Int32Array(keyCount + 1);
  for (let key = 0; key < keyCount; key++)
    firstPlace[key + 1] = (firstPlace[key] ?? 0) + elementCount(txns, longest[key] ?? -1);
  const element = new Int32Array(firstPlace[keyCount] ?? 0);
  const endOf = new Uint32Array(element.length);
  for (let key = 0, place = 0; key < keyCount; key++) {
    const micro = longest[key] ?? -1;
    if (micro < 0) continue;
    const start = listStart[micro] ?? 0;
    const end = listEnd[micro] ?? 0;
    for (let at = start; at < end; place++) {
      const to = endOfValue(bytes, at);
      element[place] = tokens.of(bytes, at, to);
      endOf[place] = to - start;
      at = to + 1;
    }
  }
  return { firstPlace, element, endOf };
}

function elementCount({ bytes, listStart, listEnd }: Transactions, micro: number): number {
  if (micro < 0) return 0;
  const end = listEnd[micro] ?? 0;
  let count = 0;
  for (let at = listStart[micro] ?? 0; at < end; at = endOfValue(bytes, at) + 1) count++;
  return count;
}

function prefixLengths(
  txns: Transactions,
  longest: Int32Array,
  firstPlace: Int32Array,
  endOf: Uint32Array,
): Int32Array {
  const { kind, key, bytes, listStart, listEnd } = txns;
  const seen = new Int32Array(kind.length);
  for (let micro = 0; micro < kind.length; micro++) {
    const start = listStart[micro] ?? 0;
    const length = (listEnd[micro] ?? 0) - start;
    if (kind[micro] !== readMicro || length === 0) continue;
    const keyId = key[micro] ?? 0;
    const order = listStart[longest[keyId] ?? 0] ?? 0;
    const first = firstPlace[keyId] ?? 0;
    const place = placeEndingAt(endOf, first, firstPlace[keyId + 1] ?? 0, length);
    seen[micro] = place === notPrefix || !isSame(bytes, start, order, length) ? notPrefix : place - first + 1;
  }
  return seen;
}

/** The position in `[from, to)` whose element ends at byte `length`, or `notPrefix`. O(log(to − from)). */
function placeEndingAt(endOf: Uint32Array, from: number, to: number, length: number): number {
  const place = firstNotBelow(endOf, length, from, to);
  return place < to && endOf[place] === length ? place : notPrefix;
}

function isSame(bytes: Uint8Array, a: number, b: number, length: number): boolean {
  if (a === b) return true;
  for (let at = 0; at < length; at++) if (bytes[a + at] !== bytes[b + at]) return false;
  return true;
}
