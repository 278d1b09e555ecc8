/**
 * Session guarantees for lists (Terry et al. 1994), checked per key. A read must contain:
 *
 *     read your writes      the elements that its session appended earlier
 *     monotonic reads       the elements that its session read earlier
 *     monotonic writes      before each element, those that the element's writer had appended earlier
 *     writes follow reads   before each element, those that the element's writer had read earlier
 *
 * Each session's appends and observed elements are recorded per key, in order, so its past at any operation is a
 * prefix of those records.
 */
import type { Phrase } from '../../contract/messages/index.ts';
import type { Budget } from '../checker.ts';
import type { SessionLevel } from '../sessions/sessionGuarantee.ts';
import { budgetUsedUp } from '../conclude.ts';
import { act, action, element, type Finding } from './finding.ts';
import type { Lists } from './lists.ts';
import { ordersOf } from './orders.ts';

/** A violation of a session guarantee, undefined if there is none, or a reason if the budget ran out. */
export function refuteSession(
  level: SessionLevel,
  lists: Lists,
  budget: Budget,
): Finding | undefined | Phrase {
  const past = pastOf(lists);
  return level === 'read-your-writes' || level === 'monotonic-reads'
    ? refuteOwn(level, lists, past, budget)
    : refuteOrder(level, lists, past, budget);
}

/** Per node: the prefixes of its session's appends and observed elements, on its key, that precede it. */
interface Past {
  readonly appended: readonly (readonly number[])[];
  readonly appendedCount: Int32Array;
  readonly seen: readonly (readonly number[])[];
  readonly seenCount: Int32Array;
}

/** O(elements read). */
function pastOf({ length, key, keyCount, session, elements }: Lists): Past {
  const own = new Map<number, { appended: number[]; seen: number[]; known: Set<number> }>();
  const appended: number[][] = [];
  const seen: number[][] = [];
  const appendedCount = new Int32Array(length);
  const seenCount = new Int32Array(length);
  for (let node = 0; node < length; node++) {
    const slot = (session[node] ?? 0) * keyCount + (key[node] ?? 0);
    const past = own.get(slot) ?? { appended: [], seen: [], known: new Set<number>() };
    own.set(slot, past);
    appended.push(past.appended);
    seen.push(past.seen);
    appendedCount[node] = past.appended.length;
    seenCount[node] = past.seen.length;
    const shown = elements[node];
    if (!shown) past.appended.push(node);
    for (const one of shown ?? []) {
      if (one < 0 || past.known.has(one)) continue;
      past.known.add(one);
      past.seen.push(one);
    }
  }
  return { appended, appendedCount, seen, seenCount };
}

/** Finds a read that misses an element that its own session appended or read earlier. */
function refuteOwn(
  level: 'read-your-writes' | 'monotonic-reads',
  lists: Lists,
  past: Past,
  budget: Budget,
): Finding | undefined | Phrase {
  const isAboutWrites = level === 'read-your-writes';
  const [required, count] = isAboutWrites ? [past.appended, past.appendedCount] : [past.seen, past.seenCount];
  for (const [node, shown] of lists.elements.entries()) {
    if (!shown) continue;
    const expected = required[node] ?? [];
    const expectedCount = count[node] ?? 0;
    if (!budget.spend(shown.length + expectedCount)) return budgetUsedUp;
    const missing = firstMissing(expected, expectedCount, shown);
    if (missing === undefined) continue;
    const before = isAboutWrites ? missing : earlierRead(lists, missing, node);
    const without = `${action(lists, node)}, which is missing ${element(lists, missing)}`;
    return { kind: level, nodes: [before, node], sentence: `${act(lists, before)}, and then ${without}` };
  }
  return undefined;
}

function firstMissing(expected: readonly number[], count: number, shown: Int32Array): number | undefined {
  if (count === 0) return undefined;
  const present = new Set(shown);
  for (let at = 0; at < count; at++) {
    const one = expected[at];
    if (one !== undefined && !present.has(one)) return one;
  }
  return undefined;
}

/** The first read in the session of `read` that contained `append`. */
function earlierRead({ session, elements }: Lists, append: number, read: number): number {
  const sessionId = session[read];
  const earlier = elements.findIndex((shown, node) => session[node] === sessionId && shown?.includes(append));
  return Math.max(0, earlier);
}

/** Finds a read in which an element is not preceded by everything that its writer had appended or read earlier. */
function refuteOrder(
  level: 'monotonic-writes' | 'writes-follow-reads',
  lists: Lists,
  past: Past,
  budget: Budget,
): Finding | undefined | Phrase {
  const isAboutWrites = level === 'monotonic-writes';
  const [required, count] = isAboutWrites ? [past.appended, past.appendedCount] : [past.seen, past.seenCount];
  /** The position of each element in the current read, or -1. */
  const position = new Int32Array(lists.length).fill(-1);
  for (const [read, shown] of readsToCheck(lists)) {
    for (let at = shown.length - 1; at >= 0; at--) if ((shown[at] ?? -1) >= 0) position[shown[at] ?? 0] = at;
    for (const later of shown) {
      if (later < 0) continue;
      const expectedCount = count[later] ?? 0;
      if (!budget.spend(1 + expectedCount)) return budgetUsedUp;
      const expected = required[later] ?? [];
      for (let at = 0; at < expectedCount; at++) {
        const earlier = expected[at] ?? 0;
        const earlierAt = position[earlier] ?? -1;
        if (earlierAt < 0 || earlierAt > (position[later] ?? 0))
          return orderViolation(level, lists, { read, earlier, later, isShown: earlierAt >= 0 });
      }
    }
    for (const one of shown) if (one >= 0) position[one] = -1;
  }
  return undefined;
}

/** The reads that need checking. If all reads are prefixes of the longest, the longest of each key is enough. */
function readsToCheck(lists: Lists): (readonly [number, Int32Array])[] {
  const { longest, reader, strange, incompatible } = ordersOf(lists);
  if (strange === undefined && incompatible === undefined)
    return longest.flatMap((shown, key) =>
      (reader[key] ?? -1) < 0 ? [] : [[reader[key] ?? 0, shown] as const],
    );
  return [...lists.elements.entries()].flatMap(([node, shown]) => (shown ? [[node, shown] as const] : []));
}

interface OrderViolation {
  readonly read: number;
  readonly earlier: number;
  readonly later: number;
  readonly isShown: boolean;
}

function orderViolation(
  level: 'monotonic-writes' | 'writes-follow-reads',
  lists: Lists,
  { read, earlier, later, isShown }: OrderViolation,
): Finding {
  const how = isShown ? 'comes later' : 'is missing';
  const shows = `but ${act(lists, read)}, in which ${element(lists, earlier)} ${how}`;
  if (level === 'monotonic-writes')
    return {
      kind: level,
      nodes: [earlier, later, read],
      sentence: `${act(lists, earlier)}, then ${action(lists, later)}, ${shows}`,
    };
  const saw = earlierRead(lists, earlier, later);
  return {
    kind: level,
    nodes: [earlier, saw, later, read],
    sentence: `${act(lists, saw)}, then ${action(lists, later)}, ${shows}`,
  };
}
