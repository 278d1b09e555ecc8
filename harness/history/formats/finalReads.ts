/**
 * Handles reads marked `:final? true`. Maelstrom issues them on every node after healing, and checks counters using
 * only these reads.
 */
import { okType } from '../columns/events.ts';
import { History } from '../columns/history.ts';
import { nullId } from '../columns/interner.ts';

/** The same history, in which other reads carry no information; undefined if no read is marked. O(events). */
export function onlyFinalReads({ events, reading }: History): History | undefined {
  const { type, f, fNames, finalReads } = events;
  if (finalReads === undefined) return undefined;
  const read = fNames.find('read');
  const value = events.value.map((id, event) =>
    f[event] === read && type[event] === okType && !finalReads.has(event) ? nullId : id,
  );
  return new History({ ...events, value }, { ...reading, nilRead: 'unknown' });
}
