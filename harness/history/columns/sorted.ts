/** Binary search. */

/** The first index below `length` for which a monotone predicate holds; `length` when there is none. O(log n). */
export function firstWhere(length: number, holds: (at: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** The first index in `[from, to)` whose element is at least `bound`, or `to` if there is none. O(log n). */
export function firstNotBelow(
  ascending: ArrayLike<number>,
  bound: number,
  from = 0,
  to = ascending.length,
): number {
  let low = from;
  let high = to;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((ascending[middle] ?? 0) < bound) low = middle + 1;
    else high = middle;
  }
  return low;
}
