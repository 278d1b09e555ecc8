/**
 * Version vectors (Parker et al. 1983), which count the known writes of a key per node. The course and the routes
 * call them vector clocks. Entries are keyed by node number, as in `{"1": 2, "3": 1}`, and a missing entry is 0.
 */
import type { Vector } from '../kernel/vector.ts';

export type Clock = Vector;

/** The maximum counter, about a trillion writes per key and node. It keeps sums of entries exact. */
export const counterMax = 2 ** 40;

/**
 * The maximum number of entries in a clock, far above any cluster size. A node must never create a version that its
 * peers would reject, because they would reject the whole sync that contains it.
 */
export const entriesMax = { written: 1000, synced: 2 ** 53 / counterMax } as const;

/** Valid entry names. Course programs parse them as numbers, and fail on anything else. */
export const nodeNumberPattern = '^(0|[1-9][0-9]{0,5})$';

export function sizeOf(clock: Clock): number {
  return Object.keys(clock).length;
}

/** A canonical string for a clock, independent of the order of its entries. */
export function textOfClock(clock: Clock): string {
  const entries = Object.entries(clock).filter(([, counter]) => counter > 0);
  return entries
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([node, counter]) => `${node}:${counter}`)
    .join();
}
