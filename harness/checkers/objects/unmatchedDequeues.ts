/** Finds elements that were dequeued more often than they can have been enqueued. */
import { explainUnwritten } from '../explain.ts';
import type { History } from '../../history/columns/history.ts';
import { describeWithResponse, listed } from '../describe.ts';
import { appendTo } from '../graph/groups.ts';
import { describeBriefly } from './responses.ts';
import type { Findings } from './findings.ts';
import type { QueueRows } from './rows.ts';

/**
 * Matches dequeues one to one with enqueues of the same element: the j-th dequeue to complete needs j enqueues that
 * started before it completed. If redelivery is allowed, one enqueue is enough for all. O(n log n).
 */
export function reportUnmatched(
  history: History,
  queue: QueueRows,
  findings: Findings,
  mayRepeat: boolean,
): void {
  const { input, output, start, end } = history.operations;
  const startsOf = new Map<number, number[]>();

  for (const id of queue.initial) appendTo(startsOf, id, -1);
  // Rows are in invocation order.
  for (const row of queue.enqueues) appendTo(startsOf, input[row] ?? 0, start[row] ?? 0);
  const taken = new Map<number, number>();
  for (const row of [...queue.dequeues].sort((a, b) => (end[a] ?? 0) - (end[b] ?? 0))) {
    const id = output[row] ?? 0;
    const starts = startsOf.get(id) ?? [];
    const count = taken.get(id) ?? 0;
    if ((starts[mayRepeat ? 0 : count] ?? Infinity) < (end[row] ?? 0)) taken.set(id, count + 1);
    else if (count === 0 || mayRepeat) reportUnexpected(history, findings, row);
    else reportDuplicated(history, queue, findings, row);
  }
}

function reportUnexpected(history: History, findings: Findings, row: number): void {
  const { words, rows } = explainUnwritten(history, row, history.operations.output[row] ?? 0, 'enqueued');
  findings.add(
    'unexpected',
    [row, ...rows],
    () => `${describeWithResponse(history.operation(row))}, but ${words}`,
  );
}

/** Reports a dequeue whose element had already been dequeued as often as it can have been enqueued. */
function reportDuplicated(history: History, queue: QueueRows, findings: Findings, row: number): void {
  const { output, end, start, input } = history.operations;
  const id = output[row] ?? 0;
  // Finding the related operations takes a full scan, and only an explanation needs them.
  const isExplained = findings.explains('duplicated');
  const earlier = isExplained
    ? queue.dequeues.filter((other) => output[other] === id && end[other]! < end[row]!)
    : [];
  const enqueues = isExplained
    ? queue.enqueues.filter((other) => input[other] === id && start[other]! < end[row]!)
    : [];
  const times = enqueues.length + queue.initial.filter((initial) => initial === id).length;
  findings.add('duplicated', [row, ...earlier, ...enqueues], (dequeue, ...others) => {
    const name = describeBriefly(history.events.values.get(id));
    const before = others.slice(0, earlier.length);
    return (
      `${dequeue} returned ${name}, but ${name} had already been dequeued${before.length === 0 ? '' : ` by ${listed(before, 'and', 3)}`} ` +
      `and was enqueued at most ${times === 1 ? 'once' : `${times} times`} by then`
    );
  });
}
