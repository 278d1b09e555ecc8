/**
 * Network partition shapes, as sets of cut directed links. Groups are chosen at random, and links within a group stay
 * open.
 *
 *   halves            ●●|●●●   a majority and a minority
 *   one               ●|●●●●   one random node is isolated
 *   minority-third    ●|●●●●   a random third is isolated
 *   majorities-ring            every node sees a different majority (n ≥ 4)
 *   bridge            ●●(●)●●  two halves that share one node (n ≥ 3)
 *   isolate-leader    ◉|●●●●   the current leader is isolated
 *   one-way           ●●→|●●●  one side can receive from the other, but not send to it
 */
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import type { Json } from '../base/json.ts';
import { message } from '../contract/messages/index.ts';
import { noLeaderKnown, type ClusterView, type Unavailable } from './fault.ts';
import { randomSubset } from './targets.ts';

export const shapes = [
  'halves',
  'one',
  'minority-third',
  'majorities-ring',
  'bridge',
  'isolate-leader',
  'one-way',
] as const;
export type Shape = (typeof shapes)[number];

export type DirectedLink = readonly [from: NodeId, to: NodeId];

/** The links that a shape cuts, and the chosen groups, for the history. */
export interface Cut {
  readonly links: readonly DirectedLink[];
  readonly resolved: { readonly [name: string]: Json };
}

/** The shapes that are possible in a cluster of this size. */
export function shapesFor(nodeCount: number): readonly Shape[] {
  if (nodeCount < 2) return [];
  return shapes.filter(
    (shape) => !(shape === 'bridge' && nodeCount < 3) && !(shape === 'majorities-ring' && nodeCount < 4),
  );
}

/** Chooses random groups for a shape among the current nodes. */
export function cutOf(shape: Shape, view: ClusterView, prng: Prng): Cut | Unavailable {
  const { nodes, leader } = view;
  if (!shapesFor(nodes.length).includes(shape))
    return { unavailable: message('no-such-shape', { count: nodes.length, shape }).text };
  switch (shape) {
    case 'halves':
      return cutOff(nodes, randomSubset(nodes, Math.floor(nodes.length / 2), prng));
    case 'one':
      return cutOff(nodes, randomSubset(nodes, 1, prng));
    case 'minority-third':
      return cutOff(nodes, randomSubset(nodes, Math.max(1, Math.floor(nodes.length / 3)), prng));
    case 'isolate-leader':
      return leader === null ? noLeaderKnown : cutOff(nodes, [leader]);
    case 'majorities-ring':
      return ring(prng.shuffle(nodes));
    case 'bridge':
      return bridge(nodes, prng);
    case 'one-way':
      return oneWay(nodes, prng);
  }
}

/** Cuts both directions between `group` and the other nodes. */
export function cutOff(nodes: readonly NodeId[], group: readonly NodeId[]): Cut {
  const others = nodes.filter((node) => !group.includes(node));
  return {
    links: [...between(group, others), ...between(others, group)],
    resolved: { nodes: group, groups: [group, others] },
  };
}

/** Each node stays connected to just enough neighbours on both sides of a ring to form a majority with itself. */
function ring(order: readonly NodeId[]): Cut {
  const reach = Math.floor((Math.floor(order.length / 2) + 1) / 2);
  const links = order.flatMap((from, at) =>
    order
      .filter((_, other) => {
        const distance = Math.abs(at - other);
        return Math.min(distance, order.length - distance) > reach;
      })
      .map((to): DirectedLink => [from, to]),
  );
  return { links, resolved: { ring: order } };
}

function bridge(nodes: readonly NodeId[], prng: Prng): Cut {
  const shared = prng.pick(nodes);
  const rest = nodes.filter((node) => node !== shared);
  const { links, resolved } = cutOff(rest, randomSubset(rest, Math.floor(rest.length / 2), prng));
  return { links, resolved: { ...resolved, nodes: [shared], bridge: shared } };
}

function oneWay(nodes: readonly NodeId[], prng: Prng): Cut {
  const senders = randomSubset(nodes, prng.int(1, nodes.length), prng);
  return cutOneWay(
    senders,
    nodes.filter((node) => !senders.includes(node)),
  );
}

/** Cuts the links from `from` to `to`, in that direction only. */
function cutOneWay(from: readonly NodeId[], to: readonly NodeId[]): Cut {
  return { links: between(from, to), resolved: { nodes: from, from, to } };
}

function between(froms: readonly NodeId[], tos: readonly NodeId[]): DirectedLink[] {
  return froms.flatMap((from) => tos.map((to): DirectedLink => [from, to]));
}
