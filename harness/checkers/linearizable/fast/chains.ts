/**
 * Registers with cas in which every value is written once. A successful cas from a to b places the cluster of b
 * directly after that of a. Clusters thus form chains, each starting at a plain write or the initial value. A chain
 * plays the role of a cluster in `zones.ts`: no other operation can fall between its operations.
 *
 * The order within a chain is fixed, so a chain is valid if and only if no operation completed before an operation of
 * an earlier cluster started. An open write or cas counts if its value was read, or was matched by a cas that counts.
 * The others can be dropped, because the next operation is a plain write, which ignores the previous value.
 *
 * A mismatched cas only adds a constraint. An invalid history stays invalid, and a valid one stays valid if the cas
 * fits into the order that was found (`mismatches.ts`). If it does not fit, another order might, so this method
 * cannot decide.
 */
import { never } from '../../../history/columns/operations.ts';
import { mismatchAccess, noValue, updateAccess } from '../../accesses.ts';
import type { Cells } from './cells.ts';
import { cycle, matchedUnwritten, contradictionInChain, matchedTwice } from './chainWitness.ts';
import { ambiguous, type Chains, clusterOf, type Clusters, slotAfterClusters } from './clusters.ts';
import { mismatchesFit } from './mismatches.ts';
import type { Refutation } from './refutation.ts';
import { contradiction } from './registerWitness.ts';
import { none } from './scratch.ts';
import type { Decision } from './specialCase.ts';
import { conflictIn } from './zones.ts';

/** O(cells), or O(cells log cells) if any cas did not match. */
export function decideByChains(cells: Cells, clusters: Clusters): Decision | undefined {
  const chains = emptyChains(cells, clusters);
  const linkFailure = linkChains(cells, clusters, chains);
  if (linkFailure) return linkFailure === ambiguous ? undefined : linkFailure;
  const chainViolation = followChains(cells, clusters, chains);
  if (chainViolation) return chainViolation;
  for (let cell = 0; cell < cells.length; cell++) {
    const cluster = clusters.of[cell] ?? none;
    chains.of[cell] = cluster === none ? none : (chains.head[cluster] ?? none);
  }
  const conflict = conflictIn(cells.length, chains.of, cells.start, { ...chains, counts: clusters.counts });
  if (conflict) return contradiction(cells, chains.of, conflict);
  return hasMismatch(cells) && !mismatchesFit(cells, clusters, chains) ? undefined : { valid: true };
}

function emptyChains({ scratch, length }: Cells, { count }: Clusters): Chains {
  const [next, head, of, firstEnd, lastStart] = [0, 1, 2, 3, 4].map((slot) =>
    scratch.array(slotAfterClusters + slot, Math.max(count, length)),
  ) as [Int32Array, Int32Array, Int32Array, Int32Array, Int32Array];
  next.fill(none, 0, count);
  head.fill(none, 0, count);
  return { next, head, of, firstEnd, lastStart };
}

/** The cluster whose value this cluster's cas matched, or undefined if the cluster was not written by a cas. */
function sourceCluster(
  cells: Cells,
  { writer }: Clusters,
  cluster: number,
): number | typeof ambiguous | undefined {
  const cell = writer[cluster] ?? none;
  if (cell === none || cells.kind[cell] !== updateAccess) return undefined;
  return clusterOf(cells, cells.seen[cell] ?? noValue);
}

/** Sets `next`, and sets `counts` for every cluster that is matched by a cas that counts. */
function linkChains(
  cells: Cells,
  clusters: Clusters,
  chains: Chains,
): Refutation | typeof ambiguous | undefined {
  const { count, counts } = clusters;
  const { next } = chains;
  for (let origin = 0; origin < count; origin++) {
    if (counts[origin] === 0) continue;
    // Propagate `counts` backwards along the chain. Stop at a cluster that already counts, which is linked in its own
    // turn.
    let cluster = origin;
    for (;;) {
      const from = sourceCluster(cells, clusters, cluster);
      if (from === undefined) break;
      if (from === ambiguous) return ambiguous;
      if (from === none) return matchedUnwritten(cells, clusters, chains, cluster);
      if (next[from] !== none && next[from] !== cluster)
        return matchedTwice(cells, clusters, chains, [next[from] ?? none, cluster]);
      next[from] = cluster;
      if (counts[from] === 1) break;
      counts[from] = 1;
      cluster = from;
    }
  }
  return undefined;
}

/** Computes the head and the zone of each chain. */
function followChains(cells: Cells, clusters: Clusters, chains: Chains): Refutation | undefined {
  const { count, counts } = clusters;
  for (let cluster = 0; cluster < count; cluster++) {
    if (counts[cluster] === 0 || sourceCluster(cells, clusters, cluster) !== undefined) continue;
    const violation = followChain(cells, clusters, chains, cluster);
    if (violation) return violation;
  }
  // Every cluster that counts derives from one that counts, so a cluster that no head reaches must be in a cycle.
  for (let cluster = 0; cluster < count; cluster++)
    if (counts[cluster] === 1 && chains.head[cluster] === none)
      return cycle(cells, clusters, chains, cluster);
  return undefined;
}

function followChain(cells: Cells, clusters: Clusters, chains: Chains, head: number): Refutation | undefined {
  const { firstEnd, lastStart } = clusters;
  let chainEnd: number = never;
  let chainStart = -1;
  for (let cluster = head; cluster !== none; cluster = chains.next[cluster] ?? none) {
    const ended = firstEnd[cluster] ?? 0;
    if (cluster !== head && ended < chainStart)
      return contradictionInChain(cells, clusters, chains, [head, cluster]);
    chains.head[cluster] = head;
    chainEnd = Math.min(chainEnd, ended);
    chainStart = Math.max(chainStart, lastStart[cluster] ?? 0);
  }
  chains.firstEnd[head] = chainEnd;
  chains.lastStart[head] = chainStart;
  return undefined;
}

function hasMismatch({ length, kind }: Cells): boolean {
  for (let cell = 0; cell < length; cell++) if (kind[cell] === mismatchAccess) return true;
  return false;
}
