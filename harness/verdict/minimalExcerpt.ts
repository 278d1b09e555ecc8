/**
 * Copies part of a history into a standalone history, so that the cost of rechecking it depends only on the size of
 * the part. Nemesis events are kept, because some checks need to know whether all faults were healed.
 */
import { nemesisProcess } from '../history/columns/events.ts';
import { History } from '../history/columns/history.ts';
import { noEvent } from '../history/columns/operations.ts';
import type { Op } from '../contract/event.ts';

export interface Excerpt {
  readonly history: History;
  /** The sorted events of these excerpt rows, as indices into the whole history. */
  eventsOf(rows: readonly number[]): number[];
}

/** Creates the excerpt with these operations. O(events of the whole history + size of the part). */
export function excerptOf(whole: History, rows: readonly number[]): Excerpt {
  const { start, completion } = whole.operations;
  const wanted = new Set<number>();
  for (const row of rows) {
    wanted.add(start[row] ?? noEvent);
    wanted.add(completion[row] ?? noEvent);
  }
  const { process } = whole.events;
  const indices: number[] = [];
  for (let index = 0; index < whole.length; index++)
    if (process[index] === nemesisProcess || wanted.has(index)) indices.push(index);
  const history = History.of(renumbered(whole, indices), whole.reading);
  return {
    history,
    eventsOf: (ownRows) =>
      ownRows
        .flatMap((row) => [
          history.operations.start[row] ?? noEvent,
          history.operations.completion[row] ?? noEvent,
        ])
        .filter((own) => own !== noEvent)
        .sort((a, b) => a - b)
        .map((own) => indices[own] ?? noEvent),
  };
}

function* renumbered(whole: History, indices: readonly number[]): Generator<Op> {
  for (const [own, index] of indices.entries()) yield { ...whole.op(index), index: own };
}
