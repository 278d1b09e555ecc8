/**
 * The scheduler of the simulator in real time. Timers of Node count whole milliseconds and fire late. To be exact, the last
 * two milliseconds are slept through in naps of a tenth, between which the event loop goes on: that costs some percent of a
 * core, where turning without a rest would cost all of it.
 */
import { Scheduler } from '../../sim/scheduler.ts';

/** How much later than asked for a timer fires when nothing else is wrong. */
const lateMs = 1.2;
const napMs = 0.1;
const timerMsMax = 60_000;

const nowUs = (): number => Math.floor(performance.now() * 1000);

export class RealTime {
  readonly scheduler = new Scheduler();
  private readonly isExact: boolean;
  private readonly bed = new Int32Array(new SharedArrayBuffer(4));
  private timer: NodeJS.Timeout | undefined;
  private nap: NodeJS.Immediate | undefined;
  private isStopped = false;

  /** Unless it is exact, all comes up to two milliseconds late, and the wait costs next to nothing. */
  constructor(isExact: boolean) {
    this.isExact = isExact;
  }

  /** Does what is due, and then `plan`, for which the scheduler has the right time. */
  now(plan: () => void = () => undefined): void {
    if (this.isStopped) return;
    this.scheduler.runUntil(nowUs());
    plan();
    this.awaitNext();
  }

  /** Does this at a time of `performance.now()`. */
  at(dueMs: number, run: () => void): void {
    this.scheduler.at(Math.ceil(dueMs * 1000), run);
    this.awaitNext();
  }

  stop(): void {
    this.isStopped = true;
    clearTimeout(this.timer);
    clearImmediate(this.nap);
  }

  private awaitNext(): void {
    const waitMs = this.waitMs();
    clearTimeout(this.timer);
    // After a nap it looks again by itself.
    if (waitMs === null || this.nap !== undefined || this.isStopped) return;
    const isNear = this.isExact && waitMs < lateMs + 1;
    if (isNear) this.nap = setImmediate(() => this.takeNap());
    else {
      const timerMs = this.isExact ? Math.floor(waitMs - lateMs) : Math.ceil(waitMs);
      this.timer = setTimeout(() => this.now(), Math.min(timerMs, timerMsMax));
    }
  }

  private takeNap(): void {
    this.nap = undefined;
    const waitMs = this.waitMs() ?? 0;
    if (waitMs > 0) Atomics.wait(this.bed, 0, 0, Math.min(waitMs, napMs));
    this.now();
  }

  /** Until the next thing to do. */
  private waitMs(): number | null {
    const nextUs = this.scheduler.nextUs();
    return nextUs === null ? null : (nextUs - nowUs()) / 1000;
  }
}
