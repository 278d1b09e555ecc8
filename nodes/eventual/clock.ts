/**
 * Version vectors (Parker et al. 1983): per node, how many of its writes of a key are known. The course calls them
 * vector clocks, and so do the routes. Entries are named by the numbers of nodes: `{"1": 2, "3": 1}`; a missing entry
 * is 0.
 */
import type { Vector } from '../kernel/vector.ts';

export type Clock = Vector;

/** What an entry may hold at most, so that sums of entries stay exact. A trillion writes of one key at one node. */
export const counterMax = 2 ** 40;

/**
 * How many entries a write may come to have: more than any cluster has nodes. A version that other nodes would refuse
 * must not come into being, for they would refuse all that comes with it.
 */
export const entriesMax = { written: 1000, synced: 2 ** 53 / counterMax } as const;

/** What an entry may be called: programs of the course read it as a number, and fail at what is none. */
export const nodeNumberPattern = '^(0|[1-9][0-9]{0,5})$';

export function sizeOf(clock: Clock): number {
  return Object.keys(clock).length;
}

/** One text for equal clocks, in whatever order their entries came. */
export function textOfClock(clock: Clock): string {
  const entries = Object.entries(clock).filter(([, counter]) => counter > 0);
  return entries
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([node, counter]) => `${node}:${counter}`)
    .join();
}
