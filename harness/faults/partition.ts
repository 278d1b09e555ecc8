/**
 * Cuts the links between groups of nodes; clients still reach every node. `LinkRule` says what each mode does to messages and
 * connections. A one-way cut `from` → `to` affects every message in that direction, including responses to requests from `to`.
 */
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import { message } from '../contract/messages/index.ts';
import type { LinkRule } from '../contract/runtime.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { ClusterView, Fault, FaultEffect, Unavailable } from './fault.ts';
import { namedLinks, namesLinks, withinRole } from './roles.ts';
import { cutOf, cutOff, shapes, shapesFor, type Cut, type Shape } from './shapes.ts';
import { choiceOf, namedNodes, pickWeighted, resolveTarget, targets } from './targets.ts';

const drawnModes = ['hold', 'drop', 'reset'] as const;
const modes = [...drawnModes, 'silent'] as const;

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
  evidence: ['link-cut', 'links-used', 'separation'],
  simulated: 'often',
  plot: { color: '#30638e', label: 'partition' },
  lasts: { min: 0.5, max: 0.85 },
  defaults: { mode: 'hold' },
  generate: (prng, { nodes, aim }) => {
    const possible = shapesFor(nodes.length);
    const picked = pickWeighted(prng, weights);
    const mode = prng.pick(drawnModes);
    if (aim === 'leader') return { shape: 'isolate-leader', mode };
    return { shape: possible.includes(picked) ? picked : 'isolate-leader', mode };
  },
  // Races need a late message, and retries a lost reply. On replies, `reset` acts like `drop`.
  varyBrief: (prng) => ({ mode: pickWeighted(prng, { hold: 4, drop: 4, reset: 1 }) }),
  effect: (params, view, prng) => {
    const mode = choiceOf(params, 'mode', modes);
    const isNamed = 'nodes' in params || namesLinks(params);
    if (isNamed || !('shape' in params)) {
      const cut = aimedCut(params, view, prng);
      if ('unavailable' in cut) return cut;
      return effectOf(cut, mode, {
        target: isNamed ? 'named' : choiceOf(params, 'target', targets),
        shape: 'named',
      });
    }
    const shape = choiceOf(params, 'shape', shapes);
    const cut = cutOf(shape, withinRole(params, view), prng);
    if ('unavailable' in cut) return cut;
    return effectOf(cut, mode, { target: shape === 'isolate-leader' ? 'leader' : shape, shape });
  },
};

/** Cuts the group off from the other nodes. */
export function isolating(
  group: readonly NodeId[],
  nodes: readonly NodeId[],
  mode: LinkRule['mode'],
): FaultEffect {
  return effectOf(cutOff(nodes, group), mode, { target: 'named', shape: 'named' });
}

function effectOf(
  { links, resolved }: Cut,
  mode: LinkRule['mode'],
  aim: { readonly target: string; readonly shape: string },
): FaultEffect {
  return {
    links: links.map(([from, to]) => ({ from, to, rule: { mode } })),
    resolved: { ...aim, mode, ...resolved },
  };
}

/** Cuts the links that the entry names, or isolates its `nodes` or its `target` from the rest. */
function aimedCut(params: ScheduleEntry['params'], view: ClusterView, prng: Prng): Cut | Unavailable {
  if (namesLinks(params) && !('nodes' in params)) return namedLinks(params, view, prng);
  const candidates = withinRole(params, view);
  const nodes =
    namedNodes(params, candidates) ?? resolveTarget(choiceOf(params, 'target', targets), candidates, prng);
  if ('unavailable' in nodes) return nodes;
  if (nodes.length === view.nodes.length && !('nodes' in params))
    return { unavailable: message('whole-cluster').text };
  return cutOff(view.nodes, nodes);
}
