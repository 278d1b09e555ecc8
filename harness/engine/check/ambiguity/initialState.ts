/**
 * Objects that an earlier run has left: what came out of them first is no fault of anybody. Only calls are asked about, which may come
 * from any system; who records invocations as Jepsen does begins with objects of its own.
 */
import type { Json } from '../../../../nodes/kernel/wire.ts';
import { describeWithAnswer } from '../../../checkers/describe.ts';
import { UsageError } from '../../../contract/exit.ts';
import { nullId } from '../../../history/columns/interner.ts';
import { okOutcome } from '../../../history/columns/operations.ts';
import { columnLike } from '../../../history/formats/otherKeys.ts';
import { transactionF } from '../../../history/formats/transactions.ts';
import type { CheckInput } from '../input.ts';
import { quickCheck } from './quickCheck.ts';
import { readFromStart } from './initialRows.ts';
import { unwrittenAdvice } from './nullTokens.ts';

/** By spec, `--initial` for nothing. Of registers a warning says the same. */
const emptyStates: Readonly<Record<string, string>> = {
  ...Object.fromEntries(['counter', 'bounded-counter', 'inventory'].map((name) => [name, '0'])),
  ...Object.fromEntries(
    ['set', 'append', 'queue', 'unordered-queue', 'at-least-once-queue', 'stack'].map((name) => [name, '[]']),
  ),
};

/** Throws UsageError where something came out of an object before anybody put anything in. O(operations). */
export function rejectUnknownInitialState(input: CheckInput): void {
  const { file, format, spec, isStartKnown } = input;
  const nothing = Object.hasOwn(emptyStates, spec.name) ? emptyStates[spec.name] : undefined;
  const isOfTransactions = spec.operations.some(({ f }) => f === transactionF);
  if (isStartKnown || (nothing === undefined && !isOfTransactions)) return;
  if (format.rows === undefined || columnLike(file, format, /./, /^:?invoke$/i) !== undefined) return;
  if (nothing === undefined) rejectInitialRows(input);
  else rejectNonEmptyStart(input, nothing);
}

/** Where transactions are right if a value that none of them wrote was in all rows at first. */
function rejectInitialRows({ file, history, spec, plan, unwritten }: CheckInput): void {
  if (unwritten === undefined) return;
  const fromThere = readFromStart(history, unwritten);
  if (plan.levels.every((level) => quickCheck(fromThere, spec, null, level) === true))
    throw new UsageError(`${file}: ${unwrittenAdvice(unwritten, spec)}, or else --initial null`);
}

/** Where the first answer of an object tells of something in it. */
function rejectNonEmptyStart({ file, history, spec }: CheckInput, nothing: string): void {
  const { events, operations } = history;
  const { f, key, input, output, outcome, start, end, length } = operations;
  const isObserver = Array.from({ length: events.fNames.size }, (_, id) =>
    spec.observers.includes(events.fNames.get(id)),
  );
  /** By key: its first operation with an answer, or −1 where others may have come before. */
  const first = new Map<number, number>();
  for (let row = 0; row < length; row++) {
    const object = spec.byKey ? (key[row] ?? 0) : 0;
    const before = first.get(object);
    if (before === undefined && outcome[row] === okOutcome) first.set(object, row);
    else if (before === undefined && isObserver[f[row] ?? 0] !== true) first.set(object, -1);
    else if (before !== undefined && before >= 0 && isObserver[f[row] ?? 0] !== true)
      if ((start[row] ?? 0) < (end[before] ?? 0)) first.set(object, -1);
  }
  const valueOf = (id: number | undefined): Json => events.values.get(id ?? 0);
  for (const row of first.values()) {
    // What is put there later was not left by an earlier run.
    const isTaken = isObserver[f[row] ?? 0] !== true && input[row] === nullId && output[row] !== nullId;
    if (row < 0 || (isTaken && input.includes(output[row] ?? nullId))) continue;
    const requested = { f: events.fNames.get(f[row] ?? 0), value: valueOf(input[row]) };
    if (spec.step(spec.init(), requested, { value: valueOf(output[row]) }) !== 'inconsistent') continue;
    throw new UsageError(
      `${file}: ${describeWithAnswer(history.operation(row))} before anything was put there. Say with --initial what was ` +
        `there at first, as JSON, or --initial '${nothing}' if nothing was`,
    );
  }
}
