/**
 * Computes only the percentiles for which there are enough samples. A percentile that rests on a few samples is
 * mostly noise.
 */
import type { Percentiles } from '../../contract/bench.ts';
import type { LatencyHistogram } from './latencyHistogram.ts';
import { meanOf } from './samples.ts';

/** The minimum number of samples above a percentile. */
const aboveMin = 20;

type PercentileName = keyof Percentiles['at'];

/** Samples per thousand above each percentile. */
const above: Readonly<Record<PercentileName, number>> = { p50: 500, p90: 100, p95: 50, p99: 10, 'p99.9': 1 };

export function percentilesOf(histogram: LatencyHistogram): Percentiles {
  return {
    meanMs: meanOf(histogram),
    at: percentilesAt(histogram, ['p50', 'p90', 'p95', 'p99', 'p99.9']),
    curve: curveOf(histogram),
    histogram: histogram.encode(),
  };
}

/** Milliseconds by percentile name; null if there are too few samples. */
export function percentilesAt<Name extends PercentileName>(
  histogram: LatencyHistogram,
  names: readonly Name[],
): Record<Name, number | null> {
  const at = (name: Name): number | null => supportedPercentile(histogram, above[name], 1000);
  return Object.fromEntries(names.map((name) => [name, at(name)])) as Record<Name, number | null>;
}

/** An arbitrary percentile, with up to three decimals. */
export function percentileAt(histogram: LatencyHistogram, percent: number): number | null {
  return supportedPercentile(histogram, Math.round((100 - percent) * 1000), 100_000);
}

/** Percentages of the remaining tail, evenly spaced on a logarithmic axis: 0 %, 10 % … 88 %, then 90 % … 98.8 % */
const steps = [100, 90, 80, 70, 60, 50, 40, 30, 25, 20, 15, 12];

/** For an axis on which 90 %, 99 % and 99.9 % are equally far apart. */
function curveOf(histogram: LatencyHistogram): Percentiles['curve'] {
  const curve: [number, number][] = [];
  for (let whole = 100; ; whole *= 10) {
    for (const step of steps) {
      if (!hasEnoughSamples(histogram, step, whole)) return curve;
      const at = percentile(step, whole);
      curve.push([at, histogram.msAt(at)]);
    }
  }
}

// Uses integers, because 200 · (1 − 0.9) is less than 20 in floating point.

function hasEnoughSamples({ count }: LatencyHistogram, tail: number, total: number): boolean {
  return count * tail >= aboveMin * total;
}

function supportedPercentile(histogram: LatencyHistogram, tail: number, total: number): number | null {
  return hasEnoughSamples(histogram, tail, total) ? histogram.msAt(percentile(tail, total)) : null;
}

function percentile(tail: number, total: number): number {
  return ((total - tail) * 100) / total;
}
