/** The totals that a counter can reach when each of some additions may or may not have happened (Maelstrom's `pn-counter`). */

/** Integers from the first to the second, inclusive. */
export type Range = readonly [least: number, most: number];

/** Subset sum is NP-complete. Small amounts merge into a few ranges; past this many, the work is abandoned. */
const rangesMax = 10_000;

/** `base` plus any subset of `amounts`, as ascending, non-adjacent ranges; undefined if there are too many. */
export function subsetSums(base: number, amounts: readonly number[]): readonly Range[] | undefined {
  let ranges: Range[] = [[base, base]];
  for (const amount of amounts.toSorted((a, b) => Math.abs(a) - Math.abs(b))) {
    const shifted = ranges.map(([least, most]): Range => [least + amount, most + amount]);
    const all = [...ranges, ...shifted].sort(([a], [b]) => a - b);
    ranges = [];
    for (const [least, most] of all) {
      const last = ranges.at(-1);
      if (last === undefined || least > last[1] + 1) ranges.push([least, most]);
      else ranges[ranges.length - 1] = [last[0], Math.max(last[1], most)];
    }
    if (ranges.length > rangesMax) return undefined;
  }
  return ranges;
}
