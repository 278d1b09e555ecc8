/**
 * Cuts the links between groups of nodes; clients still reach every node. Held messages arrive after healing, dropped
 * messages never arrive, and a reset fails the connection immediately. A one-way cut `from` → `to` affects every
 * message in that direction, including responses to requests from `to`.
 */
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { ClusterView, Fault, FaultEffect } from './fault.ts';
import { cutOf, cutOff, cutOneWay, shapes, shapesFor, type Cut, type Shape } from './shapes.ts';
import { choiceOf, namedNodes, pickWeighted } from './targets.ts';

const modes = ['hold', 'drop', 'reset'] as const;

/** Most bugs involve the leader, so isolating it has the highest weight. */
const weights: Readonly<Record<Shape, number>> = {
  'isolate-leader': 4,
  halves: 2,
  one: 1,
  'minority-third': 1,
  'majorities-ring': 2,
  bridge: 1,
  'one-way': 2,
};

export const partition: Fault = {
  name: 'partition',
  meaning: 'cuts the links between groups of nodes; messages are held or dropped, or connections reset',
  kind: 'partitions',
  simulated: 'often',
  plot: { color: '#30638e', label: 'partition' },
  lasts: { min: 0.5, max: 0.85 },
  generate: (prng, { nodes, aim }) => {
    const possible = shapesFor(nodes.length);
    const picked = pickWeighted(prng, weights);
    const mode = prng.pick(modes);
    if (aim === 'leader') return { shape: 'isolate-leader', mode };
    return { shape: possible.includes(picked) ? picked : 'isolate-leader', mode };
  },
  effect: (params, view, prng) => {
    const mode = choiceOf(params, 'mode', modes);
    const named = namedCut(params, view);
    if (named !== null) return effectOf(named, mode, { target: 'named', shape: 'named' });
    const shape = choiceOf(params, 'shape', shapes);
    const cut = cutOf(shape, view, prng);
    if ('unavailable' in cut) return cut;
    return effectOf(cut, mode, { target: shape === 'isolate-leader' ? 'leader' : shape, shape });
  },
};

function effectOf(
  { links, resolved }: Cut,
  mode: (typeof modes)[number],
  aim: { readonly target: string; readonly shape: string },
): FaultEffect {
  return {
    links: links.map(([from, to]) => ({ from, to, rule: { mode } })),
    resolved: { ...aim, mode, ...resolved },
  };
}

/**
 * A cut between explicitly named nodes: `nodes` are isolated from the rest, or messages from `from` to `to` are cut.
 */
function namedCut(params: ScheduleEntry['params'], view: ClusterView): Cut | null {
  const nodes = namedNodes(params, view);
  if (nodes !== null) return cutOff(view.nodes, nodes);
  const [from, to] = [namedNodes(params, view, 'from'), namedNodes(params, view, 'to')];
  if (from === null || to === null) return null;
  return cutOneWay(
    from,
    to.filter((node) => !from.includes(node)),
  );
}
