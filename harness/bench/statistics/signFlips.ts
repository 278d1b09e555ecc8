/**
 * Fisher's exact permutation test for paired differences. Under the null hypothesis both signs of a difference are
 * equally likely, so all 2^n sign flips are tried, and p is the share whose sum is at least as far from zero as the
 * observed sum. That holds for a flip exactly if the flipped or the unflipped differences sum to zero or to the
 * opposite sign, so the means of all subsets determine p. Hartigan ("Using Subsample Values as Typical Values", JASA
 * 1969) derives the confidence interval from the same means, so it excludes zero exactly if p ≤ 0.05.
 */

/** With fewer pairs, p cannot reach 0.05. */
export const pairsMin = 6;
/** With more pairs, there are too many flips to enumerate. */
const pairsMax = 20;

export interface SignFlips {
  readonly p: number;
  /** The confidence interval: every true difference that the test would not reject at 5 %. */
  readonly low: number;
  readonly high: number;
}

/** Exact for integers, whose sums are not rounded. O(2^n n). */
export function signFlips(differences: readonly number[]): SignFlips {
  const count = differences.length;
  if (count < pairsMin || count > pairsMax)
    throw new RangeError(`the significance test needs ${pairsMin} to ${pairsMax} differences, not ${count}`);
  const means = subsetMeans(differences).sort();
  const sum = differences.reduce((total, difference) => total + difference, 0);
  const opposite = means.filter((mean) => mean * sum <= 0).length;
  const flips = 2 ** count;
  const outside = Math.floor(0.025 * flips);
  return {
    p: sum === 0 ? 1 : (2 * (opposite + 1)) / flips,
    low: means[outside - 1] ?? -Infinity,
    high: means[means.length - outside] ?? Infinity,
  };
}

/** The means of all non-empty subsets. */
function subsetMeans(values: readonly number[]): Float64Array {
  const sums = new Float64Array(2 ** values.length);
  const sizes = new Uint8Array(sums.length);
  for (const [at, value] of values.entries()) {
    const bit = 2 ** at;
    for (let subset = 0; subset < bit; subset++) {
      sums[bit + subset] = (sums[subset] ?? 0) + value;
      sizes[bit + subset] = (sizes[subset] ?? 0) + 1;
    }
  }
  return sums.map((sum, subset) => sum / (sizes[subset] ?? 1)).subarray(1);
}
