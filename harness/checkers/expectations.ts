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
 * - `result`: the same for a read that has to return it at once. Either may have a `bound`.
 * - `concurrent`, `later`: how a write's vector clock must compare to others. `value` lists them, its own first.
 * - `done`: the test depends on it, and is inconclusive if it did not succeed.
 *
 * `tookMs` is how long the step, with its retries, is known to have taken. An `answer` must not take longer than `withinMs`.
 * Of several events about one operation, the last counts.
 *
 * A request that is no operation has the event `responded` instead, with the status that it got and the one expected.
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
import { clockFault, type ClockOrder } from './clockOrder.ts';
import { indicesOf, operationPhrase } from './describe.ts';
import { conclude } from './conclude.ts';
import { storedData } from './evidence.ts';

/** How a number may differ from the expected one. */
export type Bound = 'at-least' | 'at-most';

export interface Expected {
  /** The index of the invocation. */
  readonly op: number;
  readonly outcome: 'answer' | 'refusal' | 'repair' | 'result' | 'done' | ClockOrder;
  readonly since: string;
  readonly value?: Json;
  readonly bound?: Bound;
  readonly tookMs?: number;
  readonly withinMs?: number;
  /** The request's consistency level, if the outcome depends on it. Null if it was sent without one. */
  readonly level?: string | null;
  /** The number of nodes that it needed, if an option sets that. */
  readonly quorum?: number;
}

export interface Responded {
  readonly node: string;
  /** Default: POST. */
  readonly method?: 'GET' | 'POST';
  readonly path: string;
  /** Null without a response. */
  readonly status: number | null;
  /** `error` stands for anything but a success. */
  readonly expected: number | 'error';
  readonly since: string;
}

const eventName = 'expected';
const respondedName = 'responded';

export function expectedEvent(expected: Expected): NemesisEvent {
  return { f: eventName, value: { ...expected } };
}

export function respondedEvent(responded: Responded): NemesisEvent {
  return { f: respondedName, value: { ...responded } };
}

export const expectations: Checker = {
  name: 'expectations',
  ...withCoded({ meaning: message('checks-expectations') }),
  evidence: storedData,
  check: (history) => check(history),
};

/** Also true for a checker that takes its place. */
export function isExpectations({ meaning, name }: Checker): boolean {
  return name === expectations.name && meaning === expectations.meaning;
}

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
    const recorded = expected.get(index);
    const { outcome, since = '', tookMs = 0, withinMs = Infinity } = recorded ?? {};
    expected.delete(index);
    const isDone = operation.completion?.type === 'ok';
    if (isDone && recorded !== undefined) anomalies.push(...wrongResults(operation, recorded));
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
  for (const op of history.ops()) anomalies.push(...wrongStatusIn(op));
  const stats = { expected: size, ...(reasons.length > 0 && { unserved: reasons.length }) };
  for (const index of expected.keys()) reasons.push(message('stray-expectation', { index }));
  return conclude(anomalies, stats, reasons[0]);
}

type Recorded = Omit<Expected, 'op' | 'outcome'> & { readonly outcome: string };

/** For an operation that succeeded. At most one. */
function wrongResults(
  operation: Operation,
  { outcome, since, value = null, bound }: Recorded,
): readonly Anomaly[] {
  if (outcome === 'concurrent' || outcome === 'later') {
    const fault = clockFault(outcome, Array.isArray(value) ? (value as readonly Json[]) : []);
    return fault === undefined ? [] : [anomalyOf(operation, 'wrong-clock', fault, since)];
  }
  if (outcome !== 'repair' && outcome !== 'result') return [];
  const result = operation.completion?.value ?? null;
  if (nameOfValue(result) === nameOfValue(value) || isWithin(bound, result, value)) return [];
  const kind = outcome === 'repair' ? 'not-repaired' : 'wrong-value';
  return [anomalyOf(operation, kind, message('returned', { value: nameOfValue(result) }), since)];
}

/** False without a bound. */
export function isWithin(bound: Bound | undefined, result: Json, limit: Json): boolean {
  if (bound === undefined || typeof result !== 'number' || typeof limit !== 'number') return false;
  return bound === 'at-least' ? result >= limit : result <= limit;
}

/** By the index of their invocations. O(events). */
export function expectedIn(history: Iterable<Op>): Map<number, Recorded> {
  const expected = new Map<number, Recorded>();
  for (const { process, f, value } of history) {
    if (process !== 'nemesis' || f !== eventName) continue;
    const {
      op,
      outcome,
      since,
      value: awaited = null,
      bound,
      tookMs,
      withinMs,
      level,
      quorum,
    } = fieldsOf(value);
    if (typeof op === 'number' && typeof outcome === 'string')
      expected.set(op, {
        outcome,
        since: typeof since === 'string' ? since : '',
        value: awaited,
        ...((bound === 'at-least' || bound === 'at-most') && { bound }),
        ...(typeof tookMs === 'number' && { tookMs }),
        ...(typeof withinMs === 'number' && { withinMs }),
        ...((typeof level === 'string' || level === null) && { level }),
        ...(typeof quorum === 'number' && { quorum }),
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
      operation: withQuotedKey(operation),
      end,
      since: storedPhrase(since),
    }),
    ...(key !== undefined && { key }),
  });
}

export function wrongStatusIn({ process, f, value }: Op): readonly Anomaly[] {
  if (process !== 'nemesis' || f !== respondedName) return [];
  const { node, method, path, status, expected, since } = fieldsOf(value);
  if (typeof node !== 'string' || typeof path !== 'string' || typeof since !== 'string') return [];
  const hasResponse = typeof status === 'number';
  const isSuccess = hasResponse && status < 300;
  if (expected === 'error' ? !isSuccess : status === expected) return [];
  const explanation = message('although', {
    operation: message(method === 'GET' ? 'get-at' : 'post-at', { path, node }),
    end: hasResponse ? message('got-status', { status }) : message('got-no-response'),
    since: storedPhrase(since),
  });
  return [withCoded({ kind: hasResponse ? 'wrong-status' : 'unanswered', ops: [], explanation })];
}

function tooSlow(operation: Operation, tookMs: number, withinMs: number): Anomaly {
  const { key } = operation.invocation;
  // Rounded up, so that it never equals the limit.
  const seconds = { took: Math.ceil(tookMs / 100) / 10, limit: withinMs / 1000 };
  return withCoded({
    kind: 'too-slow',
    ops: indicesOf(operation),
    explanation: message('too-slow', {
      operation: withQuotedKey(operation),
      took: seconds.took,
      limit: seconds.limit,
    }),
    seconds,
    ...(key !== undefined && { key }),
  });
}

/** Describes how an unsuccessful operation ended. */
export function describeEnd({ completion }: Operation): Phrase {
  if (completion?.error === undefined || completion.error === 'timeout') return message('got-no-response');
  return completion.type === 'info'
    ? message('unknown-outcome', { error: storedPhrase(completion.error) })
    : message('was-rejected', { error: storedPhrase(completion.error) });
}

/** The keys of directed tests are words, such as `another`. */
function withQuotedKey(operation: Operation): Phrase {
  const { invocation } = operation;
  const quoted = invocation.key === undefined ? invocation : { ...invocation, key: `"${invocation.key}"` };
  return operationPhrase({ ...operation, invocation: quoted });
}
