/** Why an operation cannot have seen a value: clauses that follow "but", the same from every checker. */
import type { Operation } from '../contract/event.ts';
import type { Json } from '../../nodes/kernel/wire.ts';
import type { Anomaly } from '../contract/verdict.ts';
import type { History } from '../history/columns/history.ts';
import { noEvent } from '../history/columns/operations.ts';
import { describeValue, withoutMiddle } from '../specs/describe.ts';
import { atNode, describeOperation, nodeOf, processAndOps, reference } from './describe.ts';
import { failedWriteOf } from './failedWrites.ts';

/** That another value was there before, as an operation shows that had ended by then. */
export function explainKnown(operation: Operation, value: Json, isRead: boolean): string {
  if (isRead) return explainSeen(operation, value);
  const where = nodeOf(operation) === undefined ? reference(operation) : processAndOps(operation);
  return `${describeValue(value)} was written${atNode(operation)} and acknowledged before it began (${where})`;
}

/** That an earlier read had seen something: `n1 had answered 5 before it began (process 7, ops 120–123)`. */
export function explainSeen(operation: Operation, value: Json): string {
  const node = nodeOf(operation);
  return node === undefined
    ? `process ${operation.invocation.process} had read ${describeValue(value)} before it began (${reference(operation)})`
    : `${withoutMiddle(node)} had answered ${describeValue(value)} before it began (${processAndOps(operation)})`;
}

export function explainNotAgain(value: Json): string {
  return value === null ? 'nothing removed it' : `nothing wrote ${describeValue(value)} again`;
}

/** Why a value that was read has no source, and the rows that this names: a failed write of it, if there is one. */
export interface Unwritten {
  readonly words: string;
  readonly rows: readonly number[];
}

/** Explains a read of a value (an id) that no successful operation wrote. `verb`: `written`, `appended` … */
export function explainUnwritten(history: History, read: number, value: number, verb = 'written'): Unwritten {
  const failed = failedWriteOf(history, read, value);
  const shown = describeValue(history.events.values.get(value));
  if (failed === undefined) return { words: garbageRead(verb, shown), rows: [] };
  const writer = describeOperation(history.operation(failed));
  return { words: `${shown} was only ${verb} by an operation that failed: ${writer}`, rows: [failed] };
}

export function explainWrittenLater(value: Json, writer: Operation): string {
  return `${describeValue(value)} was first written after that: ${describeOperation(writer)}`;
}

/** A read of a value that was never written, by the name that Elle gave it. `deed`: `written`, `appended` … */
export function garbageRead(deed: string, value: string): string {
  return `no operation had ${deed} ${value}: a garbage read`;
}

/** One read sees a new value and a later one the old (Lamport 1986): a regular register may do that, an atomic one not. */
export const newOldInversion = ': a new–old inversion';

/** The events of these rows of `history.operations`, ascending and distinct. */
export function eventsOfRows(history: Pick<History, 'operations'>, rows: Iterable<number>): number[] {
  const { start, completion } = history.operations;
  const events = new Set([...rows].flatMap((row) => [start[row] ?? 0, completion[row] ?? noEvent]));
  return [...events].filter((event) => event !== noEvent).sort((a, b) => a - b);
}

/** An anomaly that these rows prove. Its key is that of `keyRow`: the first row by default, none if −1. */
export function anomalyOfRows(
  history: History,
  kind: string,
  rows: readonly number[],
  explanation: string,
  keyRow = rows[0] ?? -1,
): Anomaly {
  const key = keyRow < 0 ? undefined : history.operation(keyRow).invocation.key;
  return { kind, ops: eventsOfRows(history, rows), explanation, ...(key !== undefined && { key }) };
}
