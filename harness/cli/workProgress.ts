/**
 * How far long work is: one line that is repainted on a terminal, else a line for each step. On stderr. What is left is
 * reckoned from estimates of the steps, corrected by how long those took that are done.
 */

const repaintMs = 250;

export class WorkProgress {
  private readonly isTerminal = process.stderr.isTTY;
  private readonly startedMs = performance.now();
  private readonly timer: NodeJS.Timeout | null;
  /** In estimated seconds. */
  private total: number;
  private done = 0;
  private doing = '';

  constructor(estimatedSeconds: number) {
    this.total = estimatedSeconds;
    this.timer = this.isTerminal ? setInterval(() => this.paint(), repaintMs) : null;
  }

  /** What is being measured now. */
  begin(doing: string): void {
    this.doing = doing;
    if (this.isTerminal) this.paint();
    else process.stderr.write(`${this.line()}\n`);
  }

  /** A step that was estimated to take so long has ended. */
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
    return `${this.doing} · about ${lasting(secondsLeft(this.seconds, this.done, this.total))} left`;
  }

  private get seconds(): number {
    return (performance.now() - this.startedMs) / 1000;
  }
}

/** The first steps say little about the pace, so the estimate counts as much as a minute of experience. */
export function secondsLeft(spent: number, done: number, total: number): number {
  const trust = 60;
  const pace = (spent + trust) / (done + trust);
  return Math.max(0, (total - done) * pace);
}

/** `40 s`, `7 min`, `2.5 h`. */
export function lasting(seconds: number): string {
  if (seconds < 90) return `${Math.max(1, Math.round(seconds / 5) * 5)} s`;
  if (seconds < 90 * 60) return `${Math.round(seconds / 60)} min`;
  return `${(seconds / 3600).toFixed(1)} h`;
}
