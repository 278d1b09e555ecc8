/** FIFO violations: of two elements enqueued in sequence, the later one was certainly dequeued first. */
import type { History } from '../../history/columns/history.ts';
import { describeBriefly } from './responses.ts';
import type { Findings } from './findings.ts';
import type { QueueRows } from './rows.ts';

/** An element that was enqueued once and dequeued once. */
interface Delivery {
  readonly enqueue: number;
  readonly dequeue: number;
}

/**
 * Finds x and y such that x's enqueue completed before y's started, and y's dequeue completed before x's started. A
 * single pass over the enqueues tracks the x that was dequeued last. O(n log n).
 */
export function reportOvertaking(history: History, queue: QueueRows, findings: Findings): void {
  const { start, end, input } = history.operations;
  const deliveries = deliveriesOf(history, queue);
  const byEnd = [...deliveries].sort((a, b) => (end[a.enqueue] ?? 0) - (end[b.enqueue] ?? 0));
  let next = 0;
  let last: Delivery | undefined;
  // Passages are in invocation order, like rows.
  for (const delivery of deliveries) {
    for (; next < byEnd.length; next++) {
      const earlier = byEnd[next];
      if (!earlier || (end[earlier.enqueue] ?? 0) >= (start[delivery.enqueue] ?? 0)) break;
      if (!last || (start[earlier.dequeue] ?? 0) > (start[last.dequeue] ?? 0)) last = earlier;
    }
    if (!last || (start[last.dequeue] ?? 0) <= (end[delivery.dequeue] ?? 0)) continue;
    const [first, second] = [last, delivery].map(({ enqueue }) =>
      describeBriefly(history.events.values.get(input[enqueue] ?? 0)),
    );
    findings.add(
      'overtaking',
      [last.enqueue, delivery.enqueue, delivery.dequeue, last.dequeue],
      (enqueued, after, dequeued, later) =>
        `${enqueued} was acknowledged before ${after} started, but ${second} was dequeued before ${first}: ${dequeued} completed before ${later} started`,
    );
  }
}

/** The elements that were enqueued once and dequeued once, ordered by the start of the enqueue. */
function deliveriesOf({ operations }: History, queue: QueueRows): Delivery[] {
  const { input, output, end, start } = operations;
  const once = (rows: readonly number[], column: Int32Array): Map<number, number> => {
    const rowOf = new Map<number, number>();
    for (const row of rows) rowOf.set(column[row] ?? 0, rowOf.has(column[row] ?? 0) ? -1 : row);
    return rowOf;
  };
  const enqueued = once(queue.enqueues, input);
  for (const id of queue.initial) enqueued.set(id, -1);
  const dequeued = once(queue.dequeues, output);
  return queue.enqueues.flatMap((enqueue) => {
    const dequeue = dequeued.get(input[enqueue] ?? 0) ?? -1;
    const isOnce = enqueued.get(input[enqueue] ?? 0) === enqueue && dequeue !== -1;
    // A dequeue that precedes its enqueue is a different anomaly.
    return isOnce && (start[enqueue] ?? 0) < (end[dequeue] ?? 0) ? [{ enqueue, dequeue }] : [];
  });
}
