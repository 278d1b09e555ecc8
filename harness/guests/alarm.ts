/** Wakes a guest in another process for its next timer. Most timers are cancelled, so it is woken only if one is still due. */
import type { Machine } from './machine.ts';

export class Alarm {
  private readonly machine: Machine;
  private readonly wake: () => void;
  /** When the next timer is due, and the earliest time for which a step has been scheduled. */
  private wakeUs = Infinity;
  private scheduledUs = Infinity;

  constructor(machine: Machine, wake: () => void) {
    this.machine = machine;
    this.wake = wake;
  }

  /** Replaces the earlier time. Infinity means never. */
  set(wakeUs: number): void {
    this.wakeUs = wakeUs;
    if (wakeUs >= this.scheduledUs) return;
    this.scheduledUs = wakeUs;
    this.machine.schedule(Math.max(0, wakeUs - this.machine.monotonicUs()), () => {
      if (this.scheduledUs !== wakeUs) return;
      this.scheduledUs = Infinity;
      if (this.wakeUs <= this.machine.monotonicUs()) this.wake();
      else this.set(this.wakeUs);
    });
  }
}
