/** Builds the proofs and messages for a non-linearizable queue. Stacks share those that do not depend on the order. */
import { explainUnwritten } from '../../explain.ts';
import { describeValue } from '../../../specs/describe.ts';
import { describeOutcome, describeOperation, describeWithResponse } from '../../describe.ts';
import { Refutation, type Proof } from './refutation.ts';
import { none } from './scratch.ts';
import type { Part } from './specialCase.ts';
import type { Elements } from './queueElements.ts';

type Verb = 'enqueued' | 'pushed';

export const describeRow = ({ history }: Part, row: number): string =>
  describeOperation(history.operation(row));
const describeRowResult = ({ history }: Part, row: number): string =>
  describeWithResponse(history.operation(row));
export const headOf = ({ history }: Part, row: number): string => describeOutcome(history.operation(row));

export function elementOf({ history }: Part, enqueue: number): string {
  return describeValue(history.events.values.get(history.operations.input[enqueue] ?? 0));
}

/** A dequeue returned an element that was never enqueued. */
export function neverInserted(part: Part, row: number, verb: Verb): Refutation {
  const { output } = part.history.operations;
  return new Refutation(() => {
    const { words, rows } = explainUnwritten(part.history, row, output[row] ?? 0, verb);
    return { rows: [row, ...rows], sentence: `${headOf(part, row)}, but ${words}.` };
  });
}

export function removedTwice(
  part: Part,
  enqueue: number,
  dequeues: readonly [number, number],
  verb: Verb,
): Refutation {
  const { end } = part.history.operations;
  const [first, last] = [...dequeues].sort((a, b) => (end[a] ?? 0) - (end[b] ?? 0)) as [number, number];
  return new Refutation(() => ({
    rows: [enqueue, first, last],
    sentence: `${headOf(part, last)}, as did ${describeRow(part, first)}, but ${elementOf(part, enqueue)} was ${verb} only once, by ${describeRow(part, enqueue)}.`,
  }));
}

export function insertedLater(part: Part, enqueue: number, dequeue: number, verb: Verb): Refutation {
  return new Refutation(() => ({
    rows: [dequeue, enqueue],
    sentence: `${headOf(part, dequeue)}, but ${elementOf(part, enqueue)} was not ${verb} until later, by ${describeRow(part, enqueue)}.`,
  }));
}

/** `first` was enqueued before `second`, but dequeued after it or not at all. */
export function overtaken({ part, enqueue, dequeue }: Elements, first: number, second: number): Refutation {
  const [before, after] = [enqueue[first] ?? 0, enqueue[second] ?? 0];
  const [late, early] = [dequeue[first] ?? none, dequeue[second] ?? none];
  return new Refutation(() => {
    const [a, b] = [elementOf(part, before), elementOf(part, after)];
    const order = `${describeRow(part, before)} completed before ${describeRow(part, after)} started`;
    const outcome =
      late === none
        ? `${a} had not been dequeued by then`
        : `${a} was not dequeued until ${describeRow(part, late)}`;
    const rows = [before, after, early, ...(late === none ? [] : [late])];
    return {
      rows,
      sentence: `${headOf(part, early)}, but ${a} was ahead of ${b} in the queue: ${order}, and ${outcome}.`,
    };
  });
}

/**
 * The `enqueues` completed before `behind` started, which is the dequeue in `row` if that found nothing, and else the enqueue of its
 * element. No response shows their elements, and the `open` dequeues are one too few to have removed them.
 */
export function tooFewOpen(
  part: Part,
  row: number,
  behind: number,
  enqueues: readonly number[],
  open: readonly number[],
): Refutation {
  return new Refutation(() => {
    const last = enqueues.at(-1)!;
    const order = `${describeRow(part, last)} completed before ${behind === row ? 'it' : describeRow(part, behind)} started`;
    const why =
      open.length === 0
        ? `${order}. No dequeue returned ${elementOf(part, last)}, and none with an unknown outcome had started in time to remove it`
        : `${order}. No dequeue returned ${enqueues.length} elements that were enqueued by then, and those with an unknown outcome could have removed only ${open.length} in time`;
    return { rows: [row, behind, ...enqueues, ...open], sentence: `${headOf(part, row)}, but ${why}.` };
  });
}

/** A dequeue found the queue empty, but an element of `cover` was present at every moment of it. */
export function neverEmpty(
  { part, enqueue, dequeue }: Elements,
  cover: readonly number[],
  row: number,
): Refutation {
  const stays = cover.map((element) => ({
    inserted: enqueue[element] ?? 0,
    removed: dequeue[element] ?? none,
  }));
  return new Refutation(() => presentThroughout(part, stays, row, 'queue'));
}

/** The operation in `row` found nothing, although one of `stays` lasted through each moment of it. */
export function presentThroughout(
  part: Part,
  stays: readonly { readonly inserted: number; readonly removed: number }[],
  row: number,
  container: 'queue' | 'stack',
): Proof {
  const clauses = stays.map(({ inserted, removed }) => {
    const until = removed === none ? 'onwards' : `until ${describeRow(part, removed)} started`;
    return `${elementOf(part, inserted)} was in the ${container} from the completion of ${describeRow(part, inserted)} ${until}`;
  });
  const rows = stays.flatMap(({ inserted, removed }) =>
    removed === none ? [inserted] : [inserted, removed],
  );
  return { rows: [...rows, row], sentence: `${describeRowResult(part, row)}, but ${clauses.join('; ')}.` };
}
