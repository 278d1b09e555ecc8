/** Extracts the sends and polls of each log from a history. */
import type { LogPart } from '../../history/columns/events.ts';
import type { History } from '../../history/columns/history.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import { firstWhere } from '../../history/columns/sorted.ts';
import { describeValue } from '../../specs/describe.ts';
import { offsetOf, pageOf, type Offset } from '../../specs/offsets.ts';
import { describeOperation } from '../describe.ts';

/** A send that did not fail. */
export interface Send {
  readonly row: number;
  /** The id of the message. */
  readonly message: number;
  /** Null if the send returned no offset, or may not have taken effect. */
  readonly offset: Offset | null;
}

/** A successful poll. */
export interface Poll {
  readonly row: number;
  /** The starting offset, or null if the history does not record it. */
  readonly from: Offset | null;
  readonly page: readonly (readonly [offset: Offset, message: number])[];
}

/** Sends and polls are in invocation order. */
export interface Log {
  readonly sends: readonly Send[];
  /** The messages whose sends failed, each with the row of one such send. */
  readonly failed: ReadonlyMap<number, number>;
  readonly polls: readonly Poll[];
}

/** The log with these rows, or the reason its responses cannot be parsed. O(messages in responses). */
export function logOf(history: History, rows: Int32Array): Log | string {
  const { operations, events } = history;
  const { f, outcome, input, output } = operations;
  const { values, fNames } = events;
  const [send, poll] = [fNames.find('send'), fNames.find('poll')];
  const sends: Send[] = [];
  const failed = new Map<number, number>();
  const polls: Poll[] = [];
  const malformed = (row: number, expected: string): string => {
    const response = describeValue(values.get(output[row] ?? 0));
    return `${describeOperation(history.operation(row))} returned ${response}, which is not ${expected}`;
  };
  for (const row of rows) {
    const message = input[row] ?? 0;
    const isOk = outcome[row] === okOutcome;
    if (f[row] === send && outcome[row] === failOutcome) failed.set(message, row);
    else if (f[row] === send) {
      const response = isOk ? values.get(output[row] ?? 0) : (partOf(history, row)?.offset ?? null);
      const offset = response === null ? null : offsetOf(response);
      if (offset === undefined) return malformed(row, 'an offset');
      sends.push({ row, message, offset });
    } else if (f[row] === poll && isOk) {
      const page = pageOf(values.get(output[row] ?? 0));
      if (page === undefined) return malformed(row, 'a list of [offset, message]');
      const from = offsetOf(values.get(input[row] ?? 0)) ?? null;
      polls.push({ row, from, page: page.map(([offset, seen]) => [offset, values.idOf(seen)]) });
    }
  }
  return { sends, failed, polls };
}

/** The transaction that this row was split from, if there was one. */
export function partOf({ events, operations }: History, row: number): LogPart | undefined {
  return events.logParts?.[operations.start[row] ?? 0];
}

/** The sends whose message no other send has, by message. A poll of such a message reveals its sender. */
export function uniqueSends({ sends }: Log): ReadonlyMap<number, Send> {
  const unique = new Map(sends.map((send) => [send.message, send]));
  for (const send of sends) if (unique.get(send.message) !== send) unique.delete(send.message);
  return unique;
}

/** The position of the first offset ≥ `offset` in an ascending list. O(log n). */
export function positionOf(offsets: readonly Offset[], offset: Offset): number {
  return firstWhere(offsets.length, (at) => (offsets[at] ?? 0) >= offset);
}

export const ascending = (one: Offset, other: Offset): number => (one < other ? -1 : Number(one > other));
