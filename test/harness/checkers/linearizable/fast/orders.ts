/**
 * The brute-force reference for all special cases: tries every order of every subset. Practical for about a dozen
 * operations.
 */
import type { History } from '../../../../../harness/history/columns/history.ts';
import { falseId } from '../../../../../harness/history/columns/interner.ts';
import { failOutcome, never, okOutcome } from '../../../../../harness/history/columns/operations.ts';
import type { Part } from '../../../../../harness/checkers/linearizable/fast/specialCase.ts';
import type { Input, Output, SequentialSpec } from '../../../../../harness/specs/spec.ts';
import type { Json } from '../../../../../harness/base/json.ts';

/** The whole history as one part. */
export function wholeOf(history: History, spec: SequentialSpec, initial?: Json): Part {
  const { length, outcome, f } = history.operations;
  const isObserver = (row: number): boolean =>
    spec.observers.includes(history.events.fNames.get(f[row] ?? 0));
  const rows = Array.from({ length }, (_, row) => row).filter(
    (row) => outcome[row] === okOutcome || (outcome[row] !== failOutcome && !isObserver(row)),
  );
  return { history, spec, rows: Int32Array.from(rows), initial };
}

interface Step {
  readonly input: Input;
  readonly output: Output;
  readonly start: number;
  readonly end: number;
}

/**
 * Whether the spec allows some order of the part's operations. With `witness`, all other rows are relaxed: observers
 * are dropped, and the rest may take effect at any time after their start, or never.
 */
export function isAllowed(part: Part, witness?: readonly number[]): boolean {
  const steps = stepsOf(part, witness);
  const deadEnds = new Set<string>();
  const search = (left: readonly Step[], state: unknown): boolean => {
    if (left.every(({ end }) => end === never)) return true;
    const name = `${left.map(({ start }) => start).join()} ${part.spec.nameOf(state)}`;
    if (deadEnds.has(name)) return false;
    const firstEnd = Math.min(...left.map(({ end }) => end));
    for (const step of left) {
      if (step.start > firstEnd) continue;
      const next = part.spec.step(state, step.input, step.output);
      if (
        next !== 'inconsistent' &&
        search(
          left.filter((other) => other !== step),
          next,
        )
      )
        return true;
    }
    deadEnds.add(name);
    return false;
  };
  return search(steps, part.spec.init(part.initial));
}

function stepsOf({ history, spec, rows }: Part, witness: readonly number[] | undefined): Step[] {
  const { operations, events } = history;
  return [...rows].flatMap((row) => {
    const f = events.fNames.get(operations.f[row] ?? 0);
    const isHeld = operations.outcome[row] === okOutcome && (!witness || witness.includes(row));
    // A cas that did not match changed nothing.
    const isMismatch = f === 'cas' && operations.output[row] === falseId;
    if (!isHeld && (isMismatch || spec.observers.includes(f))) return [];
    const input = { f, value: events.values.get(operations.input[row] ?? 0) };
    const output: Output = isHeld ? { value: events.values.get(operations.output[row] ?? 0) } : 'unknown';
    const end = isHeld ? (operations.end[row] ?? 0) : never;
    return [{ input, output, start: operations.start[row] ?? 0, end }];
  });
}
