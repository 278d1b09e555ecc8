/**
 * Times that may mislead. Clients on several machines have a clock each, and a value that was read before anybody wrote it tells
 * that these differ; and where the events of a file are not in the order of their times, only one of both orders is that of time.
 */
import type { Json } from '../../../nodes/kernel/wire.ts';
import { describeWithAnswer } from '../../checkers/describe.ts';
import { UsageError } from '../../contract/exit.ts';
import type { History } from '../../history/columns/history.ts';
import { nullId } from '../../history/columns/interner.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { inconclusive } from '../../verdict/checkPlan.ts';
import { readCheckInput, type CheckInput } from './input.ts';
import { judgeInput, type Judged, type JudgeOptions } from './judge.ts';
import { verdictOn } from './secondLook.ts';
import { comparesTimes, timelessQuestion } from './timelessQuestion.ts';

/**
 * The verdict of who compares no clocks, on a history that is wrong and shows that they differ; undefined where it does not.
 * Throws UsageError where levels are asked that compare them, and nothing else is wrong.
 */
export function judgeClocksApart(input: CheckInput, options: JudgeOptions): Judged | undefined {
  const { file, history, spec, plan, hasClocks } = input;
  const early = hasClocks === true ? readBeforeWritten(history, spec) : undefined;
  if (early === undefined) return undefined;
  const { initial, spec: named } = options;
  if (!plan.levels.some(comparesTimes)) {
    const subject = { spec, ...(initial === undefined ? {} : { initial }) };
    return judgeInput({ ...input, plan: timelessQuestion(subject, plan.levels) }, options);
  }
  if (named !== undefined || verdictOn(history, spec, initial, 'sequential') !== true) return undefined;
  throw new UsageError(
    `${file}: ${describeWithAnswer(history.operation(early))} before anybody began to write that: the clocks ` +
      `of the clients differ, or it was there at first. Say --guarantee sequential, which compares no clocks, or --initial; ` +
      `or --spec ${spec.name} if there was one clock`,
  );
}

/** Undecided, where the order of the file and that of the times lead to opposite verdicts, and nobody chose one; else undefined. */
export function judgeBothOrders(
  input: CheckInput,
  options: JudgeOptions,
  valid: boolean,
): Judged | undefined {
  if (input.isOutOfOrder !== true || options.sort !== undefined) return undefined;
  const sorted = readCheckInput(input.file, { ...options, spec: input.spec.name, sort: 'time' });
  if (judgeInput(sorted, options).row.valid !== !valid) return undefined;
  const right = valid ? input : sorted;
  const reason = `it is ${valid ? 'right' : 'wrong'} in the order of the file, and ${valid ? 'wrong' : 'right'} sorted by time; say --sort file or --sort time`;
  return judgeInput({ ...right, warnings: input.warnings, plan: inconclusive(right.plan, reason) }, options);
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
    const begun = written.get(`${key[row]} ${output[row]}`);
    if (begun !== undefined && begun > (end[row] ?? 0)) return row;
  }
  return undefined;
}
