/**
 * Links are cut between groups of nodes (clients still reach every node). Held messages arrive late, after healing;
 * dropped ones never; reset connections tell the node at once. A one-way cut of `from` → `to` concerns all messages of
 * `from` to `to`, answers to the other direction's requests included.
 */
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { ClusterView, Fault, FaultEffect } from './fault.ts';
import { cutOf, cutOff, cutOneWay, shapes, shapesFor, type Cut, type Shape } from './shapes.ts';
import { choiceOf, namedNodes, pickWeighted } from './targets.ts';

const modes = ['hold', 'drop', 'reset'] as const;

/** The leader is where most mistakes show: the shape that isolates it comes most often. */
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
  draw: (prng, { nodes, aim }) => {
    const possible = shapesFor(nodes.length);
    const drawn = pickWeighted(prng, weights);
    const mode = prng.pick(modes);
    if (aim === 'leader') return { shape: 'isolate-leader', mode };
    return { shape: possible.includes(drawn) ? drawn : 'isolate-leader', mode };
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

/** What names nodes: `nodes` are cut off from all others; or what `from` says is not heard by `to`. */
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
