/** Stops nodes with SIGTERM and restarts them: a graceful restart, as in an upgrade. */
import { nodeFault } from './nodeFault.ts';

export const stop = nodeFault({
  name: 'stop',
  meaning: 'stops a node with SIGTERM, and later restarts it on the same data',
  kind: 'crashes',
  evidence: ['node-down'],
  simulated: 'never',
  plot: { color: '#b56576', label: 'stop' },
  lasts: { min: 0.08, max: 0.6 },
  weights: { one: 3, minority: 2, majority: 1, all: 1, leader: 3 },
  take: (nodes) => ({ down: nodes.map((node) => ({ node, by: 'stop' })) }),
});
