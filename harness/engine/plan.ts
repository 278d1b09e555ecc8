/** Gives the planner what only this machine has: a random seed, schedule files, and the abilities of real processes. */
import { randomInt } from 'node:crypto';
import { functionNamed } from '../contract/functionName.ts';
import type { RuntimeAbilities } from '../contract/injection.ts';
import { runLimits } from '../contract/runOptions.ts';
import type { System } from '../contract/system.ts';
import { runDefaults } from '../results/repro.ts';
import { processRuntime } from '../runtime/process/abilities.ts';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';
import { planFunction } from './functionPlan.ts';
import { planSeeded, type Plan, type PlanSettings } from './planner.ts';
import { readSchedule, timeLimitFor } from './scheduleFile.ts';

export type { Plan, PlanSettings } from './planner.ts';

/** Throws UsageError. */
export function planRun<Model extends System>(
  target: SystemUnderTest<Model>,
  settings: PlanSettings = target.settings,
  runtime: RuntimeAbilities = processRuntime,
): Plan<Model> {
  const test = functionNamed(settings.test);
  if (test !== undefined) return planFunction(target, test, settings, runtime);
  const seed = settings.seed ?? randomInt(runLimits.seed[1]);
  const { schedule, timeLimit } = settings;
  const length =
    schedule !== undefined && timeLimit === undefined
      ? { timeLimit: Math.min(runLimits.timeLimit, timeLimitFor(schedule, runDefaults.timeLimitSeconds)) }
      : {};
  return planSeeded(target, { ...settings, ...length, seed, readSchedule }, runtime);
}
