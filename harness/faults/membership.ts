/**
 * Membership changes under load: a node is added temporarily, removed temporarily, or replaced permanently. Removing
 * the leader is the most demanding change.
 */
import { message } from '../contract/messages/index.ts';
import type { ClusterView, Fault, FaultEffect, Unavailable } from './fault.ts';
import {
  randomMemberTarget,
  resolveMember,
  fixedMembership,
  noNameLeft,
  type Removal,
} from './memberTargets.ts';
import { choiceOf, pickWeighted } from './targets.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';

const modes = ['add', 'remove', 'replace'] as const;

export const membership: Fault = {
  name: 'membership',
  meaning: 'adds, removes or replaces a member, if the system supports it',
  kind: 'members',
  evidence: ['member-changed'],
  simulated: 'never',
  plot: { color: '#2a9d8f', label: 'membership' },
  lasts: { min: 0.4, max: 0.9 },
  defaults: { mode: 'remove' },
  generate: (prng, { aim, hasFixedNodes }) => {
    if (hasFixedNodes) return { mode: 'remove', target: randomMemberTarget(prng, aim) };
    // Adding a node cannot hit the leader, so an entry aimed at the leader removes or replaces it.
    const mode = pickWeighted(prng, { add: aim === undefined ? 2 : 0, remove: 3, replace: 2 });
    return { mode, target: mode === 'add' ? 'new' : randomMemberTarget(prng, aim) };
  },
  effect: (params, view, prng) => {
    const mode = choiceOf(params, 'mode', modes);
    if (mode === 'add') return added(params, view);
    const found = resolveMember(params, view, prng);
    if ('unavailable' in found) return found;
    return mode === 'remove' ? removed(found) : replaced(found);
  },
};

function added(params: ScheduleEntry['params'], view: ClusterView): FaultEffect | Unavailable {
  const target = choiceOf(params, 'target', ['new']);
  if (view.membership === undefined) return fixedMembership;
  const { fresh } = view.membership;
  if (fresh === null) return noNameLeft;
  return {
    members: { leaves: null, joins: fresh, isPermanent: false, isLost: false },
    resolved: { target, nodes: [fresh], mode: 'add' },
  };
}

function removed({ target, node, membership }: Removal): FaultEffect | Unavailable {
  if (!membership.mayShrink) return { unavailable: message('too-few-members').text };
  return {
    members: { leaves: node, joins: null, isPermanent: false, isLost: false },
    resolved: { target, nodes: [node], mode: 'remove' },
  };
}

function replaced({ target, node, membership: { fresh } }: Removal): FaultEffect | Unavailable {
  if (fresh === null) return noNameLeft;
  return {
    members: { leaves: node, joins: fresh, isPermanent: true, isLost: false },
    resolved: { target, nodes: [node], joins: fresh, mode: 'replace' },
  };
}
