/**
 * Runs the simulator's scheduler in real time. Node's timers count whole milliseconds and fire late, so in
 * exact mode the last two milliseconds are slept in 0.1 ms steps, with the event loop running in between.
 * That costs a few percent of a core, where spinning would cost all of it.
 */
import { Scheduler } from '../../sim/scheduler.ts';

/** How late a timer typically fires. */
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

  /** Without `isExact`, events are up to two milliseconds late and waiting is almost free. */
  constructor(isExact: boolean) {
    this.isExact = isExact;
  }

  /** Runs due events, then `plan` with the scheduler's clock up to date. */
  now(plan: () => void = () => undefined): void {
    if (this.isStopped) return;
    this.scheduler.runUntil(nowUs());
    plan();
    this.awaitNext();
  }

  /** Schedules `run` at a `performance.now()` time. */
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
    // A pending nap schedules the next wait itself.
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

  /** The time until the next event. */
  private waitMs(): number | null {
    const nextUs = this.scheduler.nextUs();
    return nextUs === null ? null : (nextUs - nowUs()) / 1000;
  }
}
