/**
 * Start times of the operations in an open loop: a Poisson process, independent of when earlier operations complete.
 */
import type { Prng } from '../../../nodes/kernel/prng.ts';
import { drawUs } from '../../latency/draw.ts';

export class Arrivals {
  /** The start time of the next operation, a whole number of microseconds. */
  nextNs: number;
  private readonly between: Parameters<typeof drawUs>[0];
  private readonly prng: Prng;

  constructor(perSecond: number, startNs: number, prng: Prng) {
    this.between = { kind: 'exponential', minMs: 0, meanMs: 1000 / perSecond };
    this.prng = prng;
    this.nextNs = Math.ceil(startNs / 1000) * 1000;
    this.advance();
  }

  advance(): void {
    this.nextNs += drawUs(this.between, this.prng) * 1000;
  }
}
