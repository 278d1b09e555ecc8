/**
 * Runs the simulator's scheduler in real time. Node's timers count whole milliseconds and fire late, so in
 * exact mode the last two milliseconds are slept in 0.1 ms steps, with the event loop running in between.
 * That costs a few percent of a core, where spinning would cost all of it.
 */
import { Scheduler } from '../../../simulator/scheduler.ts';

/** How late a timer typically fires. */
const lateMs = 1.2;
const shortSleepMs = 0.1;
const timerMsMax = 60_000;

const nowUs = (): number => Math.floor(performance.now() * 1000);

export class RealTime {
  readonly scheduler = new Scheduler();
  private readonly isExact: boolean;
  private readonly waitCell = new Int32Array(new SharedArrayBuffer(4));
  private timer: NodeJS.Timeout | undefined;
  private shortSleep: NodeJS.Immediate | undefined;
  private isStopped = false;

  /** Without `isExact`, events are up to two milliseconds late and waiting is almost free. */
  constructor(isExact: boolean) {
    this.isExact = isExact;
  }

  /** Runs due events, then `action` with the scheduler's clock up to date. */
  now(action: () => void = () => undefined): void {
    if (this.isStopped) return;
    this.scheduler.runUntil(nowUs());
    action();
    this.scheduleNext();
  }

  /** Schedules `run` at a `performance.now()` time. */
  at(dueMs: number, run: () => void): void {
    this.scheduler.at(Math.ceil(dueMs * 1000), run);
    this.scheduleNext();
  }

  stop(): void {
    this.isStopped = true;
    clearTimeout(this.timer);
    clearImmediate(this.shortSleep);
  }

  private scheduleNext(): void {
    const waitMs = this.waitMs();
    clearTimeout(this.timer);
    // A pending nap schedules the next wait itself.
    if (waitMs === null || this.shortSleep !== undefined || this.isStopped) return;
    const isNear = this.isExact && waitMs < lateMs + 1;
    if (isNear) this.shortSleep = setImmediate(() => this.sleepBriefly());
    else {
      const timerMs = this.isExact ? Math.floor(waitMs - lateMs) : Math.max(0, Math.ceil(waitMs));
      this.timer = setTimeout(() => this.now(), Math.min(timerMs, timerMsMax));
    }
  }

  private sleepBriefly(): void {
    this.shortSleep = undefined;
    const waitMs = this.waitMs() ?? 0;
    if (waitMs > 0) Atomics.wait(this.waitCell, 0, 0, Math.min(waitMs, shortSleepMs));
    this.now();
  }

  /** The time until the next event. */
  private waitMs(): number | null {
    const nextUs = this.scheduler.nextUs();
    return nextUs === null ? null : (nextUs - nowUs()) / 1000;
  }
}
