/** How long units take, one by one and when they share a machine. */
import type { Results } from './record.ts';
import type { Unit } from './unit.ts';

export class Timing {
  readonly cores: number;
  private readonly results: Results;

  /** Without results, it goes by the declared times. */
  constructor(cores: number, results: Results = {}) {
    this.cores = cores;
    this.results = results;
  }

  /** The time of a failure says little, since it may have ended early or hung. */
  measuredSeconds({ name }: Unit): number | undefined {
    const result = this.results[name];
    return result?.outcome.passed ? result.seconds : undefined;
  }

  seconds(unit: Unit): number {
    return this.measuredSeconds(unit) ?? unit.seconds;
  }

  coresOf({ cores = Infinity }: Unit): number {
    return Math.min(cores, this.cores);
  }

  /** The time for all of them, if no core is idle. */
  wallSeconds(units: readonly Unit[]): number {
    return units.reduce((sum, unit) => sum + this.seconds(unit) * this.coresOf(unit), 0) / this.cores;
  }
}

export function durationText(seconds: number): string {
  return seconds < 120 ? `${Math.round(seconds)} s` : `${Math.round(seconds / 60)} min`;
}
