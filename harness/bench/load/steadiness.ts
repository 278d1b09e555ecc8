/** Detects the end of the warm-up: throughput and latency no longer trend up or down. */

/** The number of recent time windows to compare. */
const windows = 6;
/** The largest allowed change in throughput and latency across these windows, relative to their means. */
const changeMax = 0.1;

export class Steadiness {
  private latencies: number[] = [];
  private readonly counts: number[] = [];
  private readonly medians: number[] = [];

  add(latencyNs: number): void {
    this.latencies.push(latencyNs);
  }

  /** Closes the current window. Returns whether the recent windows are steady. */
  endWindow(): boolean {
    const { latencies, counts, medians } = this;
    this.latencies = [];
    counts.push(latencies.length);
    medians.push(latencies.sort((a, b) => a - b)[latencies.length >> 1] ?? 0);
    return counts.length >= windows && [counts, medians].every((values) => isFlat(values.slice(-windows)));
  }
}

/** Uses the slope of the least-squares line. */
function isFlat(values: readonly number[]): boolean {
  const middle = (values.length - 1) / 2;
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  const covariance = values.reduce((sum, value, at) => sum + (at - middle) * value, 0);
  const variance = values.reduce((sum, _, at) => sum + (at - middle) ** 2, 0);
  const change = (covariance / variance) * (values.length - 1);
  return mean > 0 && Math.abs(change) <= changeMax * mean;
}
