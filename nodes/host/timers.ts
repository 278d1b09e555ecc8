/**
 * Named timers (host law 3): setting a timer replaces it, and none outlives the incarnation. Protocols reset timers
 * far more often than they fire (the election timer on every heartbeat). So postponing a timer keeps its pending
 * timeout, and re-arms it when that fires. A reset then costs two map look-ups and no system timer.
 */
interface Timer {
  dueMs: number;
  armedMs: number;
  handle: NodeJS.Timeout;
}

export class Timers<Name extends string> {
  private readonly timers = new Map<Name, Timer>();
  private readonly clockMs: () => number;
  private readonly onTimeout: (name: Name) => void;

  /** `clockMs` is the monotonic clock in which due times are given. */
  constructor(clockMs: () => number, onTimeout: (name: Name) => void) {
    this.clockMs = clockMs;
    this.onTimeout = onTimeout;
  }

  /** Sets a timer to fire at `dueMs`, never earlier. */
  set(name: Name, dueMs: number): void {
    const timer = this.timers.get(name);
    if (timer !== undefined && timer.armedMs <= dueMs) {
      timer.dueMs = dueMs;
      return;
    }
    clearTimeout(timer?.handle);
    this.arm(name, dueMs);
  }

  cancel(name: Name): void {
    clearTimeout(this.timers.get(name)?.handle);
    this.timers.delete(name);
  }

  /** Cancels all timers at the end of the incarnation. */
  stop(): void {
    for (const { handle } of this.timers.values()) clearTimeout(handle);
    this.timers.clear();
  }

  private arm(name: Name, dueMs: number): void {
    const delayMs = Math.max(0, Math.ceil(dueMs - this.clockMs()));
    const handle = setTimeout(() => this.fire(name), delayMs);
    this.timers.set(name, { dueMs, armedMs: dueMs, handle });
  }

  private fire(name: Name): void {
    const timer = this.timers.get(name);
    if (timer === undefined) return;
    // The timer was postponed, or the system timer fired up to a millisecond early.
    if (this.clockMs() < timer.dueMs) {
      this.arm(name, timer.dueMs);
      return;
    }
    this.timers.delete(name);
    this.onTimeout(name);
  }
}
