/**
 * Times that may mislead. Clients on several machines have a clock each, and a value that was read before anybody wrote it tells
 * that these differ; and where the events of a file are not in the order of their times, only one of both orders is that of time.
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
 * The verdict of who compares no clocks, on a history that is wrong and shows that they differ; undefined where it does not.
 * Throws UsageError where levels are asked that compare them, and nothing else is wrong.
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
    `${file}: ${describeWithAnswer(history.operation(early))} before anybody began to write that: the clocks ` +
      `of the clients differ, or it was there at first. Say --guarantee sequential, which compares no clocks, or --initial; ` +
      `or --spec ${spec.name} if there was one clock`,
  );
}

/** Undecided, where the order of the file and that of the times lead to opposite verdicts, and nobody chose one; else undefined. */
export function evaluateBothOrders(
  input: CheckInput,
  options: EvaluateOptions,
  valid: boolean,
): CheckedFile | undefined {
  if (input.isOutOfOrder !== true || options.sort !== undefined) return undefined;
  const sorted = readCheckInput(input.file, { ...options, spec: input.spec.name, sort: 'time' });
  if (evaluate(sorted, options).row.valid !== !valid) return undefined;
  const right = valid ? input : sorted;
  const reason = `it is ${valid ? 'right' : 'wrong'} in the order of the file, and ${valid ? 'wrong' : 'right'} sorted by time; say --sort file or --sort time`;
  return evaluate({ ...right, warnings: input.warnings, plan: inconclusive(right.plan, reason) }, options);
}

/** The first read of a value that others began to write only after it had ended. O(operations). */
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
  /** By key and value: when somebody first began to write it. */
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
