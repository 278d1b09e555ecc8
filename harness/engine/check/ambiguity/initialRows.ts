/** Values that transactions read but never wrote: initial rows, or stand-ins for null. */
import type { Json } from '../../../../nodes/kernel/wire.ts';
import { okType } from '../../../history/columns/events.ts';
import { History } from '../../../history/columns/history.ts';
import { isTransaction } from '../../../history/formats/transactions.ts';
import { nameOfValue } from '../../../specs/describe.ts';

type Events = Pick<History, 'events'>;

/** The names of all values that were written or appended, whatever the outcome. O(events). */
function writtenIn({ events }: Events): ReadonlySet<string> {
  const written = new Set<string>();
  for (const id of new Set(events.value)) {
    const transaction = events.values.get(id);
    if (isTransaction(transaction))
      for (const [f, , value] of transaction) if (f !== 'r') written.add(nameOfValue(value));
  }
  return written;
}

export function isUnwritten(history: Events, value: Json): boolean {
  return !writtenIn(history).has(nameOfValue(value));
}

/** The first scalar that was read but never written. O(events). */
export function unwrittenIn(history: Events): Json | undefined {
  const { type, value: ids, values } = history.events;
  const written = writtenIn(history);
  for (const id of new Set(ids.filter((_, index) => type[index] === okType))) {
    const transaction = values.get(id);
    if (!isTransaction(transaction)) continue;
    for (const [f, , value] of transaction)
      if (f === 'r' && value !== null && !Array.isArray(value) && !written.has(nameOfValue(value)))
        return value;
  }
  return undefined;
}

/** The same history with transactional reads of this value replaced by null. O(events). */
export function readFromStart(
  { events, reading }: Pick<History, 'events' | 'reading'>,
  start: Json,
): History {
  const name = nameOfValue(start);
  const known = new Map<number, number>();
  const candidates = (id: number): number => {
    const transaction = events.values.get(id);
    if (!isTransaction(transaction)) return id;
    return events.values.idOf(
      transaction.map(([f, key, value]) => [f, key, f === 'r' && nameOfValue(value) === name ? null : value]),
    );
  };
  const value = events.value.map((id) => {
    const found = known.get(id) ?? candidates(id);
    known.set(id, found);
    return found;
  });
  return new History({ ...events, value }, reading);
}
