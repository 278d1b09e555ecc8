/** The median, which summarizes several runs and is robust to a disturbed one. */

/** O(n log n). Throws if `values` is empty. */
export function median(values: readonly number[]): number {
  const sorted = Float64Array.from(values).sort();
  const [below, above] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  if (below === undefined || above === undefined)
    throw new RangeError('cannot take the median of an empty list');
  return (below + above) / 2;
}
