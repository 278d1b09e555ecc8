/** Makes a valid history invalid by changing one response. */
import type { Json } from '../../base/json.ts';
import { History } from '../../history/columns/history.ts';
import { falseId } from '../../history/columns/interner.ts';
import { noEvent, okOutcome } from '../../history/columns/operations.ts';
import { casOf } from '../../specs/register.ts';
import type { Variant } from './timeouts.ts';

/** How many operations before a read are examined. */
const windowRows = 300;

/**
 * A copy of a CAS register's history in which one read in the last quarter returns a stale value that was really written. No
 * linearization exists: another write started after all writes of that value had completed, and completed before the
 * read started. `variant` spares those writes, since an open one could explain the read.
 */
export function withCorruptedRead(history: History, variant: Variant = (same) => same): History {
  const { operations, events } = history;
  const read = events.fNames.find('read');
  for (let row = Math.floor(0.75 * operations.length); row < operations.length; row++) {
    if (operations.f[row] !== read || operations.outcome[row] !== okOutcome) continue;
    const stale = staleValue(history, row);
    if (stale === undefined) continue;
    const value = events.value.slice();
    value[operations.completion[row] ?? noEvent] = stale;
    const isSpared = (other: number): boolean => other === row || targetOf(history, other) === stale;
    return variant(new History({ ...events, value }, history.reading), isSpared);
  }
  throw new RangeError('the history has no read to corrupt');
}

/** A stale read loses this many elements of a list that is at least twice as long. */
const missedElements = 8;

/** A copy of a list-append history in which one late transaction, a single read, misses the last elements of its list. */
export function withStaleList(history: History): History {
  const { operations, events } = history;
  for (let row = Math.floor(0.75 * operations.length); row < operations.length; row++) {
    const micros = events.values.get(operations.output[row] ?? 0) as readonly (readonly Json[])[];
    const [f = null, key = null, list] = micros[0] ?? [];
    if (micros.length > 1 || !Array.isArray(list) || list.length < 2 * missedElements) continue;
    const value = events.value.slice();
    const stale = (list as readonly Json[]).slice(0, -missedElements);
    value[operations.completion[row] ?? noEvent] = events.values.idOf([[f, key, stale]]);
    return new History({ ...events, value }, history.reading);
  }
  throw new RangeError('the history has no read to corrupt');
}

/** A value that was written shortly before the read in this row, but that the read cannot have seen. */
function staleValue(history: History, row: number): number | undefined {
  const { start, end, output } = history.operations;
  const readStart = start[row] ?? 0;
  const lastEnds = new Map<number, number>();
  let lastStart = -1;
  let lastStartValue: number | undefined;
  for (let other = Math.max(0, row - windowRows); other < history.operations.length; other++) {
    if ((start[other] ?? 0) > (end[row] ?? 0)) break;
    const written = writtenBy(history, other);
    if (written === undefined) continue;
    lastEnds.set(written, Math.max(lastEnds.get(written) ?? 0, end[other] ?? 0));
    if ((end[other] ?? 0) < readStart && (start[other] ?? 0) > lastStart) {
      lastStart = start[other] ?? 0;
      lastStartValue = written;
    }
  }
  for (const [value, lastEnd] of lastEnds)
    if (value !== output[row] && value !== lastStartValue && lastEnd < lastStart) return value;
  return undefined;
}

/** The id of the value that an operation wrote, if any. */
function writtenBy(history: History, row: number): number | undefined {
  return history.operations.output[row] === falseId ? undefined : targetOf(history, row);
}

/** The id of the value that an operation tried to write, if any. */
function targetOf({ operations, events }: History, row: number): number | undefined {
  const { fNames, values } = events;
  const f = fNames.get(operations.f[row] ?? 0);
  const input = operations.input[row] ?? 0;
  if (f === 'write') return input;
  if (f !== 'cas') return undefined;
  return values.idOf(casOf(values.get(input))[1]);
}
