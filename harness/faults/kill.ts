/**
 * Kills nodes with SIGKILL and restarts them on their existing data. It may kill all nodes at once: acknowledged
 * writes are on disk, so a durable system survives that too.
 */
import { nodeFault } from './nodeFault.ts';

export const kill = nodeFault({
  name: 'kill',
  meaning: 'kills a node with SIGKILL, and later restarts it on the same data',
  kind: 'crashes',
  simulated: 'often',
  plot: { color: '#d1495b', label: 'kill' },
  lasts: { min: 0.08, max: 0.6 },
  weights: { one: 3, minority: 2, majority: 1, all: 1, leader: 3 },
  take: (nodes) => ({ down: nodes.map((node) => ({ node, by: 'kill' })) }),
});
