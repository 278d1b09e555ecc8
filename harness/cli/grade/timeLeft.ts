/**
 * How long a grading has left. Programs and machines differ too much for the planned durations of trials to be a time, so
 * those only weigh the finished trials against the others. Pure.
 */
import type { Forecast, SecondsRange } from '../workProgress.ts';

/** The first trials also pay for builds and the start of workers. */
const trialsMin = 5;
const spentMinSeconds = 15;

/** Measured gradings took from about their planned time to five and a half times as long. Reused trials take none. */
const plannedFactors = { low: 0.5, high: 6 };

/** What can be said before any trial has run. */
export function plannedRange(seconds: number): SecondsRange {
  return { low: plannedFactors.low * seconds, high: plannedFactors.high * seconds };
}

export class TrialForecast {
  private trialsRun = 0;
  private plannedSecondsRun = 0;

  /** Notes a trial that ran, and was neither skipped nor taken from the journal. */
  addRun(plannedSeconds: number): void {
    this.trialsRun += 1;
    this.plannedSecondsRun += plannedSeconds;
  }

  /** At the low end, the same share of trials needs no run as so far. At the high end, all need one. */
  readonly timeLeft: Forecast = (spent, done, total) => {
    if (this.trialsRun < trialsMin || spent < spentMinSeconds || this.plannedSecondsRun === 0)
      return undefined;
    const left = Math.max(0, total - done);
    return { low: (left * spent) / done, high: (left * spent) / this.plannedSecondsRun };
  };
}
