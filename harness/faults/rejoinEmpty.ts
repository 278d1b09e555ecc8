/**
 * Destroys a node and its disk. The node has forgotten its promises, so it must never rejoin under the same name.
 * When the fault ends, a new member with an empty disk replaces it, as an operator would arrange.
 */
import { message } from '../contract/messages/index.ts';
import type { Fault } from './fault.ts';
import { randomMemberTarget, resolveMember, noNameLeft } from './memberTargets.ts';

export const rejoinEmpty: Fault = {
  name: 'rejoin-empty',
  meaning: 'kills a node and erases its disk; an empty node later replaces it',
  kind: 'members',
  evidence: ['node-down'],
  simulated: 'never',
  plot: { color: '#6a4c93', label: 'rejoin-empty' },
  lasts: { min: 0.1, max: 0.6 },
  generate: (prng, { aim }) => ({ target: randomMemberTarget(prng, aim) }),
  effect: (params, view, prng) => {
    const found = resolveMember(params, view, prng);
    if ('unavailable' in found) return found;
    const { target, node, membership } = found;
    const { fresh, mayLoseDisk } = membership;
    if (!mayLoseDisk)
      return {
        unavailable: message('majority-at-risk').text,
        isTransient: true,
      };
    if (fresh === null) return noNameLeft;
    return {
      members: { leaves: node, joins: fresh, isPermanent: true, isLost: true },
      resolved: { target, nodes: [node], joins: fresh },
    };
  },
};
