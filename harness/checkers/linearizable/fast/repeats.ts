/**
 * An early exit for registers whose values repeat. Clusters require every value that is read to be written once. If a
 * few values are written over and over, the first operations reveal it, and no clusters need to be built.
 */
import { AccessReader, initialId, noValue, readAccess } from '../../accesses.ts';
import { okOutcome } from '../../../history/columns/operations.ts';
import type { Part } from './specialCase.ts';

/** Number of operations to examine. If no value has repeated by then, the full analysis is worth running. */
const rowsMax = 64;

/**
 * Whether the first operations show that clusters cannot be determined, because a value that is read was written more
 * than once or an operation is not a register access. `clustersOf` would then give up too: all earlier reads returned
 * written values, so it would not find a violation first. A result of false is inconclusive. O(1).
 */
export function repeatsEarly({ history, spec, rows, initial }: Part): boolean {
  const valueCount = history.events.values.size;
  if (!spec.accesses || valueCount > rows.length) return false;
  const { outcome, f } = history.operations;
  const reader = new AccessReader(history, spec);
  /** Per value, how often it was written. The initial value counts as one write. */
  const writeCounts = new Map<number, number>([[initialId(history, spec, initial), 1]]);
  for (let at = 0; at < rows.length && at < rowsMax; at++) {
    const row = rows[at] ?? 0;
    if (!reader.supports(f[row] ?? 0) || !reader.read(row, outcome[row] === okOutcome)) return true;
    if (reader.isNoOp) continue;
    if (reader.left !== noValue) writeCounts.set(reader.left, (writeCounts.get(reader.left) ?? 0) + 1);
    if (reader.kind !== readAccess) continue;
    const times = writeCounts.get(reader.seen) ?? 0;
    if (times !== 1) return times > 1;
  }
  return false;
}
