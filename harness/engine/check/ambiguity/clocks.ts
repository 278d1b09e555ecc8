/**
 * Ambiguous timestamps. A value that is read before its write starts suggests that the clients' clocks differ. And if a
 * file's events are not in time order, either order may be the real one.
 */
import type { Json } from '../../../../nodes/kernel/wire.ts';
import { describeWithAnswer } from '../../../checkers/describe.ts';
import { UsageError } from '../../../contract/exit.ts';
import type { History } from '../../../history/columns/history.ts';
import { nullId } from '../../../history/columns/interner.ts';
import { okOutcome } from '../../../history/columns/operations.ts';
import type { SequentialSpec } from '../../../specs/spec.ts';
import { inconclusive } from '../../../verdict/checkPlan.ts';
import { readCheckInput, type CheckInput } from '../input.ts';
import { evaluate, type CheckedFile } from '../evaluate.ts';
import type { EvaluateOptions } from '../options.ts';
import { quickCheck } from './quickCheck.ts';
import { comparesTimes, untimedPlan } from '../untimed.ts';

/**
 * For an invalid history that shows clock skew, the verdict without real-time checks; otherwise undefined. Throws
 * UsageError if a real-time guarantee was requested and skew could explain the whole violation.
 */
export function evaluateWithoutClocks(input: CheckInput, options: EvaluateOptions): CheckedFile | undefined {
  const { file, history, spec, plan, hasClocks } = input;
  const early = hasClocks === true ? readBeforeWritten(history, spec) : undefined;
  if (early === undefined) return undefined;
  const { initial, spec: named } = options;
  if (!plan.levels.some(comparesTimes)) {
    const subject = { spec, ...(initial === undefined ? {} : { initial }) };
    return evaluate({ ...input, plan: untimedPlan(subject, plan.levels) }, options);
  }
  if (named !== undefined || quickCheck(history, spec, initial, 'sequential') !== true) return undefined;
  throw new UsageError(
    `${file}: ${describeWithAnswer(history.operation(early))} before any write of that value started. If ` +
      "the clients' clocks differ, pass --guarantee sequential, which ignores real time. If it was the " +
      `initial value, pass --initial. To check the history as it is, pass --spec ${spec.name}`,
  );
}

/** An unknown verdict if file order and time order disagree and the user chose neither; otherwise undefined. */
export function evaluateBothOrders(
  input: CheckInput,
  options: EvaluateOptions,
  valid: boolean,
): CheckedFile | undefined {
  if (input.isOutOfOrder !== true || options.sort !== undefined) return undefined;
  const sorted = readCheckInput(input.file, { ...options, spec: input.spec.name, sort: 'time' });
  if (evaluate(sorted, options).row.valid !== !valid) return undefined;
  const right = valid ? input : sorted;
  const reason =
    `the history is ${valid ? 'valid' : 'invalid'} in file order but ` +
    `${valid ? 'invalid' : 'valid'} in time order; pass --sort file or --sort time`;
  return evaluate({ ...right, warnings: input.warnings, plan: inconclusive(right.plan, reason) }, options);
}

/** The first read that ended before any write of its value started. O(operations). */
function readBeforeWritten(
  { operations, events }: History,
  { accesses = { enqueue: 'write', dequeue: 'read' } }: SequentialSpec,
): number | undefined {
  const { f, key, input, output, outcome, start, end } = operations;
  const accessOf = Array.from({ length: events.fNames.size }, (_, id) => accesses[events.fNames.get(id)]);
  const swappedIn = (id: number): number => {
    const pair = events.values.get(id);
    return Array.isArray(pair) ? events.values.idOf((pair as readonly Json[])[1] ?? null) : id;
  };
  /** The start of the first write of each key and value. */
  const written = new Map<string, number>();
  for (let row = 0; row < operations.length; row++) {
    const access = accessOf[f[row] ?? 0];
    if (access === 'read') continue;
    const value = access === 'cas' ? swappedIn(input[row] ?? nullId) : input[row];
    const place = `${key[row]} ${value}`;
    if (!written.has(place)) written.set(place, start[row] ?? 0);
  }
  for (let row = 0; row < operations.length; row++) {
    if (accessOf[f[row] ?? 0] !== 'read' || outcome[row] !== okOutcome || output[row] === nullId) continue;
    const started = written.get(`${key[row]} ${output[row]}`);
    if (started !== undefined && started > (end[row] ?? 0)) return row;
  }
  return undefined;
}
