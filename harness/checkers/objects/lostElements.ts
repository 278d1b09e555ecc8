/** Lost queue elements: enqueued, never dequeued, and absent when the queue was later found empty. */
import { message, type Phrase } from '../../contract/messages/index.ts';
import { firstNotBelow } from '../../history/columns/sorted.ts';
import type { History } from '../../history/columns/history.ts';
import { never, okOutcome } from '../../history/columns/operations.ts';
import { listed, counted } from '../describe.ts';
import type { Findings } from './findings.ts';
import type { QueueRows } from './rows.ts';

/**
 * Scans the acknowledged enqueues in completion order and counts the missing ones: per element, the excess of
 * acknowledged enqueues over dequeues. A dequeue that found the queue empty proves that the elements counted before
 * it started are lost, minus one for each open dequeue that started before it completed. O(n log n).
 */
export function reportLost(history: History, queue: QueueRows, findings: Findings): Lost {
  const missing = missingOf(history, queue);
  const { start, end } = history.operations;
  const openStarts = queue.open.map((row) => start[row] ?? 0);
  let before = 0;
  let proof: Proof | undefined;
  // Rows are in invocation order.
  for (const empty of queue.empties) {
    while (before < missing.length && (missing[before]?.from ?? never) < (start[empty] ?? 0)) before++;
    const open = firstNotBelow(openStarts, end[empty] ?? never);
    if (before - open > (proof?.lost ?? 0)) proof = { empty, lost: before - open, missing: before, open };
  }
  if (proof) report(findings, missing.slice(0, proof.missing), proof);
  else if (missing.length > before) findings.markUnknown(unknownReason(missing.length - before));
  return { missing: missing.length, lost: proof?.lost ?? 0 };
}

export interface Lost {
  /** How many elements were never dequeued. */
  readonly missing: number;
  /** How many of them are certainly lost. */
  readonly lost: number;
}

/**
 * A dequeue that found the queue empty, the number of elements missing then, and how many open dequeues may have
 * taken.
 */
interface Proof extends Lost {
  readonly empty: number;
  readonly open: number;
}

const unknownReason = (count: number): Phrase => message('still-queued', { count });

/** An element that was never dequeued: its enqueue (undefined for an initial element), and when that completed. */
interface Missing {
  readonly row: number | undefined;
  readonly from: number;
}

/** Sorted by `from`. If an element was enqueued several times, the last enqueues count as the missing ones. */
function missingOf({ operations }: History, queue: QueueRows): Missing[] {
  const { input, output, end, outcome } = operations;
  const dequeued = new Map<number, number>();
  for (const row of queue.dequeues) dequeued.set(output[row] ?? 0, (dequeued.get(output[row] ?? 0) ?? 0) + 1);
  const takenOut = (id: number): boolean => {
    const left = dequeued.get(id) ?? 0;
    dequeued.set(id, left - 1);
    return left > 0;
  };
  const initial = queue.initial.filter((id) => !takenOut(id)).map(() => ({ row: undefined, from: -1 }));
  const acked = queue.enqueues.filter((row) => outcome[row] === okOutcome);
  const rest = acked
    .sort((a, b) => (end[a] ?? 0) - (end[b] ?? 0))
    .filter((row) => !takenOut(input[row] ?? 0))
    .map((row) => ({ row, from: end[row] ?? never }));
  return [...initial, ...rest];
}

function report(findings: Findings, missing: readonly Missing[], { empty, open, lost }: Proof): void {
  const rows = missing.flatMap(({ row }) => row ?? []);
  if (open === 0)
    for (const row of rows)
      findings.add(
        'lost',
        [row, empty],
        (enqueue, found) =>
          `${enqueue} was acknowledged and its element was never dequeued, but later ${found} found the queue empty`,
      );
  const isReportedIndividually = open === 0 && rows.length === missing.length;
  if (isReportedIndividually) return;
  const shown = open === 0 ? [] : rows.slice(0, shownMax);
  const caveat =
    open === 0 ? '' : `; dequeues with unknown outcomes could have removed at most ${open} of them`;
  findings.add('lost', [empty, ...shown], (found, ...enqueues) => {
    const names = shown.length > 0 ? ` (${listed(enqueues, 'and')})` : '';
    const count = open === 0 ? lost - rows.length : missing.length;
    return `${found} found the queue empty, but ${counted(count, 'earlier element')}${names} ${count === 1 ? 'was' : 'were'} never dequeued${caveat}`;
  });
}

/** Maximum number of elements listed. */
const shownMax = 6;
