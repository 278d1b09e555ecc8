/**
 * Kills nodes with SIGKILL and restarts them on their existing data. It may kill all nodes at once: acknowledged
 * writes are on disk, so a durable system survives that too.
 */
import type { Fault } from './fault.ts';
import { nodeFault } from './nodeFault.ts';

const keepingData = nodeFault({
  name: 'kill',
  meaning: 'kills a node with SIGKILL, and later restarts it on the same data',
  kind: 'crashes',
  evidence: ['node-down'],
  simulated: 'often',
  plot: { color: '#d1495b', label: 'kill' },
  lasts: { min: 0.08, max: 0.6 },
  weights: { one: 3, minority: 2, majority: 1, all: 1, leader: 3 },
  take: (nodes) => ({ down: nodes.map((node) => ({ node, by: 'kill' })) }),
});

/** No system claims to survive `erases`, so only directed tests set it: an empty node shows what its peers have stored. */
export const kill: Fault = {
  ...keepingData,
  effect: (params, view, prng) => {
    const effect = keepingData.effect(params, view, prng);
    if (params['erases'] !== true || 'unavailable' in effect) return effect;
    const down = (effect.down ?? []).map(({ node }) => ({ node, by: 'erase' }) as const);
    return { down, resolved: { ...effect.resolved, mode: 'erase' } };
  },
};
