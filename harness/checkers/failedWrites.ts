/**
 * Finds a failed write of a value, the likeliest source when a read returns a value that no other operation wrote.
 */
import type { Json } from '../base/json.ts';
import type { History } from '../history/columns/history.ts';
import { falseId, nullId } from '../history/columns/interner.ts';
import { failOutcome, okOutcome } from '../history/columns/operations.ts';

/** Per history, the failed writes by key and value. */
const cache = new WeakMap<History, ReadonlyMap<string, number>>();

/**
 * The first failed write or mismatched cas of this value (an id) to the read's key, provided that it was invoked
 * before the read completed. O(operations) on the first call.
 */
export function failedWriteOf(history: History, read: number, value: number): number | undefined {
  let rows = cache.get(history);
  if (rows === undefined) cache.set(history, (rows = indexFailedWrites(history)));
  const { key, start, end } = history.operations;
  const row = rows.get(`${key[read]} ${value}`);
  return row !== undefined && (start[row] ?? 0) < (end[read] ?? 0) ? row : undefined;
}

function indexFailedWrites({ operations, events }: History): ReadonlyMap<string, number> {
  const { length, key, outcome, f, input, output } = operations;
  const cas = events.fNames.find('cas');
  const rows = new Map<string, number>();
  for (let row = 0; row < length; row++) {
    const isMismatch = f[row] === cas && outcome[row] === okOutcome && output[row] === falseId;
    if (outcome[row] !== failOutcome && !isMismatch) continue;
    let value = input[row] ?? nullId;
    if (f[row] === cas) {
      const pair = events.values.get(value);
      value = Array.isArray(pair) && pair.length === 2 ? events.values.idOf(pair[1] as Json) : nullId;
    }
    const name = `${key[row]} ${value}`;
    // This skips reads, whose input is null.
    if (value !== nullId && !rows.has(name)) rows.set(name, row);
  }
  return rows;
}
