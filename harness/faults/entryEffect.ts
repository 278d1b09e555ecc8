/** The effect of a schedule entry: its fault's effect, after defaults have been filled in and its role applied. */
import type { NodeId } from '../base/ids.ts';
import { createPrng, type Prng } from '../base/prng.ts';
import { message } from '../contract/messages/index.ts';
import type { Roles } from '../contract/roster.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { MalformedEntry, type ClusterView, type Fault, type FaultEffect, type Unavailable } from './fault.ts';
import { MembershipTracker } from './membershipTracker.ts';
import { namesLinks, withinRole } from './roles.ts';
import { isOfSituation, placeOf } from './situationEntries.ts';

type Params = ScheduleEntry['params'];

export function isLinkFault({ kind }: Fault): boolean {
  return kind === 'partitions' || kind === 'poor-links';
}

/** Throws MalformedEntry. */
export function effectOf(
  fault: Fault,
  given: Params,
  view: ClusterView,
  prng: Prng,
): FaultEffect | Unavailable {
  const { role } = given;
  if (role !== undefined && isLinkFault(fault) && namesLinks(given))
    throw new MalformedEntry('a fault takes either "role", or "from" and "to", or "between"');
  const named = ['nodes', 'from', 'to', 'between'].flatMap((name) => [given[name]].flat(2));
  const gone = view.membership?.known.find((node) => named.includes(node) && !view.nodes.includes(node));
  if (gone !== undefined) return { unavailable: message('not-a-member', { node: gone }).text };
  const params = { ...defaultsOf(fault, given), ...given };
  // The links of a role also lead to the other roles.
  const effect = fault.effect(params, isLinkFault(fault) ? view : withinRole(params, view), prng);
  if (role === undefined || 'unavailable' in effect) return effect;
  return { ...effect, resolved: { ...effect.resolved, role } };
}

function defaultsOf(fault: Fault, given: Params): Params {
  const isAimed =
    (fault.kind === 'members' && given['mode'] === 'add') ||
    'nodes' in given ||
    (isLinkFault(fault) && (namesLinks(given) || 'shape' in given));
  return { ...(!isAimed && { target: 'one' }), ...fault.defaults };
}

/** The parameters that the fault does not have. */
export function unknownParameters(fault: Fault, params: Params, nodes: readonly NodeId[]): readonly string[] {
  const known = parametersOf(fault, nodes);
  return Object.keys(params).filter((name) => !known.includes(name));
}

export function parametersOf(fault: Fault, nodes: readonly NodeId[]): readonly string[] {
  const own = Object.keys({ ...fault.generate(createPrng(0), { nodes }), ...fault.defaults });
  return [
    ...new Set(['role', 'target', 'nodes', ...(isLinkFault(fault) ? ['from', 'to', 'between'] : []), ...own]),
  ];
}

/** The parameters that only Ordeal writes, but that a saved schedule may contain. */
const internal = [
  'among',
  'after',
  'hits',
  'downMs',
  'beforeFirstWrite',
  'isAdded',
  'outlastsWriteMs',
  'outlastsLeaderMs',
  'eachNode',
  'replacesRepeats',
  'untilServed',
  'sparesEnd',
  'erases',
  'as',
  'situation',
  'turn',
];

/** Why the fault could not start in this cluster, whichever node leads it. Null if it could. */
export function entryProblem(
  fault: Fault,
  { params, seed }: Pick<ScheduleEntry, 'params' | 'seed'>,
  nodes: readonly NodeId[],
  roles: Roles,
): string | null {
  // A default must not stand in for a misspelled parameter.
  const usesDefault = Object.keys(defaultsOf(fault, params)).some((name) => !(name in params));
  const [unknown] = unknownParameters(fault, params, nodes).filter((name) => !internal.includes(name));
  if (usesDefault && unknown !== undefined) return unknownParameterProblem(fault, unknown, nodes);
  const effect = assumedEffect(fault, { params, seed }, nodes, roles);
  return 'unavailable' in effect ? effect.unavailable : null;
}

/**
 * The parameters of a valid entry that do nothing, such as one of another fault, or `target` beside `shape`. A parameter
 * does nothing if nonsense in its place has the same effect, unless that effect is what it asks for anyway.
 */
export function unusedParameters(
  fault: Fault,
  { params, seed }: Pick<ScheduleEntry, 'params' | 'seed'>,
  nodes: readonly NodeId[],
  roles: Roles,
): readonly string[] {
  const effect = assumedEffect(fault, { params, seed }, nodes, roles);
  if ('unavailable' in effect) return [];
  const replaced = 'nodes' in params ? ['target', 'shape'] : [];
  return Object.keys(params).filter((name) => {
    if (internal.includes(name) || replaced.includes(name)) return false;
    if (JSON.stringify(params[name]) === JSON.stringify(effect.resolved[name])) return false;
    const withNonsense = assumedEffect(fault, { params: { ...params, [name]: {} }, seed }, nodes, roles);
    return JSON.stringify(withNonsense) === JSON.stringify(effect);
  });
}

/** The effect with the first node as leader, and with the initial membership: later changes are known only at run time. */
function assumedEffect(
  fault: Fault,
  { params, seed }: Pick<ScheduleEntry, 'params' | 'seed'>,
  nodes: readonly NodeId[],
  roles: Roles,
): FaultEffect | Unavailable {
  try {
    if (isOfSituation({ params })) placeOf(params);
    const { view: membership } = new MembershipTracker(nodes, false);
    const leader = withinRole(params, { nodes, roles, leader: null }).nodes[0] ?? null;
    const view = { nodes, roles, leader, ...(membership && { membership }) };
    return effectOf(fault, params, view, createPrng(seed));
  } catch (error) {
    if (error instanceof MalformedEntry) return { unavailable: error.message };
    throw error;
  }
}

export function unknownParameterProblem(fault: Fault, name: string, nodes: readonly NodeId[]): string {
  return `${fault.name} has no parameter ${JSON.stringify(name)}. Its parameters are ${parametersOf(fault, nodes).join(', ')}`;
}
