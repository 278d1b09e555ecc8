/**
 * Detects state left over from an earlier run, which is not a violation. This applies only to tables of calls, which
 * may come from any system. Jepsen-style event histories are assumed to start empty.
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

/** The `--initial` value that means empty, by spec. Registers get a warning instead. */
const emptyStates: Readonly<Record<string, string>> = {
  ...Object.fromEntries(['counter', 'bounded-counter', 'inventory'].map((name) => [name, '0'])),
  ...Object.fromEntries(
    ['set', 'append', 'queue', 'unordered-queue', 'at-least-once-queue', 'stack'].map((name) => [name, '[]']),
  ),
};

/** Throws UsageError if an object returned data before anything was added to it. O(operations). */
export function rejectUnknownInitialState(input: CheckInput): void {
  const { file, format, spec, isStartKnown } = input;
  const nothing = Object.hasOwn(emptyStates, spec.name) ? emptyStates[spec.name] : undefined;
  const isOfTransactions = spec.operations.some(({ f }) => f === transactionF);
  if (isStartKnown || (nothing === undefined && !isOfTransactions)) return;
  if (format.rows === undefined || columnLike(file, format, /./, /^:?invoke$/i) !== undefined) return;
  if (nothing === undefined) rejectInitialRows(input);
  else rejectNonEmptyStart(input, nothing);
}

/** Throws if the transactions are valid when every row starts with the unwritten value. */
function rejectInitialRows({ file, history, spec, plan, unwritten }: CheckInput): void {
  if (unwritten === undefined) return;
  const fromThere = readFromStart(history, unwritten);
  if (plan.levels.every((level) => quickCheck(fromThere, spec, null, level) === true))
    throw new UsageError(`${file}: ${unwrittenAdvice(unwritten, spec)}; if not, pass --initial null`);
}

/** Throws if the first response from an object shows that it was not empty. */
function rejectNonEmptyStart({ file, history, spec }: CheckInput, nothing: string): void {
  const { events, operations } = history;
  const { f, key, input, output, outcome, start, end, length } = operations;
  const isObserver = Array.from({ length: events.fNames.size }, (_, id) =>
    spec.observers.includes(events.fNames.get(id)),
  );
  /** For each key, its first successful operation, or −1 if an update may have preceded it. */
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
    // An element that is added later in the history is not a leftover.
    const isTaken = isObserver[f[row] ?? 0] !== true && input[row] === nullId && output[row] !== nullId;
    if (row < 0 || (isTaken && input.includes(output[row] ?? nullId))) continue;
    const requested = { f: events.fNames.get(f[row] ?? 0), value: valueOf(input[row]) };
    if (spec.step(spec.init(), requested, { value: valueOf(output[row]) }) !== 'inconsistent') continue;
    throw new UsageError(
      `${file}: ${describeWithAnswer(history.operation(row))} before anything was added. Pass the ` +
        `initial state as JSON with --initial, or --initial '${nothing}' if it started empty`,
    );
  }
}
