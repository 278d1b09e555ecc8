/** Pairs the pushes and pops of a stack, and keeps only those that can take part in a violation of its order. */
import { nullId } from '../../../history/columns/interner.ts';
import { failOutcome, never, okOutcome } from '../../../history/columns/operations.ts';
import { insertedLater, neverInserted, removedTwice } from './queueWitness.ts';
import type { Refutation } from './refutation.ts';
import type { Part } from './specialCase.ts';

/**
 * An operation with the indices of its events. Moment m lies between events m and m + 1, so the operation takes effect
 * at one of the moments from `start` to `end - 1`.
 */
export interface Span {
  readonly row: number;
  readonly start: number;
  readonly end: number;
}

/** A value that is certainly in the stack from the end of its push to the start of its pop. */
export interface Element {
  readonly push: Span;
  readonly pop: Span;
}

export interface Stack {
  readonly elements: readonly Element[];
  /** Acknowledged pushes whose value no pop returned. */
  readonly leftovers: readonly Span[];
  /** Pops that found the stack empty. */
  readonly empties: readonly Span[];
  /** Pops with an unknown outcome, sorted by start. */
  readonly openPops: readonly Span[];
}

/**
 * Omits a value whose push and pop overlap, because the two can take effect back to back, and an open push whose value
 * no pop returned, because it need not take effect. Returns undefined unless the pushed values are unique.
 */
export function stackOf(part: Part): Stack | Refutation | undefined {
  const { operations, events } = part.history;
  const { f, input, output, outcome, start, end } = operations;
  const [pushF, popF] = [events.fNames.find('push'), events.fNames.find('pop')];
  const pushes = new Map<number, Span>();
  const pops: Span[] = [];
  for (const row of part.rows) {
    if (outcome[row] === failOutcome) continue;
    const span = { row, start: start[row] ?? 0, end: outcome[row] === okOutcome ? (end[row] ?? 0) : never };
    const value = input[row] ?? nullId;
    if (f[row] === popF) pops.push(span);
    else if (f[row] !== pushF || value === nullId || pushes.has(value)) return undefined;
    else pushes.set(value, span);
  }
  const popOf = new Map<Span, Span>();
  const completed = pops.filter((pop) => pop.end !== never);
  for (const pop of completed) {
    if (output[pop.row] === nullId) continue;
    const push = pushes.get(output[pop.row] ?? nullId);
    if (!push) return neverInserted(part, pop.row, 'pushed');
    const first = popOf.get(push);
    if (first) return removedTwice(part, push.row, [first.row, pop.row], 'pushed');
    if (pop.end < push.start) return insertedLater(part, push.row, pop.row, 'pushed');
    popOf.set(push, pop);
  }
  return {
    elements: Array.from(popOf, ([push, pop]) => ({ push, pop })).filter(
      ({ push, pop }) => push.end < pop.start,
    ),
    leftovers: [...pushes.values()].filter((push) => push.end !== never && !popOf.has(push)),
    empties: completed.filter(({ row }) => output[row] === nullId),
    openPops: pops.filter((pop) => pop.end === never),
  };
}

export const sizeOf = ({ elements, leftovers, empties }: Stack): number =>
  elements.length + leftovers.length + empties.length;
