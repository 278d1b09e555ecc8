/**
 * Wilcoxon's rank-sum test, two-sided and exact, including ties. Under the null hypothesis, all splits of the ranks
 * into groups of these sizes are equally likely. The test counts the splits whose rank sum is at least as far from
 * the mean as that of `b`.
 */

/** Returns the p-value. O(n⁴) time for n values in total. The counts are integers, and exact for n up to 50. */
export function rankSum(a: readonly number[], b: readonly number[]): number {
  const all = [...a, ...b].sort((one, other) => one - other);
  // Twice the rank, since tied values get the mean of their ranks.
  const rankOf = (value: number): number => all.indexOf(value) + all.lastIndexOf(value) + 2;
  const ranks = all.map(rankOf);
  const sumMax = ranks.reduce((sum, rank) => sum + rank, 0);
  /** The number of subsets, by size and then by sum. */
  const ways = Array.from({ length: b.length + 1 }, () => new Float64Array(sumMax + 1));
  ways[0]?.fill(1, 0, 1);
  for (const rank of ranks) {
    for (let size = b.length; size > 0; size--) {
      const [smaller, own] = [ways[size - 1], ways[size]];
      if (smaller === undefined || own === undefined) continue;
      for (let sum = sumMax; sum >= rank; sum--) own[sum] = (own[sum] ?? 0) + (smaller[sum - rank] ?? 0);
    }
  }
  const middle = b.length * (all.length + 1);
  const distance = Math.abs(b.reduce((sum, value) => sum + rankOf(value), 0) - middle);
  const splits = ways[b.length] ?? new Float64Array();
  const outside = splits.reduce(
    (count, found, sum) => (Math.abs(sum - middle) >= distance ? count + found : count),
    0,
  );
  return outside / splits.reduce((count, found) => count + found, 0);
}
