/**
 * Checks whether every mismatched cas fits into the order that `chains.ts` found. At some point in the cas's
 * interval, the register must have held a value other than the expected one.
 *
 * The order is built as follows. A forward chain starts just before its first completion, and each operation takes
 * effect as early as its predecessors allow, so the last one directly follows the chain's last start. A backward
 * chain takes effect at a single moment: just after its last start, or after the last start of the forward chain that
 * contains that point. Moment i lies between events i and i + 1.
 */
import { mismatchAccess, noValue } from '../../accesses.ts';
import type { Cells } from './cells.ts';
import {
  ambiguous,
  type Chains,
  clusterOf,
  type Clusters,
  initialCluster,
  slotAfterClusters,
} from './clusters.ts';
import { none } from './scratch.ts';

/** Returns true only if all of them fit. O(cells log cells). */
export function mismatchesFit(cells: Cells, clusters: Clusters, chains: Chains): boolean {
  const { from, to } = periodsOf(cells, clusters, chains);
  for (let cell = 0; cell < cells.length; cell++) {
    if (cells.kind[cell] !== mismatchAccess) continue;
    const cluster = clusterOf(cells, cells.seen[cell] ?? noValue);
    if (cluster === ambiguous) return false;
    if (cluster === none || (cluster !== initialCluster && clusters.counts[cluster] === 0)) continue;
    const isBefore = (cells.start[cell] ?? 0) <= (from[cluster] ?? 0);
    const isAfter = (cells.end[cell] ?? 0) > (to[cluster] ?? 0);
    if (!isBefore && !isAfter) return false;
  }
  return true;
}

interface Periods {
  /** Per cluster, the moment at which its value was written: -1 for the initial value. */
  readonly from: Float64Array;
  /** Per cluster, the moment at which its value was overwritten: Infinity for the last value. */
  readonly to: Float64Array;
}

function periodsOf(cells: Cells, clusters: Clusters, chains: Chains): Periods {
  const from = new Float64Array(clusters.count);
  const to = new Float64Array(clusters.count).fill(Infinity);
  const { order, moment } = momentsOf(cells, clusters, chains);
  from[initialCluster] = -1;
  let current: number = initialCluster;
  for (const head of order) {
    let run = moment[head] ?? 0;
    for (let cluster = head; cluster !== none; cluster = chains.next[cluster] ?? none) {
      const writer = clusters.writer[cluster] ?? none;
      if (writer !== none) {
        run = Math.max(run, cells.start[writer] ?? 0);
        to[current] = run;
        from[cluster] = run;
        current = cluster;
      }
      run = Math.max(run, clusters.lastStart[cluster] ?? 0);
    }
  }
  return { from, to };
}

/** The chain heads in the order in which they take effect, and the moment of each. */
function momentsOf(
  { length, start, scratch }: Cells,
  { counts }: Clusters,
  { of, firstEnd, lastStart }: Chains,
): { readonly order: Int32Array; readonly moment: Int32Array } {
  const moment = scratch.array(slotAfterClusters + 5, length + 1);
  const heads: number[] = [];
  const isForward = (head: number): boolean => (firstEnd[head] ?? 0) < (lastStart[head] ?? 0);
  let forward: number = none;
  for (let cell = length - 1; cell >= 0; cell--) {
    const head = of[cell] ?? none;
    if (head === none || lastStart[head] !== start[cell] || counts[head] === 0) continue;
    heads.push(head);
    const last = lastStart[head] ?? 0;
    if (isForward(head)) {
      forward = head;
      moment[head] = (firstEnd[head] ?? 0) - 1;
    } else {
      const isInside = forward !== none && (firstEnd[forward] ?? 0) < last;
      moment[head] = isInside ? (lastStart[forward] ?? 0) : last;
    }
  }
  // At the same moment, backward chains precede the forward chain that starts there.
  const rank = (head: number): number => 2 * (moment[head] ?? 0) + (isForward(head) ? 1 : 0);
  return { order: Int32Array.from(heads).sort((a, b) => rank(a) - rank(b)), moment };
}
