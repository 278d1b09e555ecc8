/** What is typical of several runs: one that was disturbed hardly moves it. */

/** O(n log n); throws when there is no value. */
export function median(values: readonly number[]): number {
  const sorted = Float64Array.from(values).sort();
  const [below, above] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  if (below === undefined || above === undefined)
    throw new RangeError('cannot take the median of an empty list');
  return (below + above) / 2;
}
