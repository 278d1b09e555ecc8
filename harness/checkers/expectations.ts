/**
 * Checks that operations ended as a directed test expects: successfully if the system should be available, and
 * unsuccessfully if it must not serve them. The history records each expectation as a nemesis event:
 *
 *   {"process": "nemesis", "f": "expected", "value": {"op": 12, "outcome": "refusal", "since": "a majority was out of reach"}}
 *
 * `op` is the index of an invocation, and `outcome` is one of:
 * - `answer`: the operation must succeed.
 * - `refusal`: it must not succeed. An unknown outcome does not count as success.
 * - `repair`: a read that must return `value`. The test is inconclusive if it did not succeed.
 * - `done`: the test depends on it, and is inconclusive if it did not succeed.
 *
 * `tookMs` is how long the step, with its retries, is known to have taken. An `answer` must not take longer than `withinMs`.
 */
import { fieldsOf, type Json } from '../base/json.ts';
import type { NemesisEvent, Op, Operation } from '../contract/event.ts';
import type { AnomalyKind } from '../contract/messages/anomalyKinds.ts';
import { message, withCoded, type Phrase } from '../contract/messages/index.ts';
import { storedPhrase } from '../contract/messages/stored.ts';
import type { Anomaly, Verdict } from '../contract/verdict.ts';
import type { History } from '../history/columns/history.ts';
import { nameOfValue } from '../specs/describe.ts';
import type { Checker } from './checker.ts';
import { indicesOf, operationPhrase } from './describe.ts';
import { conclude } from './conclude.ts';
import { storedData } from './evidence.ts';

export interface Expected {
  /** The index of the invocation. */
  readonly op: number;
  readonly outcome: 'answer' | 'refusal' | 'repair' | 'done';
  readonly since: string;
  readonly value?: Json;
  readonly tookMs?: number;
  readonly withinMs?: number;
}

const eventName = 'expected';

export function expectedEvent(expected: Expected): NemesisEvent {
  return { f: eventName, value: { ...expected } };
}

export const expectations: Checker = {
  name: 'expectations',
  ...withCoded({ meaning: message('checks-expectations') }),
  evidence: storedData,
  check: (history) => check(history),
};

/** For a run whose cuts may not have separated the nodes. An operation that was not refused then leaves it unknown, for this reason. */
export function doubtingRefusals(reason: Phrase): Checker {
  return { ...expectations, check: (history) => check(history, reason) };
}

/** O(events). */
function check(history: History, doubt?: Phrase): Verdict {
  const expected = expectedIn(history.ops());
  const { size } = expected;
  const anomalies: Anomaly[] = [];
  const reasons: Phrase[] = [];
  for (const operation of expected.size === 0 ? [] : history.pairs()) {
    const { index } = operation.invocation;
    const { outcome, since = '', value = null, tookMs = 0, withinMs = Infinity } = expected.get(index) ?? {};
    expected.delete(index);
    const isDone = operation.completion?.type === 'ok';
    const returned = nameOfValue(operation.completion?.value ?? null);
    if (outcome === 'repair' && isDone && returned !== nameOfValue(value))
      anomalies.push(anomalyOf(operation, 'not-repaired', message('returned', { value: returned }), since));
    if (tookMs > withinMs) anomalies.push(tooSlow(operation, tookMs, withinMs));
    if (outcome === undefined || isDone === (outcome !== 'refusal')) continue;
    if (outcome === 'done' || outcome === 'repair')
      reasons.push(
        message('inconclusive', { operation: operationPhrase(operation), end: describeEnd(operation) }),
      );
    else if (outcome === 'refusal' && doubt !== undefined) reasons.push(doubt);
    else if (outcome === 'refusal')
      anomalies.push(anomalyOf(operation, 'not-refused', message('was-acknowledged'), since));
    else anomalies.push(anomalyOf(operation, 'unanswered', describeEnd(operation), since));
  }
  const stats = { expected: size, ...(reasons.length > 0 && { unserved: reasons.length }) };
  for (const index of expected.keys()) reasons.push(message('stray-expectation', { index }));
  return conclude(anomalies, stats, reasons[0]);
}

type Recorded = Pick<Expected, 'since' | 'value' | 'tookMs' | 'withinMs'> & { readonly outcome: string };

/** By the index of their invocations. O(events). */
export function expectedIn(history: Iterable<Op>): Map<number, Recorded> {
  const expected = new Map<number, Recorded>();
  for (const { process, f, value } of history) {
    if (process !== 'nemesis' || f !== eventName) continue;
    const { op, outcome, since, value: awaited = null, tookMs, withinMs } = fieldsOf(value);
    if (typeof op === 'number' && typeof outcome === 'string')
      expected.set(op, {
        outcome,
        since: typeof since === 'string' ? since : '',
        value: awaited,
        ...(typeof tookMs === 'number' && { tookMs }),
        ...(typeof withinMs === 'number' && { withinMs }),
      });
  }
  return expected;
}

function anomalyOf(operation: Operation, kind: AnomalyKind, end: Phrase, since: string): Anomaly {
  const { key } = operation.invocation;
  return withCoded({
    kind,
    ops: indicesOf(operation),
    explanation: message('although', {
      operation: operationPhrase(operation),
      end,
      since: storedPhrase(since),
    }),
    ...(key !== undefined && { key }),
  });
}

function tooSlow(operation: Operation, tookMs: number, withinMs: number): Anomaly {
  const { key } = operation.invocation;
  // Rounded up, so that it never equals the limit.
  const seconds = { took: Math.ceil(tookMs / 100) / 10, limit: withinMs / 1000 };
  return withCoded({
    kind: 'too-slow',
    ops: indicesOf(operation),
    explanation: message('too-slow', {
      operation: operationPhrase(operation),
      took: seconds.took,
      limit: seconds.limit,
    }),
    seconds,
    ...(key !== undefined && { key }),
  });
}

/** Describes how an unsuccessful operation ended. */
function describeEnd({ completion }: Operation): Phrase {
  if (completion?.error === undefined || completion.error === 'timeout') return message('got-no-response');
  return completion.type === 'info'
    ? message('unknown-outcome', { error: storedPhrase(completion.error) })
    : message('was-rejected', { error: storedPhrase(completion.error) });
}
