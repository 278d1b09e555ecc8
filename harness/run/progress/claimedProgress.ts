/** Which groups of nodes a system claims to work with. In case of doubt it claims nothing, since a stall is a violation. */
import type { NodeId } from '../../base/ids.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import { testsReferenceModel, type RunConfig } from '../../contract/config.ts';
import { rosterOf } from '../../contract/roster.ts';
import type { System } from '../../contract/system.ts';

export interface Claimant {
  readonly model: Pick<System, 'front' | 'redundancy' | 'failoverTimeoutMs'> & {
    readonly leaderless?: boolean;
  };
  readonly config: RunConfig;
  readonly profile: ApiProfile;
}

/** The group's members reach each other and the proxies, and no other node. */
export function claimsProgress({ model, config, profile }: Claimant, group: readonly NodeId[]): boolean {
  const { nodes, isProxied } = rosterOf(model, config.options, config.nodes);
  const placements = model.redundancy?.(config.options, nodes) ?? [];
  if (placements.length === 0) return false;
  const failsOver = (model.failoverTimeoutMs?.(config.options) ?? null) !== null;
  // Its clients could not follow a new leader.
  if (failsOver && profile.writesAtFirst === true) return false;

  // A program may give a key's replicas, or the part of a fixed leader, to other nodes than its model does. Its proxy
  // may send a key to the same node every time.
  const hasFixedLeader = (model.leaderless !== true && !failsOver) || profile.writesAtFirst === true;
  const hasUnknownRoles =
    !testsReferenceModel(config) && (hasFixedLeader || isProxied || placements.length > 1);
  if (hasUnknownRoles && group.length < nodes.length) return false;
  // A write may have to read first.
  const needs = placements.flatMap(({ read, write }) => [...read, ...write]);
  return needs.every(({ count, of }) => of.filter((node) => group.includes(node)).length >= count);
}
