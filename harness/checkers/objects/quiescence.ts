/**
 * The final reads of a key: those that start after its last update and after the last nemesis event, since partitioned
 * replicas need not agree. From then on only updates with an unknown outcome can still change the key.
 */
import type { History } from '../../history/columns/history.ts';
import { failOutcome, noEvent, okOutcome, openOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { nodeOf } from './rows.ts';

/** The final phase of a key. */
export interface Quiescence {
  /** The successful reads that started in this phase, as rows of `history.operations` in invocation order. */
  readonly finalReads: readonly number[];
  /** The reads that started in this phase and failed or got no response. */
  readonly failedReads: readonly number[];
  /** The number of updates with an unknown outcome, which may still change the key. */
  readonly openUpdates: number;
}

/** The final phase of the key with these rows. O(rows). */
export function quiescenceOf(history: History, rows: Int32Array, spec: SequentialSpec): Quiescence {
  const { f, outcome, start } = history.operations;
  const { fNames } = history.events;
  const isObserver = Array.from({ length: fNames.size }, (_, id) => spec.observers.includes(fNames.get(id)));
  const reads: number[] = [];
  const updates: number[] = [];
  let openUpdates = 0;
  for (const row of rows) {
    if (isObserver[f[row] ?? 0] === true) reads.push(row);
    else if (outcome[row] !== failOutcome) {
      updates.push(row);
      if (outcome[row] === openOutcome) openUpdates++;
    }
  }
  const lastChange = lastChangeBy(history, updates);
  const last = reads.filter((row) => (start[row] ?? 0) > lastChange);
  return {
    finalReads: last.filter((row) => outcome[row] === okOutcome),
    failedReads: last.filter((row) => outcome[row] !== okOutcome),
    openUpdates,
  };
}

/** The event after which reads are final: the last event of these updates or of the nemesis, whichever is later. */
export function lastChangeBy({ operations, lastNemesisEvent }: History, updates: readonly number[]): number {
  let last = lastNemesisEvent;
  for (const row of updates)
    last = Math.max(last, operations.start[row] ?? 0, operations.completion[row] ?? noEvent);
  return last;
}

/** The last final `read` at each node, for the key with these rows. */
export function lastWholeReads(history: History, rows: Int32Array, spec: SequentialSpec): number[] {
  const read = history.events.fNames.find('read');
  const reads = quiescenceOf(history, rows, spec).finalReads.filter(
    (row) => history.operations.f[row] === read,
  );
  return [...lastPerNode(history, reads).values()];
}

/** Whether the history marks this read as final. */
export function isMarkedFinal({ events, operations }: History, row: number): boolean {
  return events.finalReads?.has(operations.completion[row] ?? noEvent) === true;
}

/**
 * Each process's last read among `reads` that the history marks as final. The test waited for the replicas to
 * converge before these reads, so each must be correct on its own.
 */
export function markedFinal(history: History, reads: readonly number[]): number[] {
  const marked = reads.filter((row) => isMarkedFinal(history, row));
  return [...new Map(marked.map((row) => [history.operations.process[row], row])).values()];
}

/** The latest-starting read at each node. Reads without a node are grouped as one node. */
export function lastPerNode(history: History, reads: readonly number[]): Map<number, number> {
  return new Map(reads.map((row) => [nodeOf(history, row), row]));
}
