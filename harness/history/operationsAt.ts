/** Finds operations by the indices of their invocations. */
import type { Operation } from '../contract/event.ts';
import type { History } from './columns/history.ts';

/** The operations invoked by these events, in invocation order. O(events · log operations). */
export function operationsAt(history: History, events: readonly number[]): Operation[] {
  const { start, length } = history.operations;
  const rows = events.flatMap((index) => {
    let low = 0;
    for (let high = length; low < high;) {
      const middle = (low + high) >>> 1;
      if ((start[middle] ?? 0) < index) low = middle + 1;
      else high = middle;
    }
    return start[low] === index ? [low] : [];
  });
  return rows.sort((a, b) => a - b).map((row) => history.operation(row));
}
