/** The inactivity timeout of a socket. The scheduler cannot cancel, so activity only moves a deadline. */
import type { Machine } from '../../machine.ts';

export class IdleTimer {
  readonly #machine: Machine;
  readonly #expire: () => void;
  #durationUs = 0;
  #deadlineUs = Infinity;
  /** The time of the earliest scheduled check. */
  #checkUs = Infinity;

  constructor(machine: Machine, expire: () => void) {
    this.#machine = machine;
    this.#expire = expire;
  }

  /** Zero turns it off. */
  set(ms: number): void {
    this.#durationUs = Math.ceil(Math.min(ms, 2 ** 31 - 1)) * 1000;
    this.#deadlineUs = Infinity;
    this.refresh();
  }

  refresh(): void {
    if (this.#durationUs === 0) return;
    this.#deadlineUs = this.#machine.monotonicUs() + this.#durationUs;
    this.#plan();
  }

  #plan(): void {
    const atUs = this.#deadlineUs;
    if (atUs >= this.#checkUs) return;
    this.#checkUs = atUs;
    this.#machine.schedule(atUs - this.#machine.monotonicUs(), () => {
      if (this.#checkUs !== atUs) return;
      this.#checkUs = Infinity;
      if (this.#deadlineUs > this.#machine.monotonicUs()) return this.#plan();
      this.#deadlineUs = Infinity;
      this.#expire();
    });
  }
}
