/**
 * Aims faults by role. `role` limits a fault's `target` to the nodes of one role. `from` and `to` select the links in one
 * direction, and `between` those in both; each end is a role or a list of nodes.
 */
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';
import type { Prng } from '../base/prng.ts';
import { message } from '../contract/messages/index.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { MalformedEntry, type ClusterView, type Unavailable } from './fault.ts';
import type { Cut, DirectedLink } from './shapes.ts';
import { choiceOf, namedNodes } from './targets.ts';

type Params = ScheduleEntry['params'];

/** The part of the cluster that the parameter `role` selects; all of it if there is none. */
export function withinRole({ role }: Params, view: ClusterView): ClusterView {
  if (role === undefined) return view;
  const nodes = nodesOfRole(role, view);
  return { ...view, nodes, leader: nodes.find((node) => node === view.leader) ?? null };
}

function nodesOfRole(role: Json, { nodes, roles = {} }: ClusterView): readonly NodeId[] {
  const all = Object.entries(roles);
  const [, members] = all.find(([name]) => name === role) ?? [];
  if (members === undefined) {
    const choices =
      all.length === 0 ? 'This system has no roles' : `The roles are ${Object.keys(roles).join(', ')}`;
    throw new MalformedEntry(`unknown role ${JSON.stringify(role)}. ${choices}`);
  }
  // A single role also has the nodes that joined later.
  return all.length === 1 ? nodes : nodes.filter((node) => members.includes(node));
}

export function namesLinks({ from, to, between }: Params): boolean {
  return (from ?? to ?? between) !== undefined;
}

/** The links that `from`, `to` or `between` select. With the target `one`, only those of one random pair of nodes. */
export function namedLinks(params: Params, view: ClusterView, prng: Prng): Cut | Unavailable {
  const isTwoWay = params['between'] !== undefined;
  const [first, second] = endsOf(params);
  const senders = nodesAt(first, isTwoWay ? 'between' : 'from', view);
  const others = nodesAt(second, isTwoWay ? 'between' : 'to', view);
  // A role may be cut from itself. A node that two lists share only sends.
  const receivers = Array.isArray(first) ? others.filter((node) => !senders.includes(node)) : others;
  const all = senders.flatMap((from) =>
    receivers.filter((to) => to !== from).map((to): DirectedLink => [from, to]),
  );
  const hasRole = typeof first === 'string' || typeof second === 'string';
  if (hasRole && all.length === 0) return { unavailable: message('link-to-itself').text };
  const isOne = hasRole && choiceOf({ target: 'all', ...params }, 'target', ['one', 'all']) === 'one';
  const links = isOne ? [prng.pick(all)] : all;
  const from = senders.filter((node) => links.some(([sender]) => sender === node));
  const to = receivers.filter((node) => links.some(([, receiver]) => receiver === node));
  if (!hasRole && !isTwoWay) return { links, resolved: { nodes: senders, from: senders, to } };
  const isNew = ([a, b]: DirectedLink): boolean => !links.some((link) => link[0] === a && link[1] === b);
  const back = isTwoWay ? links.map(([a, b]): DirectedLink => [b, a]).filter(isNew) : [];
  const direction = isTwoWay ? 'both' : 'one-way';
  return { links: [...links, ...back], resolved: { nodes: from, from, to, direction } };
}

function endsOf({ from, to, between }: Params): readonly (Json | undefined)[] {
  if (between === undefined) return [from, to];
  if (!Array.isArray(between) || between.length !== 2 || (from ?? to) !== undefined)
    throw new MalformedEntry(
      'the parameter "between" of a fault must list two roles, and replaces "from" and "to"',
    );
  return between as readonly Json[];
}

/** An omitted end is every node. */
function nodesAt(end: Json | undefined, parameter: string, view: ClusterView): readonly NodeId[] {
  if (typeof end === 'string') return nodesOfRole(end, view);
  return (end === undefined ? null : namedNodes({ [parameter]: end }, view, parameter)) ?? view.nodes;
}
