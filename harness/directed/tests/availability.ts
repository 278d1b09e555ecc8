/** Tests that a system goes on without one of its nodes, and that it repairs what a node has missed. */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest, OperationStep, Start, Step, Turns } from '../directedTest.ts';
import { failover, majority, majorityAvailable, readByMajority } from './singleCopy.ts';

const singleCopy = ['quorum', 'raft', 'leader-follower'] as const;

const servedWrite: OperationStep = {
  ask: 'write',
  value: 1,
  at: 'any',
  expect: 'answer',
  since: majorityAvailable,
};
const servedRead = readByMajority('any');

const withoutEachNode = (fault: Start): Turns => ({
  withoutEachNode: fault,
  steps: [servedWrite, servedRead],
});

const isolation: Start = { start: 'partition', mode: 'reset' };

/** The second absence starts just after a repair, so its own repair takes a whole period of the program's timer. */
const missedTwice = (update: (round: number) => OperationStep): readonly Step[] =>
  [1, 2].flatMap((round): readonly Step[] => [
    { ...isolation, nodes: [2] },
    update(round),
    // Wait until no message is in flight that healing the partition would let through.
    { wait: 300 },
    { stop: 'partition' },
    {
      ask: 'read',
      key: update(round).key ?? 'x',
      at: 2,
      until: round,
      expect: 'repair',
      since: message('reconnected'),
    },
  ]);

const missedByFollower = (value: number, at: OperationStep['at']): readonly Step[] => [
  { ...isolation, nodes: [2] },
  { ask: 'write', value, at },
  { wait: 'exchange' },
  { stop: 'partition' },
];

const gapBeforeWrite: readonly Step[] = [
  ...missedByFollower(2, 1),
  // A later write must not hide the gap before it.
  { ask: 'write', key: 'y', value: 1, at: 'any' },
];

const arrives = (key: string, value: number, at: OperationStep['at']): OperationStep => ({
  ask: 'read',
  key,
  at,
  until: value,
  expect: 'repair',
  since: message('long-acknowledged'),
});

/** Leaves a majority in which only node 2 has the last write, so that any new leader has its log. */
const promoteFollower: readonly Step[] = [
  { ...isolation, nodes: [3, 4], as: 'behind' },
  { ask: 'write', key: 'z', value: 1, at: 'any' },
  { ...isolation, nodes: [1, 5] },
  { stop: 'partition', as: 'behind' },
];

/** Shows how long a response takes if a peer's timeout is part of it. */
const besideSilentPeer: readonly Step[] = [
  { ask: 'write', value: 2, at: 'any' },
  { renumber: 'leader' },
  { start: 'pause', nodes: [2] },
  { ask: 'write', value: 3, at: 'any' },
];

/** Measures the pace as `one-node-down` does, but restarts no node. It finds no mistake that the tests below miss. */
export const paceWithoutRestarts: DirectedTest = {
  name: 'one-node-cut-off',
  mistake: message('mistake-one-node-cut-off'),
  models: ['raft', 'leader-follower'],
  options: failover,
  workload: 'register',
  level: 'none',
  steps: [withoutEachNode(isolation), ...besideSilentPeer],
};

export const availabilityTests: readonly DirectedTest[] = [
  {
    name: 'one-node-away',
    mistake: message('mistake-one-node-away'),
    models: singleCopy,
    options: majority,
    workload: 'register',
    level: 'none',
    steps: [{ ...withoutEachNode(isolation), sparesLeader: true }],
  },
  {
    name: 'one-node-silent',
    mistake: message('mistake-one-node-silent'),
    models: singleCopy,
    options: majority,
    workload: 'register',
    level: 'none',
    steps: [{ ...withoutEachNode({ start: 'pause' }), sparesLeader: true }],
  },
  {
    name: 'leader-away',
    mistake: message('mistake-leader-away'),
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'none',
    steps: [withoutEachNode(isolation)],
  },
  {
    name: 'one-node-down',
    mistake: message('mistake-one-node-down'),
    models: singleCopy,
    options: failover,
    workload: 'register',
    level: 'none',
    steps: [withoutEachNode({ start: 'kill' }), ...besideSilentPeer],
  },
  {
    name: 'follower-down',
    mistake: message('mistake-follower-down'),
    models: ['raft', 'leader-follower'],
    options: majority,
    workload: 'register',
    level: 'none',
    steps: [{ ...withoutEachNode({ start: 'kill' }), sparesLeader: true, isOnce: true }],
  },
  {
    name: 'leader-down',
    mistake: message('mistake-leader-down'),
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'none',
    steps: [
      // Every node gets the key, since a bare 404 does not count as a served read.
      { ask: 'write', value: 1, at: 'any' },
      { wait: 'exchange' },
      // A new leader must serve a read even if no client writes first.
      { withoutEachNode: { start: 'kill' }, steps: [servedRead, servedWrite, servedRead], isOnce: true },
    ],
  },
  {
    name: 'follower-stays-behind',
    mistake: message('mistake-follower-stays-behind'),
    owns: 'diverged',
    models: ['leader-follower'],
    options: { reads: 'any' },
    workload: 'register',
    level: 'none',
    presumes: 'convergence',
    readsAll: true,
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { ask: 'read', at: 1, until: 1 },
      {
        ask: 'read',
        at: 2,
        until: 1,
        // A follower that serves no reads shows its copy only by taking over. That takes another write, so a leader that
        // resends missed entries only along with a new one passes.
        otherwise: [...gapBeforeWrite, { wait: 'exchange' }, ...promoteFollower, arrives('x', 2, [2, 3])],
      },
      ...gapBeforeWrite,
      arrives('x', 2, 'each'),
      arrives('y', 1, 'each'),
      // No write follows this one, to carry it along.
      ...missedByFollower(3, 'any'),
      arrives('x', 3, 2),
    ],
  },
  {
    name: 'missed-twice',
    mistake: message('mistake-missed-twice'),
    owns: 'diverged',
    models: ['eventual', 'causal', 'crdt'],
    workload: 'register',
    level: 'none',
    presumes: 'convergence',
    readsAll: true,
    steps: missedTwice((round) => ({ ask: 'write', value: round, at: 1 })),
  },
  {
    name: 'additions-missed-twice',
    mistake: message('mistake-additions-missed-twice'),
    owns: 'diverged',
    models: ['crdt'],
    workload: 'counter',
    level: 'none',
    presumes: 'convergence',
    readsAll: true,
    steps: missedTwice(() => ({ ask: 'add', key: 'counter', value: 1, at: 1 })),
  },
];
