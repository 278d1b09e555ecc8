/**
 * Where a cluster's nodes are, as seen by the clients in each region. In an open loop, a client's distance changes nothing
 * at the nodes, so its round trip is added to the measured time and not waited for.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Prng } from '../../base/prng.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import { placeOf, regionsOf, roundTripMs } from '../../latency/networks.ts';

export interface ClientRegion {
  readonly region: string;
  /** The nodes that its clients use: its own, or else those of the nearest region that has any. */
  readonly nearest: readonly NodeId[];
  /** The round trip to those nodes. */
  readonly nearestMs: number;
  /** What the distance to each node adds to an operation. 0 within the region. */
  readonly travelMs: ReadonlyMap<NodeId, number>;
}

/** What the distance between a client's region and a node's adds to an operation. */
export function travelMs(network: NetworkLatency, from: string, to: string): number {
  return from === to ? 0 : roundTripMs(network, from, to);
}

/** Under a chosen placement, all measurements serve the network's clients. Otherwise only those of latency do. */
export function forClients(network: NetworkLatency): { readonly network?: NetworkLatency } {
  return network.regions === undefined ? {} : { network };
}

/** Empty for a network without regions. `entrances` are the nodes that clients may use. */
export function clientRegionsOf(
  network: NetworkLatency,
  entrances: readonly NodeId[],
): readonly ClientRegion[] {
  return regionsOf(network).map((region) => {
    const msTo = (node: NodeId): number => travelMs(network, region, placeOf(network, node));
    const leastMs = Math.min(...entrances.map(msTo));
    return {
      region,
      nearest: entrances.filter((node) => msTo(node) === leastMs),
      nearestMs: leastMs,
      travelMs: new Map(entrances.map((node) => [node, msTo(node)])),
    };
  });
}

/** Picks the region of each operation by the shares of `--clients-in`. Undefined without them. */
export function regionPicker(
  network: NetworkLatency,
  entrances: readonly NodeId[],
  prng: Prng,
): (() => ClientRegion | undefined) | undefined {
  const { clients } = network;
  if (clients === undefined) return undefined;
  const regions = new Map(clientRegionsOf(network, entrances).map((one) => [one.region, one]));
  return () => {
    let left = prng.next();
    const picked = clients.find(({ share }) => (left -= share) < 0) ?? clients.at(-1);
    return picked && regions.get(picked.region);
  };
}
