/** Code shared by `membership` and `rejoin-empty`: choosing the member to remove. */
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import { message } from '../contract/messages/index.ts';
import {
  type ClusterView,
  MalformedEntry,
  type MembershipView,
  noLeaderKnown,
  type Unavailable,
} from './fault.ts';
import { choiceOf, namedNodes, pickWeighted } from './targets.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';

const targets = ['one', 'leader'] as const;

/** A member to remove, and the symbolic target that selected it. */
export interface Removal {
  readonly target: string;
  readonly node: NodeId;
  readonly membership: MembershipView;
}

export const fixedMembership: Unavailable = {
  unavailable: message('no-membership').text,
};
export const noNameLeft: Unavailable = {
  unavailable: message('no-name-left').text,
};

export function randomMemberTarget(prng: Prng, aim: 'leader' | undefined): (typeof targets)[number] {
  const picked = pickWeighted(prng, { one: 2, leader: 1 });
  return aim ?? picked;
}

/** Resolves the target. A member that another entry involves is unavailable, so that no node is removed twice. */
export function resolveMember(
  params: ScheduleEntry['params'],
  view: ClusterView,
  prng: Prng,
): Removal | Unavailable {
  const named = namedNodes(params, view);
  if (named !== null && named.length > 1)
    throw new MalformedEntry(`only one member can be removed at a time, not ${named.join(' and ')}`);
  const target = named === null ? choiceOf(params, 'target', targets) : 'named';
  const { membership, leader } = view;
  if (membership === undefined) return fixedMembership;
  if (membership.hooks !== undefined)
    return hookedMember(target, { nodes: named ?? view.nodes, leader }, membership, prng);
  if (target === 'leader' && leader === null) return noLeaderKnown;
  const { free } = membership;
  if (free.length === 0) return { unavailable: message('all-members-busy').text };
  const node = named?.[0] ?? (target === 'leader' && leader !== null ? leader : prng.pick(free));
  if (!free.includes(node)) return { unavailable: message('member-busy', { node }).text };
  return { target, node, membership };
}

/** Hooks take out one node at a time. Any node stands in for a leader that is unknown, or whose role has no hooks. */
function hookedMember(
  target: string,
  { nodes, leader }: ClusterView,
  membership: MembershipView,
  prng: Prng,
): Removal | Unavailable {
  const { hooks } = membership;
  if (hooks?.isBusy) return { unavailable: message('member-still-away').text, isTransient: true };
  const candidates = nodes.filter((node) => hooks?.nodes.includes(node));
  if (candidates.length === 0) return { unavailable: message('member-without-hooks').text };
  if (target !== 'leader') return { target, node: prng.pick(candidates), membership };
  if (leader !== null && candidates.includes(leader)) return { target, node: leader, membership };
  return { target: 'one', node: prng.pick(candidates), membership };
}
