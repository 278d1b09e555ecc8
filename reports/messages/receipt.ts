/** When a node could first act on a message. The log has only the time at which the network delivered it. */
import { forNode } from '../../harness/faults/intervals.ts';
import type { Band } from '../data/bands.ts';
import { hits, isCrash } from '../story/relevantFault.ts';
import type { FindMessages } from './transit.ts';

/** Infinity if the node was down, or went down while the message waited for the end of a pause. */
type ReceiptNs = (node: string, arrivedNs: number) => number;

/** Searches the log at most once for each pause of a node. */
export function receiptsIn(bands: readonly Band[], find: FindMessages): ReceiptNs {
  const known = new Map<string, readonly number[]>();
  const sendsDuring = ({ fromNs, toNs }: Band, node: string): readonly number[] => {
    const [name, sender] = [`${node} ${fromNs} ${toNs}`, `"from":${JSON.stringify(node)},"to":`];
    const timesNs =
      known.get(name) ??
      find(fromNs, toNs, (line) => line.includes(sender))
        .filter(({ from }) => from === node)
        .map(({ sentNs }) => sentNs);
    known.set(name, timesNs);
    return timesNs;
  };
  return (node, arrivedNs) => {
    let atNs = arrivedNs;
    // A real process does not stop exactly when its pause is recorded, so what it sends overrules the band.
    for (const band of bands)
      if (isPausedBy(band, node, atNs))
        atNs = sendsDuring(band, node).find((sentNs) => sentNs >= arrivedNs) ?? band.toNs;
    const isLost = bands.some(
      (band) =>
        isCrash(band) && hits(band, node) && band.fromNs <= atNs && arrivedNs < forNode(band, node).toNs,
    );
    return isLost ? Infinity : atNs;
  };
}

export function isPausedBy({ fault, nodes, fromNs, toNs }: Band, node: string, atNs: number): boolean {
  return fault === 'pause' && nodes.includes(node) && fromNs <= atNs && atNs < toNs;
}
