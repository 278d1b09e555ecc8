/**
 * Decides from what a system declares whether it elects leaders, which groups of its nodes must serve, and whether its nodes
 * catch up. Profiles, faults and checks all ask here, so that they do not depend on how the system was described.
 *
 * A reference model states these things one by one, and a manifest inherits them from its model. A test or a database names
 * its `protocol` instead. In case of doubt nothing is demanded, since a stall is a violation.
 */
import type { NodeId } from '../base/ids.ts';
import type { ApiProfile } from './apiProfile.ts';
import type { Claim } from './claim.ts';
import { testsReferenceModel, type RunConfig } from './config.ts';
import { anyOf, type Redundancy } from './redundancy.ts';
import { rosterOf, type Roster } from './roster.ts';
import type { OptionValues, System } from './system.ts';

/** The fields of a system that say how it replicates. */
export interface Declared extends Pick<
  System,
  'protocol' | 'failoverTimeoutMs' | 'redundancy' | 'front' | 'rolesAt' | 'firstNumber'
> {
  readonly leaderless?: boolean;
  claim?(options: OptionValues): Claim;
}

/**
 * - `none`: there is never a leader.
 * - `fixed`: no other node can replace the leader.
 * - `elected`: a majority replaces a silent leader.
 * - `unknown`: there is a leader, but the system does not say whether or how it is replaced.
 */
export type Leadership = 'none' | 'fixed' | 'elected' | 'unknown';

export interface Replication {
  readonly leadership: Leadership;
  /** Whether another node may replace the leader in a cluster of this size. */
  readonly mayFailOver: boolean;
  /** Whether every member gets every committed write once the faults are over. */
  readonly catchesUp: boolean;
}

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

/** A system as one run tests it. */
export interface Claimant {
  readonly model: Declared;
  readonly config: RunConfig;
  readonly profile: Pick<ApiProfile, 'writesAtFirst'>;
}

export function replicationOf(
  model: Declared,
  { nodes, options }: Pick<RunConfig, 'nodes' | 'options'>,
): Replication {
  const leadership = leadershipOf(model, options);
  // One of two nodes is no majority.
  const mayFailOver = (leadership === 'elected' && nodes >= 3) || (leadership === 'unknown' && nodes >= 2);
  const catchesUp = model.protocol === 'raft' || model.claim?.(options).catchesUp === true;
  return { leadership, mayFailOver, catchesUp };
}

/** Whether a program's leader counts as fixed only by the default of its model, about which its manifest says nothing. */
export function isTakeoverUnstated({
  submission,
  nodes,
  options,
}: Pick<RunConfig, 'submission' | 'nodes' | 'options'>): boolean {
  if (submission === undefined || nodes < 2) return false;
  return options['failover'] === 'none' && submission.manifest.options?.['failover'] === undefined;
}

/**
 * Undefined if the group must serve while its members reach each other and the proxies, and no other node. The default
 * group is the whole cluster.
 */
export function whyNoProgress(claimant: Claimant, group?: readonly NodeId[]): NoProgressReason | undefined {
  const { model, config, profile } = claimant;
  if (model.protocol === undefined && model.redundancy === undefined) return 'undeclared';
  const roster = rosterOf(model, config.options, config.nodes);
  if (model.protocol !== undefined && Object.keys(roster.roles).length > 1) return 'other-roles';
  const placements = placementsOf(model, config.options, roster.nodes);
  if (placements.length === 0) return 'options';
  const isElected = leadershipOf(model, config.options) === 'elected';
  if (isElected && profile.writesAtFirst === true) return 'writes-at-first';

  const members = group ?? roster.nodes;
  if (members.length < roster.nodes.length && hasUnknownParts(claimant, roster, placements))
    return 'unknown-parts';
  // A write may have to read first.
  const needs = placements.flatMap(({ read, write }) => [...read, ...write]);
  const isEnough = needs.every(
    ({ count, of }) => of.filter((node) => members.includes(node)).length >= count,
  );
  return isEnough ? undefined : 'too-few';
}

function leadershipOf(model: Declared, options: OptionValues): Leadership {
  if (model.leaderless === true) return 'none';
  if (model.protocol === 'raft') return 'elected';
  const timeoutMs = model.failoverTimeoutMs?.(options);
  if (timeoutMs === undefined) return 'unknown';
  return timeoutMs === null ? 'fixed' : 'elected';
}

function placementsOf(
  model: Declared,
  options: OptionValues,
  nodes: readonly NodeId[],
): readonly Redundancy[] {
  if (model.protocol !== 'raft') return model.redundancy?.(options, nodes) ?? [];
  const majority = anyOf(Math.floor(nodes.length / 2) + 1, nodes);
  return [{ read: majority, write: majority, copies: majority }];
}

/**
 * A program may give a key's replicas, or the part of a fixed leader, to other nodes than its model does. Its proxy may send
 * a key to the same node every time.
 */
function hasUnknownParts(
  { model, config, profile }: Claimant,
  { isProxied }: Roster,
  placements: readonly Redundancy[],
): boolean {
  if (testsReferenceModel(config)) return false;
  const leadership = leadershipOf(model, config.options);
  const mayKeepLeader = leadership === 'fixed' || leadership === 'unknown' || profile.writesAtFirst === true;
  return mayKeepLeader || isProxied || placements.length > 1;
}
