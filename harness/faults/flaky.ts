/**
 * Unreliable links: connections are reset at random, and for reference models requests may also be delivered twice.
 */
import type { Fault } from './fault.ts';
import { randomTarget, linkEffect } from './linkFault.ts';
import { numberOf } from './targets.ts';

export const flaky: Fault = {
  name: 'flaky',
  meaning: 'resets connections at random; in reference models, also duplicates requests',
  kind: 'poor-links',
  evidence: ['link-flaky', 'links-used'],
  simulated: 'often',
  plot: { color: '#7a5c99', label: 'flaky' },
  lasts: { min: 0.4, max: 0.9 },
  defaults: { resetRatio: 0.1, duplicateRatio: 0 },
  generate: (prng, { aim, duplicates }) => {
    const target = randomTarget(prng, aim);
    const resetRatio = prng.int(1, 20) / 100;
    const duplicateRatio = prng.int(1, 20) / 100;
    return { target, resetRatio, duplicateRatio: duplicates === true ? duplicateRatio : 0 };
  },
  varyBrief: (prng) => ({ resetRatio: prng.int(20, 60) / 100 }),
  effect: (params, view, prng) =>
    linkEffect(params, view, prng, {
      resetRatio: numberOf(params, 'resetRatio', 0, 1),
      duplicateRatio: numberOf(params, 'duplicateRatio', 0, 1),
    }),
};
