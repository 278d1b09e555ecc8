/** A node's clocks: monotonic time, and a wall clock that a fault can skew while the node runs. */
import type { Now } from '../kernel/protocol.ts';

export class Clock {
  private skewMs: number;

  constructor(offsetMs: number) {
    this.skewMs = offsetMs;
  }

  /** The current skew of the wall clock. */
  get offsetMs(): number {
    return this.skewMs;
  }

  set(offsetMs: number): void {
    this.skewMs = offsetMs;
  }

  read(): Now {
    return { monotonicMs: performance.now(), wallMs: Date.now() + this.skewMs };
  }
}
