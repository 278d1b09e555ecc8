/** The elements of a FIFO queue in columns, each with the rows of its enqueue and dequeue. */
import { nullId } from '../../../history/columns/interner.ts';
import { failOutcome, okOutcome } from '../../../history/columns/operations.ts';
import { none, type Scratch } from './scratch.ts';
import type { Part } from './specialCase.ts';

/** The elements of a queue, in enqueue invocation order. Only the first `count` entries of each column are valid. */
export interface Elements {
  readonly part: Part;
  readonly count: number;
  /** The row of the enqueue. */
  readonly enqueue: Int32Array;
  /** The row of the dequeue, or `none`. */
  readonly dequeue: Int32Array;
  /** The rows of the dequeues without a response, in invocation order. */
  readonly openDequeues: readonly number[];
  readonly scratch: Scratch;
}

/**
 * Records the element of each enqueued value in the scratch notes. Returns undefined if this method does not apply.
 */
export function elementsOf(part: Part, scratch: Scratch): Elements | undefined {
  const { history, rows } = part;
  const { f, input, outcome } = history.operations;
  const enqueue = scratch.array(0, rows.length);
  const dequeue = scratch.array(1, rows.length);
  const [enqueueF, dequeueF] = [history.events.fNames.find('enqueue'), history.events.fNames.find('dequeue')];
  const openDequeues: number[] = [];
  let count = 0;
  for (const row of rows) {
    if (outcome[row] === failOutcome) continue;
    if (f[row] === dequeueF) {
      if (outcome[row] !== okOutcome) openDequeues.push(row);
      continue;
    }
    const value = input[row] ?? 0;
    if (f[row] !== enqueueF || value === nullId || scratch.notes[value] !== none) return undefined;
    scratch.notes[value] = count;
    dequeue[count] = none;
    enqueue[count++] = row;
  }
  return { part, count, enqueue, dequeue, openDequeues, scratch };
}
