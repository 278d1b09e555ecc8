/** Tests for counters, sets and inventories that every node updates independently. */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest, Step } from '../directedTest.ts';

/** Some programs have only a single, unnamed counter. */
const key = 'counter';
const respondsAlone = message('responds-alone');

/** A quantity of one product. */
const lot = (cantidad: number) => ({ producto_id: 'p', cantidad, region: 'EU-WEST' });

/** Concurrent increments at node 1, one from each node's client. */
const concurrentAdds: readonly Step[] = [1, 2, 3].map((by) => ({
  ask: 'add',
  key,
  value: 1,
  at: 1,
  by,
  isLeftOpen: true,
  expect: 'anything',
}));
/** Enough rounds for a program without locking to lose an increment. */
const rounds = 30;

export const dataTypeTests: readonly DirectedTest[] = [
  {
    name: 'count-and-read',
    mistake: message('mistake-count-and-read'),
    models: ['crdt'],
    nodesMin: 1,
    workload: 'counter',
    // Nodes that have not discovered each other yet still count as started.
    level: 'none',
    steps: [
      { ask: 'add', key, value: 1, at: 1, expect: 'answer', since: respondsAlone },
      { ask: 'read', key, at: 1, until: 1, expect: 'answer', since: respondsAlone },
    ],
  },
  {
    name: 'sum-overwritten',
    mistake: message('mistake-sum-overwritten'),
    models: ['crdt'],
    workload: 'counter',
    level: 'no-lost-writes',
    steps: [
      { start: 'partition', nodes: [1], mode: 'reset' },
      { start: 'partition', nodes: [2], mode: 'reset' },
      { ask: 'add', key, value: 1, at: 1, expect: 'answer', since: respondsAlone },
      { ask: 'add', key, value: 10, at: 2, expect: 'answer', since: respondsAlone },
      { ask: 'add', key, value: 100, at: 3, expect: 'answer', since: respondsAlone },
      { stop: 'partition' },
      { ask: 'read', key, at: 'each', until: 111 },
      { wait: 'exchange' },
    ],
  },
  {
    name: 'additions-at-once',
    mistake: message('mistake-additions-at-once'),
    models: ['crdt'],
    workload: 'counter',
    level: 'no-lost-writes',
    steps: [
      ...Array.from({ length: rounds }, (): readonly Step[] => [
        ...concurrentAdds,
        { wait: 'answers' },
      ]).flat(),
      { ask: 'read', key, at: 1 },
    ],
  },
  {
    name: 'counted-twice',
    mistake: message('mistake-counted-twice'),
    models: ['crdt'],
    workload: 'counter',
    level: 'no-lost-writes',
    steps: [
      // Node 1 gets no acknowledgements, so it retransmits.
      { start: 'partition', from: 'others', to: [1], mode: 'reset' },
      { ask: 'add', key, value: 5, at: 1 },
      { ask: 'read', key, at: 2, until: 5 },
      // The next message from node 1 also includes the first increment.
      { ask: 'add', key, value: 3, at: 1 },
      { wait: 'exchange' },
      { stop: 'partition' },
    ],
  },
  {
    name: 'missed-additions',
    mistake: message('mistake-missed-additions'),
    owns: 'diverged',
    models: ['crdt'],
    workload: 'counter',
    level: 'no-lost-writes',
    steps: [
      { start: 'partition', nodes: [1], mode: 'reset' },
      { ask: 'add', key, value: 5, at: 1 },
      { wait: 'exchange' },
      { stop: 'partition' },
      { ask: 'read', key, at: 2, until: 5 },
    ],
  },
  {
    name: 'counter-forgotten',
    mistake: message('mistake-counter-forgotten'),
    models: ['crdt'],
    nodesMin: 1,
    workload: 'counter',
    level: 'no-lost-writes',
    steps: [
      { ask: 'add', key, value: 5, at: 1 },
      { start: 'kill', nodes: [1] },
      { stop: 'kill' },
      { ask: 'read', key, at: 1 },
      { ask: 'add', key, value: 1, at: 1 },
      // Peers can give a single node its count back.
      { start: 'kill', nodes: 'all' },
      { stop: 'kill' },
    ],
  },
  {
    name: 'subtraction-undone',
    mistake: message('mistake-subtraction-undone'),
    models: ['crdt'],
    options: { type: 'pn-counter' },
    workload: 'counter',
    level: 'no-lost-writes',
    steps: [
      { ask: 'add', key, value: 5, at: 1 },
      { ask: 'read', key, at: 2, until: 5 },
      { ask: 'add', key, value: -3, at: 1 },
      { ask: 'read', key, at: 2, until: 2 },
    ],
  },
  {
    name: 'removed-comes-back',
    mistake: message('mistake-removed-comes-back'),
    models: ['crdt'],
    options: { type: 'or-set' },
    workload: 'set',
    level: 'no-lost-writes',
    steps: [
      { ask: 'add', value: 1, at: 1 },
      { ask: 'add', value: 2, at: 1 },
      { ask: 'read', at: 2, until: [1, 2] },
      { ask: 'remove', value: 1, at: 2 },
      { wait: 'exchange' },
    ],
  },
  {
    name: 'added-after-restart',
    mistake: message('mistake-added-after-restart'),
    models: ['crdt'],
    options: { type: 'or-set' },
    workload: 'set',
    level: 'no-lost-writes',
    steps: [
      { ask: 'add', value: 1, at: 1 },
      { ask: 'add', value: 2, at: 1 },
      { ask: 'read', at: 2, until: [1, 2] },
      { ask: 'remove', value: 2, at: 1 },
      { ask: 'read', at: 2, until: [1] },
      // Isolate node 1 so that peers cannot remind it of what it had sent them.
      { start: 'partition', nodes: [1], mode: 'reset' },
      { start: 'kill', nodes: [1] },
      { stop: 'kill' },
      { ask: 'add', value: 3, at: 1 },
    ],
  },
  {
    name: 'sold-twice',
    mistake: message('mistake-sold-twice'),
    models: ['crdt'],
    options: { type: 'bounded-counter' },
    workload: 'inventory',
    level: 'never-oversold',
    steps: [
      { ask: 'restock', key: lot(0).producto_id, value: lot(10), at: 1 },
      { ask: 'read', key: lot(0).producto_id, value: lot(0), at: 2, until: lot(10) },
      // The seller may first need a transfer of units from other nodes.
      { ask: 'sell', key: lot(0).producto_id, value: lot(4), at: 2 },
      { start: 'partition', nodes: [1], mode: 'reset' },
      { ask: 'sell', key: lot(0).producto_id, value: lot(8), at: 1, expect: 'anything' },
      { ask: 'sell', key: lot(0).producto_id, value: lot(6), at: 2, expect: 'anything' },
    ],
  },
];
