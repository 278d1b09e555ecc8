/** Tests that apply to every read/write store. */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest } from '../directedTest.ts';

const stores = ['quorum', 'raft', 'leader-follower', 'eventual', 'causal'] as const;

export const anyStoreTests: readonly DirectedTest[] = [
  {
    name: 'write-and-read',
    mistake: message('mistake-write-and-read'),
    models: stores,
    nodesMin: 1,
    workload: 'register',
    // Nodes that have not discovered each other yet still count as started.
    level: 'none',
    // 17 is unlikely to be returned by a program that has not stored anything.
    steps: [
      { ask: 'write', value: 17, at: 1, expect: 'answer', since: message('all-up') },
      // Other tests cover writes that become visible late.
      { ask: 'read', at: 1, until: 17, expect: 'answer', since: message('all-up') },
    ],
  },
  {
    name: 'forgets-after-kill',
    mistake: message('mistake-forgets-after-kill'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    models: stores,
    nodesMin: 1,
    workload: 'register',
    level: 'no-lost-writes',
    readsAll: true,
    invariants: ['durable-log', 'leader-completeness', 'state-machine-safety'],
    steps: [
      { ask: 'write', value: 1, at: 1 },
      // Shows that the read route exists, so that a later 404 means a missing value.
      { ask: 'read', at: 1 },
      { start: 'kill', nodes: 'all' },
      { stop: 'kill' },
      { ask: 'read', at: 'any', expect: 'answer', since: message('all-up-again') },
      { ask: 'read', key: 'another', at: 'any' },
    ],
  },
  {
    name: 'written-after-restart',
    mistake: message('mistake-written-after-restart'),
    models: ['quorum', 'eventual', 'causal'],
    nodesMin: 2,
    workload: 'register',
    level: 'no-lost-writes',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { ask: 'write', value: 2, at: 1 },
      { ask: 'write', value: 3, at: 1 },
      { ask: 'read', at: 2, until: 3 },
      { start: 'kill', nodes: [1] },
      { stop: 'kill' },
      { ask: 'read', at: 1 },
      { ask: 'write', value: 4, at: 1 },
    ],
  },
  {
    name: 'older-after-restart',
    mistake: message('mistake-older-after-restart'),
    shownBy: ['lost-write', 'unstable-read', 'diverged', 'wrong-result'],
    models: stores,
    workload: 'register',
    level: 'monotonic-reads',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { ask: 'write', value: 2, at: 1 },
      { ask: 'read', at: 2, expect: 'anything', until: 2 },
      { start: 'partition', nodes: [2], mode: 'reset' },
      { start: 'kill', nodes: [2] },
      { stop: 'kill' },
      { ask: 'read', at: 2, expect: 'anything' },
      { ask: 'read', at: 1 },
    ],
  },
];
