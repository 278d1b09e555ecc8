/**
 * Isotonic regression: the non-decreasing sequence closest to the points by weighted least squares. For quantities
 * that cannot decrease, such as the share of fresh reads over time. Uses the pool adjacent violators algorithm. O(n).
 */
export function isotonic(points: readonly { readonly value: number; readonly weight: number }[]): number[] {
  const pools: { value: number; weight: number; length: number }[] = [];
  for (const { value, weight } of points) {
    let pool = { value, weight, length: 1 };
    for (let last = pools.at(-1); last && last.value >= pool.value; last = pools.at(-1)) {
      pools.pop();
      const totalWeight = last.weight + pool.weight;
      const sum = last.value * last.weight + pool.value * pool.weight;
      pool = {
        value: totalWeight === 0 ? pool.value : sum / totalWeight,
        weight: totalWeight,
        length: last.length + pool.length,
      };
    }
    pools.push(pool);
  }
  return pools.flatMap(({ value, length }) => Array.from({ length }, () => value));
}
