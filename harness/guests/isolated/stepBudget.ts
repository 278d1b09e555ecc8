/** Limits what one step may send over a pair of pipes. The worker keeps some of it, such as timers, until the run ends. */
import { Garbled, type PipePair } from '../pipePair.ts';

const stepLimits = { bytes: 128 * 2 ** 20, effects: 1_000_000 };

export class StepBudget {
  private readonly pipes: PipePair;
  private readonly bytesMax: number;
  private effects = 0;

  constructor(pipes: PipePair) {
    this.pipes = pipes;
    this.bytesMax = pipes.bytesReceived + stepLimits.bytes;
  }

  /** Counts a reply with this many effects. Throws Garbled. */
  spend(effects: number): void {
    this.effects += effects + 1;
    if (this.effects > stepLimits.effects || this.pipes.bytesReceived > this.bytesMax)
      throw new Garbled('an endless step');
  }
}
