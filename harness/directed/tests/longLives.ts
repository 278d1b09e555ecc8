/** Tests of mistakes that need many updates: versions that outgrow a digit or a byte, snapshots, and bounded queues. */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest, OperationStep, Step } from '../directedTest.ts';
import { failover, majority, majorityAvailable, readByMajority } from './singleCopy.ts';
import { isolate } from './sweeps.ts';

const singleCopy = ['quorum', 'raft', 'leader-follower'] as const;
const heal: Step = { stop: 'partition' };

/** More than a byte can count. */
const updatesOfOneKey = 260;
/** More than the usual limits of a queue or a log, which are 10, 50 and 100. */
const entries = 110;
const updatesPerRead = 20;

const numbersUpTo = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at + 1);

/** The values are far apart, since a retried write adds to its value. */
const valueOf = (number: number): number => 10_000 * number;

const filler = (key: string, number: number, at: OperationStep['at']): OperationStep => ({
  ask: 'write',
  key,
  value: valueOf(number),
  at,
  isFiller: true,
});

/** Each on its own key, so that no later write hides a lost one. */
const manyEntries = (at: OperationStep['at']): readonly Step[] =>
  numbersUpTo(entries).map((number) => filler(`entry-${number}`, number, at));

/** Node 2 then holds a large number of one digit, of two digits and of one byte when the next size arrives. */
const checkpoints: readonly number[] = [8, 90, 240];

/** Updates at node 1. Without the reads, all might end before the replicas first exchange their state. */
const replicatedUpdates = (
  update: (number: number) => OperationStep,
  shown: (number: number) => number,
): readonly Step[] =>
  numbersUpTo(updatesOfOneKey).flatMap((number): readonly Step[] => {
    const step = update(number);
    if (!checkpoints.includes(number)) return [step];
    return [step, { ask: 'read', key: step.key!, at: 2, until: shown(number), isFiller: true }];
  });

const addition: OperationStep = { ask: 'add', key: 'counter', value: 1, at: 1, isFiller: true };

const manyAdditions: readonly Step[] = numbersUpTo(entries).map(() => addition);

const reconnected = message('reconnected');

export const longLifeTests: readonly DirectedTest[] = [
  {
    name: 'many-updates',
    mistake: message('mistake-many-updates'),
    models: singleCopy,
    options: majority,
    workload: 'register',
    level: 'no-lost-writes',
    steps: [
      ...numbersUpTo(updatesOfOneKey).flatMap((number): readonly Step[] =>
        number % updatesPerRead === 0
          ? [filler('x', number, 'any'), { ask: 'read', at: 'any', isFiller: true }]
          : [filler('x', number, 'any')],
      ),
      { ask: 'write', value: 1, at: 'any' },
      { ask: 'read', at: 'any' },
    ],
  },
  {
    name: 'many-overwrites',
    mistake: message('mistake-many-overwrites'),
    models: ['eventual', 'causal', 'crdt'],
    workload: 'register',
    level: 'no-lost-writes',
    steps: [
      ...replicatedUpdates((number) => filler('x', number, 1), valueOf),
      { ask: 'write', value: 1, at: 1 },
    ],
  },
  {
    name: 'restart-after-many',
    mistake: message('mistake-restart-after-many'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    models: [...singleCopy, 'eventual', 'causal'],
    workload: 'register',
    level: 'no-lost-writes',
    invariants: ['durable-log', 'leader-completeness', 'state-machine-safety'],
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { ask: 'read', at: 1 },
      ...manyEntries('any'),
      { start: 'kill', nodes: 'all' },
      { stop: 'kill' },
      { ask: 'read', at: 'any', expect: 'answer', since: message('all-up-again') },
      // The kill may have kept the last write from one node, and a final read would not look for it at the others.
      { ask: 'read', key: `entry-${entries}`, at: 'any', isFiller: true },
    ],
  },
  {
    name: 'far-behind-then-leads',
    mistake: message('mistake-far-behind-then-leads'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    invariants: ['leader-completeness', 'log-matching', 'state-machine-safety'],
    steps: [
      { ask: 'write', value: 1, at: 1 },
      isolate(2),
      ...manyEntries('any'),
      // The leader now needs node 2 for a majority. Of three nodes, only node 2 can then become leader.
      // Both groups leave a majority of four nodes as well.
      { start: 'partition', nodes: [3, 5], mode: 'reset' },
      { ...heal, isFirst: true },
      { ask: 'write', value: 2, at: 'any', expect: 'answer', since: majorityAvailable },
      { start: 'partition', nodes: [1, 5], mode: 'reset' },
      { ...heal, isFirst: true },
      readByMajority('others'),
    ],
  },
  {
    name: 'far-behind',
    mistake: message('mistake-far-behind'),
    models: ['eventual', 'causal', 'crdt'],
    workload: 'register',
    level: 'convergence',
    steps: [
      isolate(2),
      { ask: 'write', value: 1, at: 1 },
      ...manyEntries(1),
      { ask: 'write', key: 'y', value: 1, at: 1 },
      heal,
      // A program may send a few writes at a time, in either order.
      { ask: 'read', key: 'y', at: 2, until: 1, expect: 'repair', since: reconnected },
      { ask: 'read', at: 2, until: 1, expect: 'repair', since: reconnected },
    ],
  },
  {
    name: 'many-additions',
    mistake: message('mistake-many-additions'),
    models: ['crdt'],
    workload: 'counter',
    level: 'no-lost-writes',
    steps: [
      ...replicatedUpdates(
        () => addition,
        (number) => number,
      ),
      isolate(2),
      ...manyAdditions,
      heal,
    ],
  },
  {
    name: 'restart-after-many-additions',
    mistake: message('mistake-restart-after-many-additions'),
    models: ['crdt'],
    workload: 'counter',
    level: 'no-lost-writes',
    steps: [...manyAdditions, { start: 'kill', nodes: 'all' }, { stop: 'kill' }],
  },
];
