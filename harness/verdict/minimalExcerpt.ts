/**
 * Copies part of a history into a standalone history, so that the cost of rechecking it depends only on the size of
 * the part. Nemesis events are kept, because some checks need to know whether all faults were healed.
 */
import { nemesisProcess } from '../history/columns/events.ts';
import { HistoryBuilder, type History } from '../history/columns/history.ts';
import { noEvent } from '../history/columns/operations.ts';

export interface Excerpt {
  readonly history: History;
  /** The sorted events of these excerpt rows, as indices into the whole history. */
  eventsOf(rows: readonly number[]): number[];
}

/** Creates the excerpt with these operations. O(events of the whole history + size of the part). */
export function excerptOf(whole: History, rows: readonly number[]): Excerpt {
  const { start, completion } = whole.operations;
  const isWanted = new Uint8Array(whole.length);
  for (const row of rows) {
    isWanted[start[row]!] = 1;
    if (completion[row] !== noEvent) isWanted[completion[row]!] = 1;
  }
  const { process } = whole.events;
  const indices: number[] = [];
  for (let index = 0; index < whole.length; index++)
    if (process[index] === nemesisProcess || isWanted[index] === 1) indices.push(index);
  const history = copyOf(whole, indices);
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

function copyOf(whole: History, indices: readonly number[]): History {
  const { timeNs, value, values } = whole.events;
  const events = whole.opViews((index) => timeNs[index]!);
  const builder = new HistoryBuilder(indices.length);
  for (const index of indices)
    builder.append(events.at(index)!, builder.values.idOfCopy(values, value[index]!));
  return builder.build(whole.reading);
}
