/** Means and shares, which exist only if enough samples stand behind them. */
import type { LatencyHistogram } from './latencyHistogram.ts';

export const samplesMin = 10;

export function shareOf(part: number, samples: number): number | null {
  return samples < samplesMin ? null : part / samples;
}

export function meanOf({ count, meanMs }: LatencyHistogram): number | null {
  return count < samplesMin ? null : meanMs;
}
