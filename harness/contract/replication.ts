/**
 * Decides from a system's definition whether it elects leaders, and which groups of its nodes must serve. The answers become part
 * of its description (systemDescription.ts).
 *
 * A reference model states these things one by one, and they are part of what a manifest's `model` means. A test or a database names
 * its `protocol` instead. In case of doubt nothing is demanded, since a stall is a violation.
 */
import type { NodeId } from '../base/ids.ts';
import { testsReferenceModel, type SystemConfig } from './config.ts';
import { stated, type Fact } from './fact.ts';
import { anyOf, type Needs, type Redundancy } from './redundancy.ts';
import type { Roster } from './roster.ts';
import type { OptionValues, System } from './system.ts';

/** The fields of a system that say how it replicates. */
type Declared = Pick<System, 'protocol' | 'leaderless' | 'failoverTimeoutMs' | 'redundancy'>;

/**
 * - `none`: there is never a leader.
 * - `fixed`: no other node can replace the leader.
 * - `elected`: a majority replaces a silent leader.
 */
export type Leadership = 'none' | 'fixed' | 'elected';

/**
 * Why a group of nodes need not accept a write.
 * - `undeclared`: the system names neither a protocol nor a model.
 * - `options`: under its options, success depends on more than which nodes are connected.
 * - `other-roles`: it has nodes besides those that run the protocol, and does not say what it needs of them.
 * - `writes-at-first`: its clients write only to the first node, so they could not follow a new leader.
 * - `unknown-parts`: the group lacks a node, and the program may have given that node a part of its own.
 * - `too-few`: the group has fewer nodes than operations need.
 */
export type NoProgressReason =
  | 'undeclared'
  | 'options'
  | 'other-roles'
  | 'writes-at-first'
  | 'unknown-parts'
  | 'too-few';

/** What a group needs before it must serve, or why none has to. With `hasUnknownParts`, it also needs every node. */
export type ServiceDemand =
  | { readonly needs: Needs; readonly hasUnknownParts: boolean }
  | { readonly whyNot: NoProgressReason };

/** Unknown if there may be a leader, but the system does not say whether or how it is replaced. */
export function leadershipOf(system: Declared, options: OptionValues): Fact<Leadership> {
  if (system.leaderless === true) return stated('none');
  if (system.protocol === 'raft') return stated('elected');
  const timeoutMs = system.failoverTimeoutMs?.(options);
  if (timeoutMs === undefined) return { basis: 'unknown' };
  return stated(timeoutMs === null ? 'fixed' : 'elected');
}

/** Whether another node may replace the leader in a cluster of this size. */
export function mayFailOver(leadership: Fact<Leadership>, nodes: number): boolean {
  // One of two nodes is no majority.
  return leadership.basis === 'unknown' ? nodes >= 2 : leadership.value === 'elected' && nodes >= 3;
}

/** Whether a program's leader counts as fixed only by the default of its model, about which its manifest says nothing. */
export function isTakeoverUnstated({ submission, nodes, options }: SystemConfig): boolean {
  if (submission === undefined || nodes < 2) return false;
  return options['failover'] === 'none' && submission.manifest.options?.['failover'] === undefined;
}

export function serviceDemandOf(
  system: Declared,
  config: SystemConfig,
  roster: Roster,
  writesAtFirst: boolean,
): ServiceDemand {
  if (system.protocol === undefined && system.redundancy === undefined) return { whyNot: 'undeclared' };
  if (system.protocol !== undefined && Object.keys(roster.roles).length > 1) return { whyNot: 'other-roles' };
  const placements = placementsOf(system, config.options, roster.nodes);
  if (placements.length === 0) return { whyNot: 'options' };
  const { value: leadership } = leadershipOf(system, config.options);
  if (leadership === 'elected' && writesAtFirst) return { whyNot: 'writes-at-first' };

  // A program may give a key's replicas, or the part of a fixed leader, to other nodes than its model does. Its proxy may send
  // a key to the same node every time.
  const mayKeepLeader = leadership === 'fixed' || leadership === undefined || writesAtFirst;
  const mayDifferFromModel = mayKeepLeader || roster.isProxied || placements.length > 1;
  return {
    // A write may have to read first.
    needs: placements.flatMap(({ read, write }) => [...read, ...write]),
    hasUnknownParts: mayDifferFromModel && !testsReferenceModel(config),
  };
}

/**
 * Undefined if the group must serve while its members reach each other and the proxies, and no other node. The default
 * group is the whole cluster.
 */
export function whyNoProgress(
  { service, roster }: { readonly service: ServiceDemand; readonly roster: Roster },
  group: readonly NodeId[] = roster.nodes,
): NoProgressReason | undefined {
  if ('whyNot' in service) return service.whyNot;
  if (group.length < roster.nodes.length && service.hasUnknownParts) return 'unknown-parts';
  const isEnough = service.needs.every(
    ({ count, of }) => of.filter((node) => group.includes(node)).length >= count,
  );
  return isEnough ? undefined : 'too-few';
}

function placementsOf(
  system: Declared,
  options: OptionValues,
  nodes: readonly NodeId[],
): readonly Redundancy[] {
  if (system.protocol !== 'raft') return system.redundancy?.(options, nodes) ?? [];
  const majority = anyOf(Math.floor(nodes.length / 2) + 1, nodes);
  return [{ read: majority, write: majority, copies: majority }];
}

/** The nodes whose disks may fail. */
export interface Expendable {
  readonly nodes: readonly NodeId[];
  /** Whether it is stated that every acknowledged write is also on another disk. */
  readonly haveCopies: boolean;
}

/** A minority of the first role, without which the others must serve. If no node can be spared, or that is unknown, the first ones. */
export function expendableNodes(
  system: Declared,
  options: OptionValues,
  description: { readonly service: ServiceDemand; readonly roster: Roster },
): Expendable {
  const { nodes: all, roles } = description.roster;
  const candidates = Object.values(roles).find((one) => one.length > 0) ?? all;
  const minority = Math.max(1, Math.floor((candidates.length - 1) / 2));
  const spared: NodeId[] = [];
  for (const node of candidates) {
    const others = all.filter((other) => other !== node && !spared.includes(other));
    if (spared.length < minority && whyNoProgress(description, others) === undefined) spared.push(node);
  }
  const nodes = spared.length > 0 ? spared : candidates.slice(0, minority);
  const placements = placementsOf(system, options, all);
  const isCopied = ({ copies }: Redundancy): boolean =>
    copies?.some(({ count, of }) => count > of.filter((node) => nodes.includes(node)).length) === true;
  return { nodes, haveCopies: spared.length > 0 && placements.every(isCopied) };
}
