/** Estimates how long grading takes, and drops random runs to fit a time budget. */
import type { Rubric, RubricItem } from '../../contract/grading.ts';
import { estimatedSeconds, type SimulationSpeed } from '../trials/estimate.ts';

/** The work of grading one submission. */
export interface Work extends SimulationSpeed {
  readonly rubric: Rubric;
}

export interface Trimmed {
  /** The limit on random runs per item; null if none were dropped. */
  readonly runsMax: number | null;
  /** The resulting estimate. It exceeds the budget if even the directed tests plus one run per item do not fit. */
  readonly seconds: number;
}

/** The limit is the same for the whole class, so that scores stay comparable, and is at least 1. */
export function runsWithin(work: readonly Work[], jobs: number, budgetSeconds: number): Trimmed {
  const all = work.flatMap(({ rubric }) => rubric.items);
  const largest = Math.max(1, ...all.map(runsOf));
  for (let runsMax = largest; ; runsMax--) {
    const seconds = estimatedWallSeconds(
      work.map((one) => ({ ...one, rubric: withRuns(one.rubric, runsMax) })),
      jobs,
    );
    if (runsMax === 1 || seconds <= budgetSeconds)
      return { runsMax: runsMax === largest ? null : runsMax, seconds };
  }
}

/** Wall time with `jobs` submissions in parallel. */
export function estimatedWallSeconds(work: readonly Work[], jobs: number): number {
  const sum = work.reduce((total, one) => total + estimatedSeconds(one.rubric, one), 0);
  return sum / Math.max(1, Math.min(jobs, work.length));
}

function runsOf({ random }: RubricItem): number {
  return random === undefined ? 0 : (random.runs ?? 1);
}

export function withRuns(rubric: Rubric, runsMax: number): Rubric {
  const items = rubric.items.map((item) =>
    runsOf(item) <= runsMax ? item : { ...item, random: { ...item.random, runs: runsMax } },
  );
  return { ...rubric, items };
}
