/** A node's clocks: monotonic time, and a wall clock that a fault can skew while the node runs. */
import type { Now } from '../kernel/protocol.ts';

export class Clock {
  private wrongByMs: number;

  constructor(offsetMs: number) {
    this.wrongByMs = offsetMs;
  }

  /** The current skew of the wall clock. */
  get offsetMs(): number {
    return this.wrongByMs;
  }

  set(offsetMs: number): void {
    this.wrongByMs = offsetMs;
  }

  read(): Now {
    return { monotonicMs: performance.now(), wallMs: Date.now() + this.wrongByMs };
  }
}
