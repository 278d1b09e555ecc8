/** Tests in which two updates of one key overlap. Slow links keep the first open until the second has begun. */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest, OperationStep, Step } from '../directedTest.ts';
import { majority, slow } from './singleCopy.ts';
import { isolate } from './sweeps.ts';

const stores = ['quorum', 'raft', 'leader-follower', 'eventual', 'causal'] as const;

/** Longer than the pause before an interrupted operation, and far shorter than a program's timeouts. */
const slowLinks = slow(60);

const writeAt = (at: number, key: string, value: number): OperationStep => ({
  ...{ ask: 'write', key, value, at, expect: 'anything' },
});

/** Waits for messages in flight too, since a program may acknowledge a write before they arrive. */
const settle: readonly Step[] = [{ wait: 'answers' }, { stop: 'slow' }, { wait: 300 }];

/** Twice, because replicas that disagree show only once a value has returned. */
const readEverywhere = (key: string): readonly Step[] => [
  { ask: 'read', key, at: 'any' },
  { ask: 'read', key, at: 'each', expect: 'anything' },
  { ask: 'read', key, at: 'each', expect: 'anything' },
];

/**
 * Replicas that get two writes in the same order agree, even if the versions are equal. So node 3 is reconnected after
 * node 1 has sent out the first write, and gets only the second.
 */
const writesAtOneNode = (key: string): readonly Step[] => [
  isolate(3),
  slowLinks,
  { ...writeAt(1, key, 81), isLeftOpen: true },
  {
    ...writeAt(1, key, 82),
    interrupt: { after: { direction: 'received', count: 1 }, by: [{ stop: 'partition' }] },
  },
  ...settle,
  ...readEverywhere(key),
];

/**
 * The reverse, for replicas that take the later of two equal versions: node 3 gets only the first write. A write-back
 * repairs those, so only the first read that involves node 3 can show it.
 */
const firstWriteStays = (key: string, reader: 1 | 3): readonly Step[] => [
  slowLinks,
  { ...writeAt(1, key, 81), isLeftOpen: true },
  { wait: 40 },
  // Node 1 has both responses to the first write's query, and one to the second's.
  { ...writeAt(1, key, 82), interrupt: { after: { direction: 'received', count: 3 }, by: [isolate(3)] } },
  ...settle,
  { ask: 'read', key, at: 'any' },
  isolate(2),
  { stop: 'partition', isFirst: true },
  { ask: 'read', key, at: reader, expect: 'anything' },
  { stop: 'partition' },
];

export const writesAtTwoNodes = (key: string, one: number, other: number): readonly Step[] => [
  slowLinks,
  { ...writeAt(one, key, 81), isLeftOpen: true },
  { ...writeAt(other, key, 82), isLeftOpen: true },
  ...settle,
];

/** Both expect the same value, so at most one may succeed. */
const swapsAt = (key: string, nodes: readonly number[], delayMs: number): readonly Step[] => [
  { ask: 'write', key, value: 1, at: 'any' },
  { ask: 'read', key, at: 'any' },
  slow(delayMs),
  ...nodes.map((at, index): Step => ({
    ...{ ask: 'cas', key, value: [1, 2 + index], at },
    ...{ expect: 'anything', isLeftOpen: true },
  })),
  ...settle,
  ...readEverywhere(key),
];

export const overlapTests: readonly DirectedTest[] = [
  {
    name: 'writes-at-one-node',
    mistake: message('mistake-writes-at-one-node'),
    models: stores,
    options: majority,
    workload: 'register',
    level: 'convergence',
    // A periodic exchange can spoil one round, but not both.
    steps: [
      ...writesAtOneNode('x'),
      ...writesAtOneNode('y'),
      ...firstWriteStays('v', 1),
      ...firstWriteStays('w', 3),
    ],
  },
  {
    name: 'writes-at-two-nodes',
    mistake: message('mistake-writes-at-two-nodes'),
    models: stores,
    options: majority,
    workload: 'register',
    level: 'convergence',
    // Nodes 2 and 3 have served no write yet, so their own counters are equal.
    steps: [
      ...writesAtTwoNodes('x', 2, 3),
      ...readEverywhere('x'),
      ...writesAtTwoNodes('y', 1, 2),
      ...readEverywhere('y'),
    ],
  },
  {
    name: 'cas-at-once',
    mistake: message('mistake-cas-at-once'),
    models: ['raft', 'leader-follower'],
    workload: 'register',
    level: 'linearizable',
    // One cas must succeed, and a program with very short timeouts may need the fast round for that.
    steps: [...swapsAt('x', [1, 1], 25), ...swapsAt('y', [1, 2], 25), ...swapsAt('z', [1, 1], 1)],
  },
];
