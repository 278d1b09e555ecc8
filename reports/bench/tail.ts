/** The slow end of latencies: the highest percentile for which there are enough samples. */
import type { Measured, Percentiles } from '../../harness/contract/bench.ts';
import { loadFor } from '../../harness/decision/findings.ts';

export const kinds = ['read', 'write'] as const;

export type Kind = (typeof kinds)[number];

/** Each is a point of `Percentiles.curve`, if the samples support it. */
const tails = [99, 95, 90, 85, 80, 75];

export function responseOf(
  measured: Measured | null | undefined,
  kind: Kind | 'all',
): Percentiles | undefined {
  return measured ? loadFor(kind, measured)?.[kind].response : undefined;
}

/** Null with too few samples. */
export function msAt(response: Percentiles | undefined, percentile: number): number | null {
  const named: Readonly<Record<string, number | null>> = response?.at ?? {};
  return named[`p${percentile}`] ?? response?.curve.find(([at]) => at === percentile)?.[1] ?? null;
}

/** One percentile for all of them, so that they can be compared. Those that support no tail at all have no say. */
export function tailOf(all: readonly (Measured | null | undefined)[]): number {
  const responses = all.flatMap((measured) => kinds.map((kind) => responseOf(measured, kind)));
  const highest = responses.flatMap((response) => tails.find((tail) => msAt(response, tail) !== null) ?? []);
  return Math.min(99, ...highest);
}
