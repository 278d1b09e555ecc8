/** Puts the nodes of a cluster into chosen regions of a network. A placement lists the region of each node, from n1. */
import type { NetworkLatency } from '../contract/latency.ts';
import { unknownName } from '../text/choice.ts';
import { nameOfRoundTrips, quoted, regionCalled, regionList, rejecting } from './measured.ts';
import { lan, regionsOf, roundTripMs } from './networks.ts';

/** Its name covers only the regions with nodes. The others remain for clients. */
export function withPlacement(network: NetworkLatency, places: readonly string[]): NetworkLatency {
  return { ...network, name: nameOf(network, places), places, regions: regionsOf(network) };
}

/** The same for all networks that differ only in the order of their regions. */
export function sortedName(network: NetworkLatency): string {
  return nameOf(network, [...network.places].sort());
}

function nameOf(network: NetworkLatency, places: readonly string[]): string {
  const regions = [...new Set(places)];
  const figureOf = (from: string, to: string): number => {
    const isUnmeasured = JSON.stringify(network.between[from]?.[to]?.other) === JSON.stringify(lan);
    return isUnmeasured ? 0 : Number(roundTripMs(network, from, to).toPrecision(12));
  };
  const triangleMs = regions.map((from, at) => regions.slice(0, at + 1).map((to) => figureOf(from, to)));
  return nameOfRoundTrips({ places, triangleMs });
}

/** Parses `mumbai=2,london` or `mumbai,mumbai,london`, and sorts the regions. Throws UsageError. */
export function parsePlacement(text: string, network: NetworkLatency, nodesMax: number): readonly string[] {
  const regions = regionsOf(network);
  const reject = rejecting(`--placement ${quoted(text)}`);
  const places: string[] = [];
  for (const item of regionList(text, regions)) {
    // A region's name may contain `=`.
    const parts = regionCalled(item, regions) === undefined ? /^(.*)=(.*)$/s.exec(item) : null;
    const [, name = item, count = '1'] = parts ?? [];
    if (!/^\s*\d+\s*$/.test(count)) reject(`expected a number of nodes, found ${quoted(count)}`);
    if (places.length + Number(count) > nodesMax) reject(`a cluster has at most ${nodesMax} nodes`);
    const region = regionFor('--placement', name, network);
    places.push(...Array.from({ length: Number(count) }, () => region));
  }
  if (places.length === 0) reject('a cluster needs a node');
  return places.sort();
}

/** Throws UsageError for an unknown name. */
export function regionFor(flag: string, name: string, network: NetworkLatency): string {
  const region = regionCalled(name, regionsOf(network));
  if (region === undefined) throw unknownName(`region for ${flag}`, regionsOf(network), name.trim());
  return region;
}
