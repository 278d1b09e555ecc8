/**
 * A lower bound on the k of k-atomicity that also holds if values repeat. A search can take exponential time to refute
 * the same values of k, because it tries every use of the open operations first.
 */
import { never } from '../../history/columns/operations.ts';
import { firstWhere } from '../../history/columns/sorted.ts';
import { mismatchAccess, noValue, type Accesses } from '../accesses.ts';
import { appendTo, groupBy, membersOfGroup } from '../graph/groups.ts';

/**
 * The most writes, up to `countMax`, that separate some read from every write of its value in every order. The history
 * is not k-atomic for any k up to that number. O(n (log n + concurrency + countMax)).
 */
export function mostOverwrites(accesses: Accesses, initial: number, countMax: number): number {
  const groups = groupBy(accesses.key, accesses.keyCount);
  let most = 0;
  for (let key = 0; key < accesses.keyCount && most < countMax; key++)
    most = Math.max(most, mostOfKey(accesses, membersOfGroup(groups, key), initial, countMax));
  return most;
}

function mostOfKey(accesses: Accesses, at: Int32Array, initial: number, countMax: number): number {
  const { kind, seen, left, start, end } = accesses;
  /** Per value, the starts of its writes, each with the latest end so far. */
  const sources = new Map<number, { readonly start: number; readonly lastEnd: number }[]>();
  sources.set(initial, [{ start: -1, lastEnd: -1 }]);
  const completed: number[] = [];
  for (const write of at) {
    const value = left[write] ?? noValue;
    if (value === noValue) continue;
    const lastEnd = Math.max(end[write] ?? never, sources.get(value)?.at(-1)?.lastEnd ?? -1);
    appendTo(sources, value, { start: start[write] ?? 0, lastEnd });
    if (end[write] !== never) completed.push(write);
  }
  let most = 0;
  for (const read of at) {
    if (seen[read] === noValue || kind[read] === mismatchAccess || end[read] === never) continue;
    const own = sources.get(seen[read] ?? noValue) ?? [];
    const source = own[firstWhere(own.length, (one) => (own[one]?.start ?? 0) > (end[read] ?? 0)) - 1];
    if (source === undefined) return countMax;
    let count = 0;
    let next = firstWhere(completed.length, (one) => (start[completed[one] ?? 0] ?? 0) > source.lastEnd);
    for (; next < completed.length && (start[completed[next] ?? 0] ?? 0) < (start[read] ?? 0); next++)
      if ((end[completed[next] ?? 0] ?? 0) < (start[read] ?? 0) && ++count === countMax) return countMax;
    most = Math.max(most, count);
  }
  return most;
}
