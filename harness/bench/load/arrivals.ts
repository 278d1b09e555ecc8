/**
 * Start times of the operations in an open loop: a Poisson process, independent of when earlier operations complete.
 */
import type { Prng } from '../../base/prng.ts';
import { sampleUs } from '../../latency/sample.ts';

export class Arrivals {
  /** The start time of the next operation, a whole number of microseconds. */
  nextNs: number;
  private readonly interarrival: Parameters<typeof sampleUs>[0];
  private readonly prng: Prng;

  constructor(perSecond: number, startNs: number, prng: Prng) {
    this.interarrival = { kind: 'exponential', minMs: 0, meanMs: 1000 / perSecond };
    this.prng = prng;
    this.nextNs = Math.ceil(startNs / 1000) * 1000;
    this.advance();
  }

  advance(): void {
    this.nextNs += sampleUs(this.interarrival, this.prng) * 1000;
  }
}
