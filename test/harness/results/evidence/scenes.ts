/** For tests that look for one witness in a list of steps, without running any checker. */
import assert from 'node:assert/strict';
import type { Observed } from '../../../../harness/contract/evidence.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { faultEventsOf } from '../../../../harness/results/evidence/nemesisEvents.ts';
import type { RunFacts, RunScene } from '../../../../harness/results/evidence/scene.ts';
import { register } from '../../../../harness/specs/register.ts';
import { checkPlanOf } from '../../../../harness/verdict/checkPlan.ts';
import { english } from '../../../english.ts';
import { defaultConfig } from '../../run/defaultConfig.ts';
import { described } from '../../run/described.ts';
import { historyOf, type Step } from './runs.ts';

export const config = { ...defaultConfig, faults: [] };
export const plan = checkPlanOf({ spec: register }, ['linearizable']);
export const failing = { error: '500' };

export const columns = (steps: readonly Step[]): History => History.of(historyOf(steps));
export const recorded = (steps: readonly Step[]) => [columns(steps), faultEventsOf(columns(steps))] as const;
export const without = (field: 'node' | 'error' | 'key', step: Step): Step =>
  step.map(({ [field]: _, ...op }) => op);
export const unfinished = (step: Step, process = 7): Step => [{ ...step[0]!, process }];

/** A run that observed only this. */
export function observing(more: Partial<Observed> = {}): RunFacts {
  return described({ config, observed: { ordered: {}, applied: {}, linkMessages: 0, ...more } });
}

/** By default, a random run on a linearizable register. */
export function sceneOf(steps: readonly Step[], more: Partial<RunScene> = {}): RunScene {
  const [history, events] = recorded(steps);
  return {
    plan,
    history,
    spec: register,
    run: described({ config }),
    events,
    rejected: [],
    sightingsOf: () => [],
    ...more,
  };
}

/** Compares messages by their English text. */
export function assertSame(actual: unknown, expected: unknown): void {
  assert.deepEqual(english(actual), english(expected));
}

/** One test for each row: a name, the expected result, and the run's steps. */
export function table(decide: (steps: Step[]) => unknown, rows: [string, unknown, ...Step[]][]): void {
  for (const [name, expected, ...steps] of rows) it(name, () => assertSame(decide(steps), expected));
}
