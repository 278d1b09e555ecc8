/**
 * Shows the progress of long work on stderr: one repainted line on a terminal, otherwise one line per step. The
 * remaining time comes from the steps' estimates, scaled by the actual pace of the completed steps.
 */

const repaintMs = 250;

export class WorkProgress {
  private readonly isTerminal = process.stderr.isTTY;
  private readonly startedMs = performance.now();
  private readonly timer: NodeJS.Timeout | null;
  /** In estimated seconds. */
  private total: number;
  private done = 0;
  private label = '';

  constructor(estimatedSeconds: number) {
    this.total = estimatedSeconds;
    this.timer = this.isTerminal ? setInterval(() => this.paint(), repaintMs) : null;
  }

  /** Starts a step with this label. */
  start(label: string): void {
    this.label = label;
    if (this.isTerminal) this.paint();
    else process.stderr.write(`${this.line()}\n`);
  }

  /** Completes a step that had this estimated duration. */
  end(estimatedSeconds: number): void {
    this.done += estimatedSeconds;
  }

  /** Prints text that stays above the progress line. */
  note(text: string): void {
    process.stderr.write(`${this.isTerminal ? '\r\x1b[K' : ''}${text}\n`);
  }

  stop(): void {
    if (this.timer !== null) clearInterval(this.timer);
    if (this.isTerminal) process.stderr.write('\r\x1b[K');
  }

  private paint(): void {
    process.stderr.write(`\r\x1b[K${this.line()}`);
  }

  private line(): string {
    return `${this.label} · about ${formatSeconds(secondsLeft(this.seconds, this.done, this.total))} left`;
  }

  private get seconds(): number {
    return (performance.now() - this.startedMs) / 1000;
  }
}

/** The first steps are a poor guide to the pace, so the initial estimate is weighted as one minute of observation. */
export function secondsLeft(spent: number, done: number, total: number): number {
  const priorSeconds = 60;
  const pace = (spent + priorSeconds) / (done + priorSeconds);
  return Math.max(0, (total - done) * pace);
}

/** `40 s`, `7 min`, `2.5 h`. */
export function formatSeconds(seconds: number): string {
  if (seconds < 90) return `${Math.max(1, Math.round(seconds / 5) * 5)} s`;
  if (seconds < 90 * 60) return `${Math.round(seconds / 60)} min`;
  return `${(seconds / 3600).toFixed(1)} h`;
}
