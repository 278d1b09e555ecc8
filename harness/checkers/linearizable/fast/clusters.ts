/**
 * Clusters and zones (Gibbons & Korach, "Testing Shared Memories", SIAM J. Comput. 1997). If every value is written
 * once, a write and all reads of its value form a cluster. The register held that value at some point before the
 * cluster's first completion, and at some point after its last start. The interval between these two events is the
 * cluster's zone.
 *
 * The initial value has a virtual write that completes before all operations. An open write whose value was never
 * read may not have taken effect, and does not count. A value that is written twice but never read is harmless: each
 * write forms its own cluster.
 */
import { never } from '../../../history/columns/operations.ts';
import { mismatchAccess, noValue, readAccess } from '../../accesses.ts';
import { freeSlot, type Cells } from './cells.ts';
import { none } from './scratch.ts';

/** The cluster of the initial value. */
export const initialCluster = 0;
/** The note for a value that belongs to several clusters. */
const several = -2;
/** An event index before all operations. */
const before = -1;

export interface Clusters {
  readonly count: number;
  /** Per cell, its cluster, or `none` for a mismatched cas. */
  readonly of: Int32Array;
  /** Per cluster, the index of its first completion: -1 for the initial value, `never` if no operation completed. */
  readonly firstEnd: Int32Array;
  /** Per cluster, the index of its last invocation: -1 for an initial value that was never read. */
  readonly lastStart: Int32Array;
  /** Per cluster, the cell that wrote its value: `none` for the initial value. */
  readonly writer: Int32Array;
  /** Per cluster, 1 if it is known to have taken effect. */
  readonly counts: Int32Array;
}

/**
 * A read whose value was never written, or was written only by an operation that started after the read completed.
 */
export interface UnexplainedRead {
  readonly cell: number;
  /** The later write, or `none`. */
  readonly writer: number;
}

/** A read returned a value that was written more than once, so the clusters cannot be determined. */
export const ambiguous = 'ambiguous';

/** The first scratch slot that clusters do not use. */
export const slotAfterClusters = freeSlot + 5;

/** Computes the clusters of a register. The value notes stay set until `clearNotes` is called. O(cells). */
export function clustersOf(cells: Cells): Clusters | UnexplainedRead | typeof ambiguous {
  const { scratch, length, left, start, end, initial } = cells;
  const [of, firstEnd, lastStart, writer, counts] = [0, 1, 2, 3, 4].map((slot) =>
    scratch.array(freeSlot + slot, length + 1),
  ) as [Int32Array, Int32Array, Int32Array, Int32Array, Int32Array];
  const { notes } = scratch;
  let count = 1;
  [firstEnd[0], lastStart[0], writer[0], counts[0]] = [before, before, none, 0];
  notes[initial] = initialCluster;
  for (let cell = 0; cell < length; cell++) {
    const value = left[cell] ?? noValue;
    if (value === noValue) continue;
    notes[value] = notes[value] === none ? count : several;
    of[cell] = count;
    firstEnd[count] = end[cell] ?? 0;
    lastStart[count] = start[cell] ?? 0;
    writer[count] = cell;
    counts[count++] = end[cell] === never ? 0 : 1;
  }
  const clusters = { count, of, firstEnd, lastStart, writer, counts };
  return addReads(cells, clusters) ?? clusters;
}

function addReads(cells: Cells, clusters: Clusters): UnexplainedRead | typeof ambiguous | undefined {
  const { length, kind, seen, start, end, scratch } = cells;
  const { of, firstEnd, lastStart, writer, counts } = clusters;
  const { notes } = scratch;
  for (let cell = 0; cell < length; cell++) {
    if (kind[cell] === mismatchAccess) of[cell] = none;
    if (kind[cell] !== readAccess) continue;
    const cluster = notes[seen[cell] ?? 0] ?? none;
    if (cluster === several) return ambiguous;
    if (cluster === none) return { cell, writer: none };
    const wrote = writer[cluster] ?? none;
    const ended = end[cell] ?? 0;
    if (wrote !== none && ended < (start[wrote] ?? 0)) return { cell, writer: wrote };
    of[cell] = cluster;
    counts[cluster] = 1;
    if (ended < (firstEnd[cluster] ?? 0)) firstEnd[cluster] = ended;
    // Cells are sorted by start.
    if ((start[cell] ?? 0) > (lastStart[cluster] ?? 0)) lastStart[cluster] = start[cell] ?? 0;
  }
  return undefined;
}

/** The cluster of a value, `ambiguous` if it has several, or `none`. */
export function clusterOf({ scratch }: Cells, value: number): number | typeof ambiguous {
  const cluster = scratch.notes[value] ?? none;
  return cluster === several ? ambiguous : cluster;
}

/** Clears the value notes. */
export function clearNotes({ scratch: { notes }, length, left, initial }: Cells): void {
  notes[initial] = none;
  for (let cell = 0; cell < length; cell++) if (left[cell] !== noValue) notes[left[cell] ?? 0] = none;
}

export interface Chains {
  /** Per cluster, the cluster of the cas that matched it, or `none`. */
  readonly next: Int32Array;
  /** Per cluster, the head of its chain. `none` until computed, and for clusters that do not count. */
  readonly head: Int32Array;
  /** Per cell, the head of its chain. */
  readonly of: Int32Array;
  /** Per head, the index of the chain's first completion. */
  readonly firstEnd: Int32Array;
  /** Per head, the index of the chain's last invocation. */
  readonly lastStart: Int32Array;
}
