/**
 * Explains why a key is not linearizable: which completion fails, what it returned, which states were possible, and
 * which other operations conflict with it.
 *
 * If the spec reports the single value that each operation reads and writes (registers, key-value stores), the common
 * causes have their own messages: the value was never written, was written only later, or had been overwritten. All
 * other violations are explained by the possible states and a minimal set of conflicting operations.
 */
import type { History } from '../../history/columns/history.ts';
import type { Operation } from '../../contract/event.ts';
import type { Json } from '../../base/json.ts';
import { sameValue } from '../../specs/describe.ts';
import type { Values } from '../../specs/spec.ts';
import { inconsistent } from './automaton.ts';
import { coreOf } from './core.ts';
import type { Effort } from './effort.ts';
import { describeOutcome, listed, describeWithResponse } from '../describe.ts';
import type { Order } from './order.ts';
import type { Problem } from './problem.ts';
import type { Reason, Violation } from './reason.ts';
import {
  newOldInversion,
  explainKnown,
  explainNotAgain,
  explainWrittenLater,
  explainUnwritten,
  eventsOfRows,
} from '../explain.ts';
import type { Anomaly } from '../../contract/verdict.ts';
import { clientOf } from '../../history/clientNames.ts';
import { reasonByHolder } from './heldLock.ts';

/**
 * A core larger than `describedMax` is only counted in the message. One larger than `listedMax` is also left out of
 * `ops`.
 */
const describedMax = 6;
const listedMax = 64;

/** If many operations wrote the same value, only this many of the latest are listed. */
const writersMax = 8;

/** A longer prefix is truncated to its last `prefixMax` steps. */
const prefixMax = 1_000;

export function explain(violation: Violation): Anomaly {
  const { problem, automaton, furthest, effort } = violation;
  const { blocked } = furthest;
  const core = violation.isDetailed ? coreOf(automaton, problem, blocked, effort) : [blocked];
  const reason =
    reasonByHolder(violation) ?? reasonByValue(violation, core) ?? reasonByStates(violation, core);
  // If values repeat, the core may contain every write of the value that was read, which is too long to be useful.
  const proof = core.length > (reason.isComplete ? describedMax : listedMax) ? [blocked] : core;
  const ops = eventsOfRows(violation.history, [
    ...proof.map((place) => problem.row[place] as number),
    ...reason.rows,
  ]);
  return {
    kind: 'non-linearizable',
    ops,
    explanation: `${describeOutcome(operationAt(violation, blocked))}, but ${reason.sentence}.${caveat(effort)}`,
    ...shownPrefixOf(violation.history, furthest.order, violation),
    ...(violation.key === undefined ? {} : { key: violation.key }),
  };
}

/** The note to append to an explanation whose search was cut short. */
export function caveat({ isCutShort }: Effort): string {
  return isCutShort ? ' (The search ran out of budget; an earlier or smaller counterexample may exist.)' : '';
}

export type ShownPrefix = Pick<Anomaly, 'prefix' | 'prefixOmitted'>;

/** The fields of an anomaly that describe this order. */
export function shownPrefixOf(
  history: History,
  order: Order,
  search: Pick<Violation, 'problem' | 'automaton'>,
): ShownPrefix {
  const prefix = prefixOf(history, order, search);
  const prefixOmitted = order.length - prefix.length;
  return prefixOmitted === 0 ? { prefix } : { prefix, prefixOmitted };
}

/** The last steps of an order, each with the state after it. */
export function prefixOf(
  { events }: History,
  { length, place, state }: Order,
  { problem: { start }, automaton }: Pick<Violation, 'problem' | 'automaton'>,
  stepsMax = prefixMax,
): { readonly op: number; readonly state: string }[] {
  const steps = [];
  let changer: string | undefined;
  for (let at = 0; at < length; at++) {
    const op = start[place[at] as number] as number;
    if (state[at] !== (state[at - 1] ?? automaton.initial))
      changer = clientOf(events, events.process[op] ?? 0);
    if (at >= length - stepsMax)
      steps.push({ op, state: automaton.describeState(state[at] as number, changer) });
  }
  return steps;
}

function operationAt({ history, problem }: Violation, place: number): Operation {
  return history.operation(problem.row[place] as number);
}

/**
 * Explains why the value that the blocked operation saw was impossible. Returns undefined if one value is not enough
 * to explain the violation.
 */
