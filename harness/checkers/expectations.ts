/**
 * Checks that operations ended as a directed test expects: successfully if the system should be available, and
 * unsuccessfully if it must not serve them. The history records each expectation as a nemesis event:
 *
 *   {"process": "nemesis", "f": "expected", "value": {"op": 12, "outcome": "refusal", "since": "a majority was out of reach"}}
 *
 * `op` is the index of an invocation, and `outcome` is one of:
 * - `answer`: the operation must succeed.
 * - `refusal`: it must not succeed. An unknown outcome does not count as success.
 * - `done`: the test depends on it, and is inconclusive if it did not succeed.
 */
import { fieldsOf } from '../base/json.ts';
import type { NemesisEvent, Operation } from '../contract/event.ts';
import type { Anomaly, Verdict } from '../contract/verdict.ts';
import type { History } from '../history/columns/history.ts';
import type { Checker } from './checker.ts';
import { describeOperation, indicesOf } from './describe.ts';
import { conclude } from './conclude.ts';

export interface Expected {
  /** The index of the invocation. */
  readonly op: number;
  readonly outcome: 'answer' | 'refusal' | 'done';
  readonly since: string;
}

const eventName = 'expected';

export function expectedEvent({ op, outcome, since }: Expected): NemesisEvent {
  return { f: eventName, value: { op, outcome, since } };
}

export const expectations: Checker = {
  name: 'expectations',
  meaning:
    'requests succeed when the system must be available, and are rejected when serving them would be unsafe',
  check,
};

/** O(events). */
function check(history: History): Verdict {
  const expected = expectedIn(history);
  const stats = { expected: expected.size };
  const anomalies: Anomaly[] = [];
  const reasons: string[] = [];
  for (const operation of expected.size === 0 ? [] : history.pairs()) {
    const { index } = operation.invocation;
    const { outcome, since } = expected.get(index) ?? {};
    expected.delete(index);
    const isDone = operation.completion?.type === 'ok';
    if (outcome === undefined || isDone === (outcome !== 'refusal')) continue;
    if (outcome === 'done')
      reasons.push(`the test is inconclusive: ${describeOperation(operation)} ${describeEnd(operation)}`);
    else anomalies.push(anomalyOf(operation, outcome, since ?? ''));
  }
  for (const index of expected.keys())
    reasons.push(`an expectation refers to op ${index}, which is not an invocation`);
  return conclude(anomalies, stats, reasons[0]);
}

function expectedIn(history: History): Map<number, Pick<Expected, 'since'> & { outcome: string }> {
  const expected = new Map<number, { outcome: string; since: string }>();
  for (const { process, f, value } of history.ops()) {
    if (process !== 'nemesis' || f !== eventName) continue;
    const { op, outcome, since } = fieldsOf(value);
    if (typeof op === 'number' && typeof outcome === 'string')
      expected.set(op, { outcome, since: typeof since === 'string' ? since : '' });
  }
  return expected;
}

function anomalyOf(operation: Operation, outcome: string, since: string): Anomaly {
  const { key } = operation.invocation;
  const end = outcome === 'refusal' ? 'was acknowledged' : describeEnd(operation);
  return {
    kind: outcome === 'refusal' ? 'not-refused' : 'unanswered',
    ops: indicesOf(operation),
    explanation: `${describeOperation(operation)} ${end}, although ${since}`,
    ...(key !== undefined && { key }),
  };
}

/** Describes how an unsuccessful operation ended. */
function describeEnd({ completion }: Operation): string {
  if (completion?.error === undefined || completion.error === 'timeout') return 'got no response';
  return completion.type === 'info'
    ? `had an unknown outcome (${completion.error})`
    : `was rejected (${completion.error})`;
}
