/**
 * Consistent hashing (DeCandia et al. 2007, §4.2). Each node owns many points on a ring. A key's preference list is
 * the sequence of distinct nodes that follow the key's hash. The first n are its replicas, and the rest stand in for
 * replicas that do not respond (§4.6). The list takes a node from every region before it takes a second from any, so a
 * key's replicas are spread as evenly as the regions allow.
 */
import { hash32 } from '../kernel/hash.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import { assert } from '../../harness/base/assert.ts';
import { regionOf } from './levels.ts';

/** Virtual nodes per node: enough to balance the load, and few enough to build the ring quickly. */
const pointsPerNode = 32;

export class Ring {
  /** The points in ascending order, and for each the preference list and replicas of the range that ends there. */
  private readonly points: readonly number[];
  private readonly lists: readonly (readonly NodeId[])[];
  readonly holders: readonly (readonly NodeId[])[];

  /** The same set of nodes always gives the same ring. O(points · nodes). */
  constructor(nodes: readonly NodeId[], replicaCount: number, regions: readonly string[] = []) {
    assert(nodes.length > 0, 'a ring needs at least one node');
    const owned = nodes
      .flatMap((node) =>
        Array.from({ length: pointsPerNode }, (_, at) => ({ point: hash32(`${node}/${at}`), node })),
      )
      .sort((left, right) => left.point - right.point || (left.node < right.node ? -1 : 1));
    this.points = owned.map(({ point }) => point);
    const lists = owned.map((_, at) => firstDistinct(owned, at, nodes.length));
    this.lists = replicaCount < nodes.length ? lists.map((list) => spread(list, regions)) : lists;
    this.holders = this.lists.map((list) => list.slice(0, replicaCount));
  }

  /** All nodes, in order of preference for the key. O(log points). */
  preferenceList(key: string): readonly NodeId[] {
    return this.lists[this.successor(hash32(key))] ?? [];
  }

  /** The nodes that hold the key. O(log points). */
  replicas(key: string): readonly NodeId[] {
    return this.holders[this.successor(hash32(key))] ?? [];
  }

  /** The index of the first point at or after `point`, wrapping around. */
  private successor(point: number): number {
    let [low, high] = [0, this.points.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.points[middle] ?? 0) < point) low = middle + 1;
      else high = middle;
    }
    return low % this.points.length;
  }
}

function firstDistinct(owned: readonly { readonly node: NodeId }[], from: number, count: number): NodeId[] {
  const found = new Set<NodeId>();
  for (let step = 0; found.size < count; step++) {
    const point = owned[(from + step) % owned.length];
    if (point !== undefined) found.add(point.node);
  }
  return [...found];
}

/** Orders nodes by their rank within their region, and then as they were. */
function spread(list: readonly NodeId[], regions: readonly string[]): NodeId[] {
  const seen = new Map<string, number>();
  const ranked = list.map((node) => {
    const region = regionOf(regions, node);
    const rank = seen.get(region) ?? 0;
    seen.set(region, rank + 1);
    return { node, rank };
  });
  return ranked.sort((left, right) => left.rank - right.rank).map(({ node }) => node);
}
