/**
 * Restarts all nodes at once, as in a power cut or a full-cluster upgrade. No node retains its memory, so the cluster
 * must recover from disk alone.
 */
import type { Fault } from './fault.ts';
import { choiceOf, pickWeighted } from './targets.ts';

const downModes = ['kill', 'stop'] as const;

export const restartAll: Fault = {
  name: 'restart-all',
  meaning: 'kills or stops all nodes at once, and restarts them on the same data',
  kind: 'crashes',
  evidence: ['node-down'],
  simulated: 'never',
  plot: { color: '#8f2d56', label: 'restart-all' },
  lasts: { min: 0.05, max: 0.25 },
  defaults: { target: 'all', by: 'kill' },
  // Ignores `aim`: the leader is always hit.
  generate: (prng) => ({ target: 'all', by: pickWeighted(prng, { kill: 2, stop: 1 }) }),
  effect: (params, { nodes }) => {
    const target = choiceOf(params, 'target', ['all']);
    const by = choiceOf(params, 'by', downModes);
    return { down: nodes.map((node) => ({ node, by })), resolved: { target, nodes, by } };
  },
};
