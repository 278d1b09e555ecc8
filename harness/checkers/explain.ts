/**
 * Shared helpers for reporting anomalies: the clauses that follow "but" in an explanation, and the anomaly itself.
 */
import type { Operation } from '../contract/event.ts';
import type { Json } from '../base/json.ts';
import type { AnomalyKind } from '../contract/messages/anomalyKinds.ts';
import type { Anomaly } from '../contract/verdict.ts';
import type { History } from '../history/columns/history.ts';
import { failOutcome, noEvent } from '../history/columns/operations.ts';
import { describeValue } from '../specs/describe.ts';
import { describeOperation } from './describe.ts';
import { failedWriteOf } from './failedWrites.ts';
import { siblingsIn } from './objects/siblings.ts';

/** States that `earlier` wrote or read `value` before an operation named `f` started. */
export function explainKnown(earlier: Operation, value: Json, isRead: boolean, f = 'read'): string {
  return isRead
    ? `the earlier ${describeOperation(earlier)} had already seen ${describeValue(value)}`
    : `${describeOperation(earlier)} was acknowledged before the ${f} started`;
}

export function explainNotAgain(value: Json): string {
  return value === null
    ? 'the value was not deleted in between'
    : `${describeValue(value)} was not written again`;
}

/** Why a value that was read has no source. `rows` holds a failed write of the value, if there is one. */
export interface Unwritten {
  readonly words: string;
  readonly rows: readonly number[];
}

/**
 * Explains a read of a value (given by id) that no successful operation wrote. `verb` is e.g. `written` or
 * `appended`.
 */
export function explainUnwritten(history: History, read: number, value: number, verb = 'written'): Unwritten {
  const failed = failedWriteOf(history, read, value);
  const shown = describeValue(history.events.values.get(value));
  if (failed === undefined && areWrittenSiblings(history, read, value))
    return { words: 'a register holds one value, and these are siblings from separate writes', rows: [] };
  if (failed === undefined) return { words: garbageRead(verb, shown), rows: [] };
  const writer = describeOperation(history.operation(failed));
  return { words: `${shown} was only ${verb} by ${writer}, which failed`, rows: [failed] };
}

/** Whether a value (given by id) consists of siblings that had all been written to the read's key. O(operations). */
function areWrittenSiblings({ operations, events }: History, read: number, value: number): boolean {
  const siblings = siblingsIn(events.values.get(value)) ?? [];
  if (siblings.length < 2) return false;
  const unwritten = new Set(siblings.map((sibling) => events.values.idOf(sibling)));
  const { length, key, start, end, outcome, input } = operations;
  for (let row = 0; row < length && start[row]! < end[read]!; row++)
    if (key[row] === key[read] && outcome[row] !== failOutcome) unwritten.delete(input[row]!);
  return unwritten.size === 0;
}

export function explainWrittenLater(value: Json, writer: Operation): string {
  return `${describeValue(value)} was not written until later, by ${describeOperation(writer)}`;
}

/** Describes a read of a value that was never written, using Elle's term. `verb` is e.g. `written` or `appended`. */
export function garbageRead(verb: string, value: string): string {
  return `no operation had ${verb} ${value} (a garbage read)`;
}

/**
 * One read sees a new value and a later read sees the old one (Lamport 1986). A regular register allows this, but an
 * atomic register does not.
 */
export const newOldInversion = ' (a new–old inversion)';

/** The event indices of these rows of `history.operations`, sorted and deduplicated. */
export function eventsOfRows(history: Pick<History, 'operations'>, rows: Iterable<number>): number[] {
  const { start, completion } = history.operations;
  const events = new Set([...rows].flatMap((row) => [start[row] ?? 0, completion[row] ?? noEvent]));
  return [...events].filter((event) => event !== noEvent).sort((a, b) => a - b);
}

/**
 * Creates an anomaly that these rows prove. It takes its key from `keyRow` (default: the first row; −1 for no key).
 */
export function anomalyOfRows(
  history: History,
  kind: AnomalyKind,
  rows: readonly number[],
  explanation: string,
  keyRow = rows[0] ?? -1,
): Anomaly {
  const key = keyRow < 0 ? undefined : history.operation(keyRow).invocation.key;
  return { kind, ops: eventsOfRows(history, rows), explanation, ...(key !== undefined && { key }) };
}
