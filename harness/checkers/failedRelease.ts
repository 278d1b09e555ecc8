/** Finds the release with which a lock's holder tried to give it up, in vain. */
import type { History } from '../history/columns/history.ts';
import { falseId, nullId } from '../history/columns/interner.ts';
import { failOutcome, okOutcome } from '../history/columns/operations.ts';
import { clientOf } from '../history/clientNames.ts';

/**
 * The row of the first release that failed or was refused, among those that the holder invoked after the acquisition in
 * row `acquired` and before the event `before`. O(operations in between).
 */
export function failedRelease(history: History, acquired: number, before: number): number | undefined {
  const { events, operations } = history;
  const { f, key, process, input, output, outcome, start, length } = operations;
  const release = events.fNames.find('release');
  const clientAt = (row: number): string => clientOf(events, process[row] ?? 0);
  for (let row = acquired + 1; row < length && (start[row] ?? 0) < before; row++) {
    if (f[row] !== release || key[row] !== key[acquired]) continue;
    const isHolder =
      input[row] === nullId ? clientAt(row) === clientAt(acquired) : input[row] === input[acquired];
    const isRefused = outcome[row] === okOutcome && output[row] === falseId;
    if (isHolder && (outcome[row] === failOutcome || isRefused)) return row;
  }
  return undefined;
}
