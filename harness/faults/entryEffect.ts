/** The effect of a schedule entry: its fault's effect, after defaults have been filled in and its role applied. */
import type { NodeId } from '../base/ids.ts';
import { createPrng, type Prng } from '../base/prng.ts';
import type { Roles } from '../contract/roster.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { MalformedEntry, type ClusterView, type Fault, type FaultEffect, type Unavailable } from './fault.ts';
import { faults } from './index.ts';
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
  // A default must not stand in for a misspelled parameter. Without one, a name that no fault has may be a note.
  const usesDefault = Object.keys(defaultsOf(fault, params)).some((name) => !(name in params));
  const ofAnyFault = faults.flatMap((one) => parametersOf(one, nodes)).map((name) => name.toLowerCase());
  const unknown = unknownParameters(fault, params, nodes).find(
    (name) => !internal.includes(name) && (usesDefault || ofAnyFault.includes(name.toLowerCase())),
  );
  if (unknown !== undefined) return unknownParameterProblem(fault, unknown, nodes);
  const rivals = rivalAims(params);
  if (rivals !== undefined) return `${fault.name} cannot obey both ${rivals}. Remove one of them`;
  try {
    if (isOfSituation({ params })) placeOf(params);
    // Assume the initial membership: later changes are known only at run time.
    const { view: membership } = new MembershipTracker(nodes, false);
    const leader = withinRole(params, { nodes, roles, leader: null }).nodes[0] ?? null;
    const view = { nodes, roles, leader, ...(membership && { membership }) };
    const effect = effectOf(fault, params, view, createPrng(seed));
    return 'unavailable' in effect ? effect.unavailable : null;
  } catch (error) {
    if (error instanceof MalformedEntry) return error.message;
    throw error;
  }
}

/** Two parameters that choose the nodes in different ways. `nodes` is no rival of `target` or `shape`, since it replaces them. */
function rivalAims(params: Params): string | undefined {
  const { nodes, shape, target, mode } = params;
  const end = ['from', 'to', 'between'].find((name) => name in params);
  if (end !== undefined && (nodes ?? shape) !== undefined)
    return `"${end}" and "${nodes ? 'nodes' : 'shape'}"`;
  if (nodes !== undefined) return mode === 'add' ? '"nodes" and the mode "add"' : undefined;
  if (shape === undefined || target === undefined) return undefined;
  return target === (shape === 'isolate-leader' ? 'leader' : shape) ? undefined : '"shape" and "target"';
}

export function unknownParameterProblem(fault: Fault, name: string, nodes: readonly NodeId[]): string {
  return `${fault.name} has no parameter ${JSON.stringify(name)}. Its parameters are ${parametersOf(fault, nodes).join(', ')}`;
}
