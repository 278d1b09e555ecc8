/**
 * The result of a Monte Carlo simulation of a write followed by a read: the freshness of reads, and the latency of
 * both.
 */
import { firstNotBelow } from '../../history/columns/sorted.ts';

/** One write and a subsequent read. Times are in microseconds. */
export interface WriteThenRead {
  /** A read sees the write if it starts at least this long after the acknowledgement. Can be negative. */
  readonly visibleUs: number;
  readonly readUs: number;
  readonly writeUs: number;
}

const usPerMs = 1000;

export class Prediction {
  private readonly visibleUs: Float64Array;
  private readonly readUs: Float64Array;
  private readonly writeUs: Float64Array;

  constructor(trials: number, runTrial: () => WriteThenRead) {
    this.visibleUs = new Float64Array(trials);
    this.readUs = new Float64Array(trials);
    this.writeUs = new Float64Array(trials);
    for (let at = 0; at < trials; at++) {
      const { visibleUs, readUs, writeUs } = runTrial();
      this.visibleUs[at] = visibleUs;
      this.readUs[at] = readUs;
      this.writeUs[at] = writeUs;
    }
    for (const us of [this.visibleUs, this.readUs, this.writeUs]) us.sort();
  }

  /** t-visibility: the share of reads that see the write if they start `afterMs` after its acknowledgement. */
  freshAt(afterMs: number): number {
    return firstNotBelow(this.visibleUs, Math.floor(afterMs * usPerMs) + 1) / this.visibleUs.length;
  }

  /** The delay after the acknowledgement at which this share of reads sees the write. */
  freshAfterMs(share: number): number {
    return Math.max(0, quantileMs(this.visibleUs, share));
  }

  readMs(percentile: number): number {
    return quantileMs(this.readUs, percentile / 100);
  }

  writeMs(percentile: number): number {
    return quantileMs(this.writeUs, percentile / 100);
  }
}

/** The nearest-rank quantile. */
function quantileMs(ascendingUs: Float64Array, share: number): number {
  const rank = Math.max(1, Math.ceil(share * ascendingUs.length));
  return (ascendingUs[rank - 1] ?? NaN) / usPerMs;
}
