/** Guarantees that locks and queues must keep across a crash. */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest } from '../directedTest.ts';

const leaderModels = ['raft', 'leader-follower'] as const;

export const serviceTests: readonly DirectedTest[] = [
  {
    name: 'lock-forgotten',
    mistake: message('mistake-lock-forgotten'),
    models: leaderModels,
    nodesMin: 1,
    workload: 'lock',
    level: 'mutual-exclusion',
    steps: [
      { ask: 'acquire', value: 'c1', at: 1 },
      { ask: 'release', value: 'c1', at: 1 },
      { ask: 'acquire', value: 'c1', at: 1 },
      { start: 'kill', nodes: 'all' },
      { stop: 'kill' },
      // Once this is granted, the service is back.
      { ask: 'acquire', key: 'another', value: 'c2', at: 'any', by: 2 },
      { ask: 'acquire', value: 'c2', at: 'each', by: 2, expect: 'anything' },
    ],
  },
  {
    name: 'queue-forgotten',
    mistake: message('mistake-queue-forgotten'),
    models: leaderModels,
    nodesMin: 1,
    workload: 'queue',
    level: 'no-lost-writes',
    steps: [
      { ask: 'enqueue', value: 1, at: 1 },
      { ask: 'enqueue', value: 2, at: 1 },
      { ask: 'dequeue', at: 1 },
      { start: 'kill', nodes: 'all' },
      { stop: 'kill' },
      { ask: 'dequeue', at: 'any', expect: 'answer', since: message('all-up-again') },
      { ask: 'dequeue', at: 'any' },
    ],
  },
];
