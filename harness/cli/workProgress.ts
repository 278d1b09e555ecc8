/**
 * Shows the progress of long work on stderr: one repainted line on a terminal, otherwise one line per step. The
 * remaining time comes from the steps' estimates, scaled by the actual pace of the completed steps.
 */
import type { ByLanguage, Language } from '../contract/language.ts';
import { canRepaint, clearStatus, printNote, showStatus } from './terminal.ts';
import { clipped } from './wrap.ts';

const repaintMs = 250;
const silenceMaxSeconds = 90;
const quietColumns = 80;

/** Ends that are closer than this factor are shown as one time. */
const rangeFactorMin = 1.25;

const timeLeft: ByLanguage<(time: string) => string> = {
  en: (time) => `about ${time} left`,
  es: (time) => `tiempo restante: ${time}`,
};

export interface SecondsRange {
  readonly low: number;
  readonly high: number;
}

/** The time left after `spent` seconds, if it is known. `done` and `total` are in estimated seconds. */
export type Forecast = (spent: number, done: number, total: number) => SecondsRange | undefined;

const fromEstimates: Forecast = (spent, done, total) => {
  const seconds = secondsLeft(spent, done, total);
  return { low: seconds, high: seconds };
};

export class WorkProgress {
  private readonly isTerminal = canRepaint();
  private readonly language: Language;
  private readonly forecast: Forecast;
  private readonly startedMs = performance.now();
  private readonly timer: NodeJS.Timeout | null;
  /** In estimated seconds. */
  private total: number;
  private done = 0;
  private label = '';
  private printed = { third: -1, seconds: 0 };

  constructor(estimatedSeconds: number, language: Language = 'en', forecast: Forecast = fromEstimates) {
    this.forecast = forecast;
    this.language = language;
    this.total = estimatedSeconds;
    this.timer = this.isTerminal ? setInterval(() => this.paint(), repaintMs) : null;
  }

  /** Starts a step with this label. */
  start(label: string): void {
    this.label = label;
    this.printed.seconds = this.seconds;
    if (this.isTerminal) this.paint();
    else printNote(label + this.ending());
  }

  /** Like `start`, but a file or pipe gets a line only for each third of the work, or after a long silence. */
  startQuietly(label: string): void {
    const third = Math.min(2, Math.floor((3 * this.done) / this.total));
    const isDue = third > this.printed.third || this.seconds > this.printed.seconds + silenceMaxSeconds;
    if (!this.isTerminal && !isDue) return;
    this.printed = { third, seconds: this.seconds };
    this.start(this.isTerminal ? label : clipped(label, quietColumns - this.ending().length));
  }

  /** A file or pipe gets the current step again after a long silence. */
  remind(): void {
    if (this.seconds > this.printed.seconds + silenceMaxSeconds) this.start(this.label);
  }

  /** Completes a step that had this estimated duration. */
  end(estimatedSeconds: number): void {
    this.done += estimatedSeconds;
  }

  stop(): void {
    if (this.timer !== null) clearInterval(this.timer);
    clearStatus();
  }

  private paint(): void {
    showStatus(this.label, this.ending());
  }

  private ending(): string {
    const left = this.forecast(this.seconds, this.done, this.total);
    return left === undefined ? '' : ` · ${timeLeft[this.language](formatRange(left))}`;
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

/** `40 s – 7 min`, or one time if the ends are close. */
export function formatRange({ low, high }: SecondsRange): string {
  const isClose = high < rangeFactorMin * low || formatSeconds(low) === formatSeconds(high);
  return isClose ? formatSeconds(high) : `${formatSeconds(low)} – ${formatSeconds(high)}`;
}

/** `40 s`, `7 min`, `2.5 h`. */
export function formatSeconds(seconds: number): string {
  if (seconds < 90) return `${Math.max(1, Math.round(seconds / 5) * 5)} s`;
  if (seconds < 90 * 60) return `${Math.round(seconds / 60)} min`;
  return `${(seconds / 3600).toFixed(1)} h`;
}
