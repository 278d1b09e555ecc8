/**
 * Checks queues as multisets (Jepsen's `total-queue`): every enqueued element is dequeued exactly once. Elements are
 * counted, so they need not be unique.
 *
 * - Unexpected, duplicated: every dequeue needs its own enqueue of the same element that started before the dequeue
 *   completed. Matching dequeues in completion order to enqueues in invocation order decides this exactly.
 * - Lost: a dequeue that finds the queue empty implies that every element acknowledged before it started was taken.
 *   Those that are never dequeued are lost, minus one for each earlier dequeue without a response. If the queue is
 *   not found empty afterwards, the result for the remaining elements is unknown.
 * - Overtaking: elements must be dequeued in the order they were enqueued. This check can only add violations, and
 *   applies only to queues that guarantee an order.
 */
import { message } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { nullId } from '../../history/columns/interner.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import type { Json } from '../../base/json.ts';
import { queue as queueSpec } from '../../specs/queue.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { atLeastOnceQueue, unorderedQueue } from '../../specs/unorderedQueue.ts';
import type { Checker } from '../checker.ts';
import { storedData } from '../evidence.ts';
import { asList } from './responses.ts';
import type { Findings } from './findings.ts';
import { reportLost } from './lostElements.ts';
import { objectChecker } from './objectChecker.ts';
import { reportOvertaking } from './overtaking.ts';
import { reportUnmatched } from './unmatchedDequeues.ts';
import { type QueueRows, rowsByKey } from './rows.ts';

export interface QueueOptions {
  /** The elements before the first operation, head first. */
  readonly initial?: Json;
  /** Whether the queue is FIFO. Default: true. */
  readonly isOrdered?: boolean;
}

export function isQueue({ name }: SequentialSpec): boolean {
  return [queueSpec, unorderedQueue, atLeastOnceQueue].some((spec) => spec.name === name);
}

/** Checks queues whose elements are not null. O(n log n) in operations. */
export function totalQueue(spec: SequentialSpec, options: QueueOptions = {}): Checker {
  return queueChecker(spec, options, (history, queue, findings) => {
    reportUnmatched(history, queue, findings, spec.name === atLeastOnceQueue.name);
    if (options.isOrdered ?? true) reportOvertaking(history, queue, findings);
  });
}

/** Checks for lost elements, after `checkMore`. Without it, this is what `no-lost-writes` requires of a queue. */
export function queueChecker(
  spec: SequentialSpec,
  options: QueueOptions,
  checkMore?: (history: History, queue: QueueRows, findings: Findings) => void,
): Checker {
  const meaning = message('checks-total-queue');
  return objectChecker(
    { name: 'total-queue', evidence: storedData, meaning, requires: spec },
    (history, findings) => {
      const { values } = history.events;
      const initial = (asList(options.initial ?? null) ?? []).map((element) => values.idOf(element));
      // `missing` counts acknowledged elements that were never dequeued, `lost` those of them that are provably lost.
      const stats = { enqueued: 0, dequeued: 0, openDequeues: 0, missing: 0, lost: 0 };
      for (const rows of rowsByKey(history, spec)) {
        const queue = queueRows(history, rows, initial);
        stats.enqueued += queue.enqueues.length;
        stats.dequeued += queue.dequeues.length;
        stats.openDequeues += queue.open.length;
        const holdsNull =
          initial.includes(nullId) || queue.enqueues.some((row) => history.operations.input[row] === nullId);
        if (holdsNull) {
          findings.markUnknown(
            'null was enqueued, and a dequeue of null cannot be distinguished from an empty queue',
          );
          continue;
        }
        checkMore?.(history, queue, findings);
        const { missing, lost } = reportLost(history, queue, findings);
        stats.missing += missing;
        stats.lost += lost;
      }
      if (stats.enqueued + stats.dequeued === 0) findings.markUnknown(message('nothing-enqueued'));
      return {
        ...stats,
        unexpected: findings.count('unexpected'),
        duplicated: findings.count('duplicated'),
        overtaking: findings.count('overtaking'),
      };
    },
  );
}

function queueRows({ operations, events }: History, rows: Int32Array, initial: readonly number[]): QueueRows {
  const enqueue = events.fNames.find('enqueue');
  const queue: Record<Exclude<keyof QueueRows, 'initial'>, number[]> = {
    enqueues: [],
    dequeues: [],
    empties: [],
    open: [],
  };
  for (const row of rows) {
    const outcome = operations.outcome[row];
    if (outcome === failOutcome) continue;
    if (operations.f[row] === enqueue) queue.enqueues.push(row);
    else if (outcome === okOutcome)
      (operations.output[row] === nullId ? queue.empties : queue.dequeues).push(row);
    else queue.open.push(row);
  }
  return { ...queue, initial };
}
