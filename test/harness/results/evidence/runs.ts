/** Small runs, written as a list of steps, and their results. */
import assert from 'node:assert/strict';
import type { NodeId } from '../../../../harness/base/ids.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { nodeBudget } from '../../../../harness/checkers/budget.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import type { Results } from '../../../../harness/contract/results.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import type { CheckRunInput } from '../../../../harness/results/checkRun.ts';
import { register } from '../../../../workloads/register.ts';
import { defaultConfig } from '../../run/defaultConfig.ts';
import { described, type Undescribed } from '../../run/described.ts';
import { checkRun } from '../checkedRun.ts';

export type RunChanges = Partial<CheckRunInput & Pick<Undescribed, 'claim'>>;

/** An operation, or a nemesis event. */
export type Step = readonly Omit<Op, 'index' | 'timeNs'>[];

interface Call {
  readonly key?: string;
  readonly node?: string;
  /** The node that completed it, if not the first. */
  readonly movedTo?: string;
  readonly result?: Json;
  readonly error?: string;
}

/** An operation that succeeds, or fails with `error`. */
export function call(
  f: string,
  value: Json,
  { key = 'x', node = 'n1', movedTo = node, result = value, error }: Call = {},
): Step {
  const invocation = { process: 0, type: 'invoke', f, key, value, node: node as NodeId } as const;
  const end =
    error === undefined ? ({ type: 'ok', value: result } as const) : ({ type: 'fail', error } as const);
  return [invocation, { ...invocation, ...end, node: movedTo as NodeId }];
}

export const write = (value: Json, more?: Call): Step => call('write', value, more);
export const read = (result: Json, more?: Call): Step => call('read', null, { result, ...more });
export const event = (f: string, value: Json = {}): Step => [{ process: 'nemesis', type: 'info', f, value }];
export const times = (count: number, step: Step): Step => Array.from({ length: count }, () => step).flat();
export const byClient = (process: number, step: Step): Step => step.map((op) => ({ ...op, process }));
export const heal: Step = event('heal', { started: [] });

/** A fault at n1 that starts and ends. */
export function fault(name: string, end: Readonly<Record<string, Json>> = {}, during: Step = []): Step {
  const value = { entry: 0, nodes: ['n1'] };
  return [
    ...event(`start-${name}`, { ...value, changed: true }),
    ...during,
    ...event(`stop-${name}`, { ...value, ...end }),
  ];
}

/** Events are 100 ms apart. */
export function historyOf(steps: readonly Step[]): readonly Op[] {
  return steps.flat().map((op, index) => ({ ...op, index, timeNs: index * 1e8 }));
}

export function resultsOf(steps: readonly Step[], more: RunChanges = {}): Results {
  const results = checkRun(
    described({
      history: historyOf(steps),
      config: { ...defaultConfig, faults: [] },
      claim: { guarantees: ['linearizable'], because: '' },
      workload: register,
      budget: nodeBudget(100_000),
      faults: {},
      ...more,
    }),
  );
  assert.deepEqual(schemaProblems('results', results), []);
  return results;
}

/** The texts of a run's gaps. The run must pass if there are none, and be unknown otherwise. */
export function gapsIn(steps: readonly Step[], more?: RunChanges): readonly string[] {
  const { valid, reasons, gaps } = resultsOf(steps, more);
  assert.equal(valid, gaps.length === 0 ? true : 'unknown', reasons.join());
  assert.equal(reasons[0], gaps[0]?.text);
  return gaps.map(({ text }) => text);
}
