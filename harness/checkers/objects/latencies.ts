/** Latency quantiles for a verdict's stats. */
import { GrowableArray } from '../../history/columns/growing.ts';

const quantiles = [0.5, 0.95, 0.99, 1];

export class Latencies {
  private readonly ms = new GrowableArray(Float64Array);

  /** Adds the span between two times in nanoseconds. Timestamps are advisory, so a negative span counts as zero. */
  add(fromNs: number, toNs: number): void {
    this.ms.push(Math.max(0, toNs - fromNs) / 1e6);
  }

  /** `<name>P50`, `P95`, `P99` and `P100`, or nothing if there are no samples. O(n log n). */
  stats(name: string): Record<string, number> {
    const sorted = this.ms.filled().slice().sort();
    if (sorted.length === 0) return {};
    return Object.fromEntries(
      quantiles.map((quantile) => {
        const at = Math.min(sorted.length - 1, Math.floor(sorted.length * quantile));
        return [`${name}P${quantile * 100}`, sorted[at] ?? 0];
      }),
    );
  }
}
