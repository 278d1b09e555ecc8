/**
 * Freezes nodes with SIGSTOP and later resumes them, like a long GC pause or a suspended machine. A resumed leader
 * may still act as leader after it has been replaced.
 */
import { nodeFault } from './nodeFault.ts';

export const pause = nodeFault({
  name: 'pause',
  meaning: 'pauses a node with SIGSTOP, and later resumes it',
  kind: 'pauses',
  evidence: ['node-paused'],
  simulated: 'often',
  plot: { color: '#edae49', label: 'pause' },
  lasts: { min: 0.2, max: 0.7 },
  weights: { one: 3, minority: 2, majority: 1, all: 0.5, leader: 4 },
  take: (nodes) => ({ paused: nodes }),
});
