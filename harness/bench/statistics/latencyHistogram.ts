/** Latencies as counts of whole microseconds, exact below 2 ms and within 0.1 % above (HdrHistogram). */
import {
  build,
  decodeFromCompressedBase64,
  encodeIntoCompressedBase64,
  type Histogram,
} from 'hdr-histogram-js';

const usPerMs = 1000;
/** One hour. Longer latencies are clamped. */
const highestUs = 3600 * 1000 * usPerMs;

export class LatencyHistogram {
  private readonly counts: Histogram;

  constructor(counts?: Histogram) {
    // A fixed size makes the encoding independent of the order in which latencies were recorded or merged.
    this.counts = counts ?? build({ highestTrackableValue: highestUs, autoResize: false });
  }

  /** The inverse of `encode`. Throws on invalid input. */
  static decode(text: string): LatencyHistogram {
    return new LatencyHistogram(decodeFromCompressedBase64(text));
  }

  /** HdrHistogram's own format, which its tools read: V2, compressed, base64. */
  encode(): string {
    return encodeIntoCompressedBase64(this.counts);
  }

  record(ms: number): void {
    if (!(ms >= 0)) throw new RangeError(`a latency must be 0 ms or more, not ${ms}`);
    this.counts.recordValue(Math.min(Math.round(ms * usPerMs), highestUs));
  }

  /** Adds another histogram's counts. Percentiles cannot be averaged, so runs are combined this way. */
  add(other: LatencyHistogram): void {
    this.counts.add(other.counts);
  }

  get count(): number {
    return this.counts.totalCount;
  }

  /** Null if empty. */
  get meanMs(): number | null {
    return this.count === 0 ? null : this.counts.mean / usPerMs;
  }

  /** The latency at a percentile; 0 if empty. */
  msAt(percentile: number): number {
    return this.counts.getValueAtPercentile(percentile) / usPerMs;
  }
}
