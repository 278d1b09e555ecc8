/**
 * The placements that a search considers, and the fastest among them. Placements have the same *shape* if they differ
 * only in the names of their regions, such as all with 2 + 2 + 1 nodes. They then give the same guarantees and survive
 * the same failures, so only the fastest of each shape matters.
 */
import type { NetworkLatency } from '../../contract/latency.ts';
import { regionsOf } from '../../latency/networks.ts';
import { travelMs } from '../load/geography.ts';
import { Layout, rounded, sumOf } from './formula.ts';
import type { Paths } from './protocols.ts';

/** For one cluster size. Seven nodes in ten regions have 11,440 placements. */
const placementsMax = 12_000;
/** A placement takes time for each region with clients, so beyond this many there are fewer placements. */
const clientRegionsMax = 20;
/** Larger clusters have too many shapes, and are only spread evenly. */
const unevenNodesMax = 9;
/** The numbers of regions that they are spread over, besides the most. With seven, a majority outlasts the loss of three. */
const narrowSpreads = [1, 2, 3, 4, 5, 6, 7];

export interface Placements {
  readonly byShape: readonly (readonly Layout[])[];
  readonly isPruned: boolean;
}

/** Pruning never drops the region `kept`. */
export function placementsOf(network: NetworkLatency, nodes: number, kept?: string): Placements {
  const regions = byPromise(network, kept);
  if (nodes > unevenNodesMax) {
    const widest = Math.min(nodes, regions.length);
    const widths = [...narrowSpreads.filter((width) => width < widest), widest];
    const spreads = widths.map((width) => inTurn(regions.slice(0, width), nodes).sort());
    return { byShape: spreads.map((places) => [new Layout(network, places)]), isPruned: true };
  }
  const budget = placementsMax * Math.min(1, clientRegionsMax / (network.clients?.length ?? 1));
  const used = regions.filter((_, at) => multisetCount(at + 1, nodes) <= budget).sort();
  const byShape = new Map<string, Layout[]>();
  for (const places of multisets(used, nodes)) {
    const layout = new Layout(network, places);
    const counts = layout.regions.map((region) => places.filter((place) => place === region).length);
    const shape = counts.sort((a, b) => a - b).join();
    if (!byShape.has(shape)) byShape.set(shape, []);
    byShape.get(shape)?.push(layout);
  }
  return { byShape: [...byShape.values()], isPruned: used.length < regions.length };
}

export function inTurn(regions: readonly string[], nodes: number): string[] {
  return Array.from({ length: nodes }, (_, at) => regions[at % regions.length] ?? '');
}

/**
 * All regions, the most promising first. Quorums are fast in the regions that are central to all clients, and local
 * operations need a node near each client, so the two kinds alternate.
 */
export function byPromise(network: NetworkLatency, first?: string): readonly string[] {
  const { clients = [] } = network;
  const chosen = first === undefined ? [] : [first];
  const left = new Set(regionsOf(network).filter((region) => region !== first));
  while (left.size > 0) {
    const others = chosen.length % 2 === 0 ? [] : chosen;
    const served = clients.map(({ region, share }) => {
      return { region, share, ms: Math.min(...others.map((other) => travelMs(network, region, other))) };
    });
    const scores = [...left].map((place) => ({
      place,
      nearestMs: sumOf(
        served.map((one) => one.share * Math.min(one.ms, travelMs(network, one.region, place))),
      ),
      centralMs: sumOf(served.map((one) => one.share * travelMs(network, one.region, place))),
    }));
    const [best] = scores.sort((a, b) => a.nearestMs - b.nearestMs || a.centralMs - b.centralMs);
    if (best === undefined) break;
    chosen.push(best.place);
    left.delete(best.place);
  }
  return chosen;
}

function multisetCount(kinds: number, size: number): number {
  return size === 0 ? 1 : (multisetCount(kinds, size - 1) * (kinds + size - 1)) / size;
}

function multisets(items: readonly string[], size: number): string[][] {
  if (size === 0) return [[]];
  return items.flatMap((first, at) =>
    multisets(items.slice(at), size - 1).map((rest) => [first].concat(rest)),
  );
}

export interface Fastest {
  /** The leader's region comes first. */
  readonly places: readonly string[];
  readonly readMs: number;
  readonly writeMs: number;
}

/** Of equally fast layouts, the most compact wins. Null if none has a node in the region of `fixedLeader`. */
export function fastestOf(
  layouts: readonly Layout[],
  { read, write }: Paths,
  readShare: number,
  fixedLeader?: string,
): Fastest | null {
  let best: Fastest | null = null;
  let [leastMs, leastExtentMs] = [Infinity, Infinity];
  for (const layout of layouts) {
    const leaders = write.coordinator === 'leader' ? layout.regions : layout.regions.slice(0, 1);
    for (const leader of leaders) {
      if (fixedLeader !== undefined && leader !== fixedLeader) continue;
      const readMs = layout.latencyMs(read, leader);
      const writeMs = layout.latencyMs(write, leader);
      const meanMs = rounded(readShare * readMs + (1 - readShare) * writeMs);
      if (meanMs > leastMs || (meanMs === leastMs && layout.extentMs >= leastExtentMs)) continue;
      [leastMs, leastExtentMs] = [meanMs, layout.extentMs];
      best = { places: ledFrom(leader, layout.places), readMs: rounded(readMs), writeMs: rounded(writeMs) };
    }
  }
  return best;
}

export function ledFrom(leader: string, places: readonly string[]): readonly string[] {
  const at = places.indexOf(leader);
  return [leader, ...places.filter((_, other) => other !== at)];
}
