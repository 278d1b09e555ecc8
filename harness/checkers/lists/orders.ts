/**
 * The element orders that reads show for each key. If there is a single growing list, every read is a prefix of the
 * longest.
 */
import { none, type Lists } from './lists.ts';

export interface Orders {
  /** The longest list that was read, by key. */
  readonly longest: readonly Int32Array[];
  /** The node that read it, or `none` where nothing was read. */
  readonly reader: Int32Array;
  /** A read that contains a garbage or duplicate element. */
  readonly strange: number | undefined;
  /** Two reads of a key of which neither is a prefix of the other. */
  readonly incompatible: readonly [number, number] | undefined;
  /** The longest read of each key, and every read that is not a prefix of it. */
  readonly distinct: readonly Int32Array[];
}

/** O(elements read). */
export function ordersOf(lists: Lists): Orders {
  const longest: Int32Array[] = Array.from({ length: lists.keyCount }, () => new Int32Array(0));
  const reader = new Int32Array(lists.keyCount).fill(none);
  for (const [node, elements] of lists.elements.entries()) {
    const key = lists.key[node] ?? 0;
    if (!elements || (reader[key] !== none && elements.length <= (longest[key]?.length ?? 0))) continue;
    longest[key] = elements;
    reader[key] = node;
  }
  const distinct = [...longest];
  let strange: number | undefined;
  let incompatible: readonly [number, number] | undefined;
  for (const [node, elements] of lists.elements.entries()) {
    if (!elements) continue;
    const key = lists.key[node] ?? 0;
    if (isCorrupt(elements)) strange ??= node;
    else if (!isPrefix(elements, longest[key])) {
      incompatible ??= [reader[key] ?? none, node];
      distinct.push(elements);
    }
  }
  return { longest, reader, strange, incompatible, distinct };
}

function isCorrupt(elements: Int32Array): boolean {
  return elements.includes(none) || new Set(elements).size < elements.length;
}

function isPrefix(elements: Int32Array, whole: Int32Array | undefined): boolean {
  return elements.every((element, at) => element === whole?.[at]);
}
