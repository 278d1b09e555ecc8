/**
 * The named timers of one incarnation (host law 3). Resetting a timer to a later time, as every heartbeat does to an
 * election timer, adds no scheduler event: the existing event checks the deadline when it runs, and reschedules
 * itself.
 */
import type { Scheduler } from './scheduler.ts';

interface Timer {
  readonly name: string;
  /** When it fires; null if it is not set. */
  dueUs: number | null;
  /** The time of its scheduler event; null if there is none. */
  scheduledUs: number | null;
}

export class SimTimers {
  private readonly timers = new Map<string, Timer>();
  private readonly scheduler: Scheduler;
  private readonly onDue: (name: string) => void;
  private isDead = false;

  /** `onDue` is called when a timer expires. The caller must then confirm with `take` that it is still due. */
  constructor(scheduler: Scheduler, onDue: (name: string) => void) {
    this.scheduler = scheduler;
    this.onDue = onDue;
  }

  /** Sets or replaces the named timer. A null delay cancels it. */
  set(name: string, delayMs: number | null): void {
    let timer = this.timers.get(name);
    if (timer === undefined) this.timers.set(name, (timer = { name, dueUs: null, scheduledUs: null }));
    timer.dueUs = delayMs === null ? null : this.scheduler.nowUs + Math.max(0, Math.round(delayMs * 1000));
    this.schedule(timer);
  }

  /** Returns whether the timer is due, and if so clears it. */
  take(name: string): boolean {
    const timer = this.timers.get(name);
    if (timer?.dueUs === null || timer === undefined || timer.dueUs > this.scheduler.nowUs) return false;
    timer.dueUs = null;
    return true;
  }

  /** When the timer fires; null if it is not set. */
  dueUs(name: string): number | null {
    return this.timers.get(name)?.dueUs ?? null;
  }

  /** Delays every active timer, so that time can pass without any of them firing. */
  postpone(byMs: number): void {
    for (const timer of this.timers.values()) if (timer.dueUs !== null) timer.dueUs += byMs * 1000;
  }

  /** Ends the incarnation: no timer fires after this. */
  kill(): void {
    this.isDead = true;
  }

  private schedule(timer: Timer): void {
    const { dueUs, scheduledUs } = timer;
    if (dueUs === null || (scheduledUs !== null && scheduledUs <= dueUs)) return;
    timer.scheduledUs = dueUs;
    this.scheduler.at(dueUs, this.check, timer);
  }

  private readonly check = (timer: Timer): void => {
    const { nowUs } = this.scheduler;
    if (this.isDead || timer.scheduledUs !== nowUs) return;
    timer.scheduledUs = null;
    if (timer.dueUs === null) return;
    if (timer.dueUs > nowUs) this.schedule(timer);
    else this.onDue(timer.name);
  };
}
