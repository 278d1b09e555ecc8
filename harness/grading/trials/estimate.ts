/**
 * Estimates the wall time of trials. The figures were measured on the example submissions, on an idle laptop-class core. They are
 * constants, so that all shards fit a budget alike. Progress uses them only as weights (cli/grade/timeLeft.ts).
 */
import type { Rubric } from '../../contract/grading.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { isFunction } from '../rubrics/functions.ts';
import { hasOwnGuest, type SimulatedLanguage } from '../simulation/language.ts';
import { trialsOf, type PlannedTrial } from './plan.ts';
import { searchTrialsOf } from './searchTrial.ts';

/** How a program's trials are simulated. Without a language, they all run on real processes. */
export interface SimulationSpeed {
  readonly language?: SimulatedLanguage | undefined;
  readonly workers?: number;
}

/** CPU seconds of one simulated run. */
const simulatedSeconds: Readonly<Record<SimulatedLanguage, Record<'test' | 'sweep' | 'seed', number>>> = {
  Python: { test: 0.5, sweep: 1.5, seed: 0.7 },
  JavaScript: { test: 0.3, sweep: 1, seed: 0.5 },
  Java: { test: 3, sweep: 12, seed: 3 },
  Linux: { test: 0.4, sweep: 1.5, seed: 0.6 },
};

/** A longer directed test costs more in proportion. */
const stepsPerTest = 50;

/** The share of a real run's time that is not spent simulating as well. */
const realShare = { light: 0.25, fullRate: 0.5 };
/** A sandbox for each node, and the run that checks whether the program works. */
const simulatorStartSeconds = 2;

export function secondsOf(trial: PlannedTrial, { language, workers = 1 }: SimulationSpeed = {}): number {
  const { runtimes, needsBoth = false, seeds, seconds } = trial;
  if (language === undefined) return seconds;
  if (runtimes[0] !== 'sim') return trial.isLight === true ? seconds * realShare.light : seconds;
  const costs = simulatedSeconds[language];
  const steps = directedTestNamed(trial.name)?.steps ?? [];
  const isSweep = steps.some((step) => 'sweep' in step);
  // A function's length is not known. Those of real assignments restart nodes and poll, as a sweep does.
  const isLong = isSweep || isFunction(trial.name);
  const testSeconds = isLong ? costs.sweep : costs.test * Math.max(1, steps.length / stepsPerTest);
  const cpuSeconds = seeds === undefined ? testSeconds : seeds.count * costs.seed;
  const realSeconds = seconds * (hasOwnGuest(language) ? realShare.light : realShare.fullRate);
  return cpuSeconds / workers + (needsBoth ? realSeconds : 0);
}

export function estimatedSeconds(rubric: Rubric, speed?: SimulationSpeed): number {
  const trials = [...rubric.items.flatMap((item) => trialsOf(rubric, item)), ...searchTrialsOf(rubric)];
  const isSimulated = speed?.language !== undefined && trials.some(({ runtimes }) => runtimes[0] === 'sim');
  return trials.reduce(
    (sum, trial) => sum + secondsOf(trial, speed),
    isSimulated ? simulatorStartSeconds : 0,
  );
}