function reasonByValue(violation: Violation, core: readonly number[]): Reason | undefined {
  const { problem, automaton } = violation;
  const { spec } = automaton;
  const { blocked } = violation.furthest;
  const values = valuesByCode(violation);
  const seen = values?.[problem.code[blocked] as number]?.seen;
  if (values === undefined || seen === undefined) return undefined;
  const leavesSeen = values.map((value) => value?.left !== undefined && sameValue(value.left, seen));
  const writers: number[] = [];
  for (let place = 0; place < problem.length; place++)
    if (place !== blocked && leavesSeen[problem.code[place] as number]) writers.push(place);
  const isInitial = automaton.nameOf(automaton.initial) === spec.nameOf(spec.init(seen));
  const inTime = writers.filter((place) => startOf(problem, place) < endOf(problem, blocked));
  if (inTime.length === 0 && !isInitial) return neverWritten(violation, seen, writers[0]);
  const overwriter = overwriterOf(violation, core, seen, inTime, values);
  if (overwriter === undefined) return undefined;
  return overwritten(violation, overwriter, values[problem.code[overwriter] as number] ?? {}, seen, inTime);
}

const startOf = ({ start }: Problem, place: number): number => start[place] as number;
const endOf = ({ end }: Problem, place: number): number => end[place] as number;

/** Per code, the values that the operation saw and left. Undefined if any of them depends on the previous state. */
function valuesByCode({ problem, automaton }: Violation): readonly (Values | undefined)[] | undefined {
  const values: (Values | undefined)[] = [];
  for (const code of new Set(problem.code)) {
    const { input, output } = automaton.operation(code);
    const value = automaton.spec.values?.(input, output);
    if (value === undefined) return undefined;
    values[code] = value;
  }
  return values;
}

function neverWritten(
  { history, problem, furthest }: Violation,
  seen: Json,
  later: number | undefined,
): Reason {
  if (later !== undefined) {
    const row = problem.row[later] as number;
    return { sentence: explainWrittenLater(seen, history.operation(row)), rows: [row] };
  }
  const { words, rows } = explainUnwritten(
    history,
    problem.row[furthest.blocked] as number,
    history.events.values.idOf(seen),
  );
  return { sentence: words, rows };
}

/**
 * The last operation with a different value that started after all writers of `seen` had completed, and completed
 * before `blocked` started.
 */
function overwriterOf(
  { problem, furthest }: Violation,
  core: readonly number[],
  seen: Json,
  writers: readonly number[],
  values: readonly (Values | undefined)[],
): number | undefined {
  const lastWrite = writers.reduce((last, place) => Math.max(last, endOf(problem, place)), -1);
  return core
    .filter((place) => endOf(problem, place) < startOf(problem, furthest.blocked))
    .filter((place) => startOf(problem, place) > lastWrite)
    .filter((place) => {
      const value = values[problem.code[place] as number];
      const held = value?.left ?? value?.seen;
      return held !== undefined && !sameValue(held, seen);
    })
    .sort((a, b) => endOf(problem, b) - endOf(problem, a))[0];
}

/** Explains a stale value: it had been overwritten for good before the operation started. */
function overwritten(
  violation: Violation,
  overwriter: number,
  { seen: saw, left }: Values,
  seen: Json,
  writers: readonly number[],
): Reason {
  const operation = operationAt(violation, overwriter);
  const known = explainKnown(operation, left ?? saw ?? null, left === undefined, blockedF(violation));
  const rows = [...writers.slice(-writersMax), overwriter].map(
    (place) => violation.problem.row[place] as number,
  );
  const isInversion = left === undefined && violation.automaton.spec.observers.includes(blockedF(violation));
  return { sentence: `${known}, and ${explainNotAgain(seen)}${isInversion ? newOldInversion : ''}`, rows };
}

function blockedF(violation: Violation): string {
  return operationAt(violation, violation.furthest.blocked).invocation.f;
}

/** Explains the violation by the possible states and the conflicting operations. */
function reasonByStates(violation: Violation, core: readonly number[]): Reason {
  const { automaton, problem } = violation;
  const { blocked, possible } = violation.furthest;
  const code = problem.code[blocked] as number;
  const states = [...possible];
  const names = states.map((state) => automaton.describeState(state));
  const clauses: string[] = [];
  // If the operation fits some states, they are dead ends. Listing them would not help, so only the conflicts are
  // shown.
  if (states.length > 0 && states.every((state) => automaton.step(state, code) === inconsistent))
    clauses.push(`the state at that point had to be ${listed(names, 'or')}`);
  const others = core.filter((place) => place !== blocked);
  if (others.length > 0) clauses.push(`this conflicts with ${describeAll(violation, others)}`);
  if (clauses.length === 0) clauses.push('no linearization allows this result');
  return { sentence: clauses.join('; '), rows: [] };
}

function describeAll(violation: Violation, places: readonly number[]): string {
  if (places.length > describedMax) return `${places.length} other operations taken together`;
  return listed(
    places.map((place) => describeWithResponse(operationAt(violation, place), 'returning')),
    'and',
  );
}
