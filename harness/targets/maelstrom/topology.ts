/** Maelstrom's topologies. Pure. */
import type { NodeId } from '../../base/ids.ts';

type Neighbours = Readonly<Record<string, readonly NodeId[]>>;

const byName = {
  line: (at: number) => [at - 1, at + 1],
  total: (at: number, count: number) =>
    Array.from({ length: count }, (_, other) => other).filter((other) => other !== at),
  tree2: (at: number) => inTree(at, 2),
  tree3: (at: number) => inTree(at, 3),
  tree4: (at: number) => inTree(at, 4),
  tree: (at: number) => inTree(at, 2),
  grid: (at: number, count: number) => {
    const side = Math.ceil(Math.sqrt(count));
    const column = at % side;
    return [at - side, ...(column > 0 ? [at - 1] : []), ...(column < side - 1 ? [at + 1] : []), at + side];
  },
} as const;

export const topologies = Object.keys(byName) as readonly (keyof typeof byName)[];
export type Topology = keyof typeof byName;

export function neighboursIn(topology: Topology, nodes: readonly NodeId[]): Neighbours {
  return Object.fromEntries(
    nodes.map((node, at) => [
      node,
      byName[topology](at, nodes.length).flatMap((other) => nodes[other] ?? []),
    ]),
  );
}

/** The parent and children of a node, with nodes numbered as in a heap. */
function inTree(at: number, fanout: number): readonly number[] {
  const childIndexes = Array.from({ length: fanout }, (_, child) => at * fanout + child + 1);
  return at === 0 ? childIndexes : [Math.floor((at - 1) / fanout), ...childIndexes];
}
