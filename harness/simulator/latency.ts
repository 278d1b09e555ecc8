/**
 * Latency distributions for simulated time. They are integer tables because `Math.log` differs between JavaScript
 * engines, and a seed must produce the same run everywhere.
 */
import type { Prng } from '../base/prng.ts';

/** `minUs` plus an exponential delay with mean `meanUs`, which is occasionally twenty times as long. */
export interface Latency {
  readonly minUs: number;
  readonly meanUs: number;
  /** Probability of the long tail. */
  readonly tailRatio: number;
}

/** Quantiles (i + ½)/64 of the exponential distribution of mean 1, times 256. */
const exponential = [
  2, 6, 10, 14, 19, 23, 27, 32, 36, 41, 46, 51, 56, 61, 66, 71, 76, 82, 87, 93, 99, 105, 111, 117, 124, 130,
  137, 144, 151, 158, 166, 173, 181, 190, 198, 207, 216, 226, 236, 246, 256, 268, 279, 291, 304, 318, 332,
  347, 363, 380, 398, 418, 439, 463, 488, 517, 549, 585, 628, 680, 744, 830, 961, 1242,
] as const;

const tailFactor = 20;

/** Whether its delays stay far below the usual timeouts of elections. */
export function isSteady({ meanUs, tailRatio }: Latency): boolean {
  return meanUs <= 5_000 && tailRatio === 0;
}

/** Samples a latency of at least one microsecond: network and disk operations always take time. */
export function sampleUs(latency: Latency, prng: Prng): number {
  const quantile = exponential[prng.int(0, exponential.length)] ?? 0;
  const isLong = latency.tailRatio > 0 && prng.chance(latency.tailRatio);
  const mean = isLong ? latency.meanUs * tailFactor : latency.meanUs;
  return Math.max(1, latency.minUs + ((mean * quantile) >>> 8));
}
