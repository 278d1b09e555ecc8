/** Tests specific to quorum systems: consistency levels, hinted handoff and read repair. */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest, Step } from '../directedTest.ts';
import { writesAtTwoNodes } from './overlaps.ts';
import { majority, majorityAvailable } from './singleCopy.ts';
import { partialWrite, readsAfterPartialWrite, replication } from './sweeps.ts';

/**
 * Every majority has an acknowledged write, so no read at that level shows whether node 3 has it. Node 2 therefore loses
 * its data, and reads with node 3 as its only peer. Node 1 can still reach node 3, and `repairs` run while node 2 is down.
 * Among five nodes, 4 does as 2 does, and 5 as 1.
 */
const caughtUpAfter = (...repairs: readonly Step[]): readonly Step[] => [
  // There are no final reads to expose a program that always returns the same value.
  { ask: 'read', key: 'another', at: 1 },
  { start: 'partition', nodes: [3], mode: 'reset' },
  { ask: 'write', value: 1, at: 1 },
  // Wait until no message is in flight that healing the partition would let through.
  { wait: 300 },
  { stop: 'partition' },
  { start: 'kill', nodes: [2], erases: true },
  ...repairs,
  { start: 'kill', nodes: [4], erases: true },
  { start: 'partition', from: [1, 5], to: [2, 4], mode: 'reset' },
  { start: 'partition', from: [2, 4], to: [1, 5], mode: 'reset' },
  { stop: 'kill' },
  {
    ...{ ask: 'read', at: 2, until: 1, expect: 'repair' },
    since: message('peer-reconnected'),
  },
];

/** Node 3 misses two writes. Then their coordinator is cut off with its hints, so that every majority includes node 3. */
const outdatedInEveryMajority: readonly Step[] = [
  { start: 'partition', nodes: [3], mode: 'reset' },
  { ask: 'write', key: 'x', value: 1, at: 1 },
  { ask: 'write', key: 'y', value: 2, at: 1 },
  replication,
  { start: 'partition', nodes: [1, 5], mode: 'reset' },
  { stop: 'partition', isFirst: true },
];

export const quorumTests: readonly DirectedTest[] = [
  {
    name: 'read-goes-back',
    mistake: message('mistake-read-goes-back'),
    owns: 'unstable-read',
    models: ['quorum'],
    workload: 'register',
    level: 'linearizable',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      replication,
      // Only node 1 stores this write.
      { start: 'partition', nodes: [1], mode: 'reset' },
      partialWrite,
      { stop: 'partition' },
      { start: 'partition', nodes: [3], mode: 'reset' },
      { ask: 'read', at: 1, expect: 'anything' },
      { stop: 'partition' },
      { start: 'partition', nodes: [1], mode: 'reset' },
      { ask: 'read', at: 3, expect: 'anything' },
      { stop: 'partition' },
      // If writes query a majority first, not even node 1 stored the write above.
      ...readsAfterPartialWrite,
    ],
  },
  {
    name: 'late-writer',
    mistake: message('mistake-late-writer'),
    models: ['quorum'],
    options: majority,
    workload: 'register',
    level: 'regular',
    steps: [
      { start: 'partition', nodes: [1], mode: 'reset' },
      { ask: 'write', value: 1, at: 2 },
      { ask: 'write', value: 2, at: 2 },
      { ask: 'write', value: 3, at: 2 },
      { stop: 'partition' },
      { ask: 'write', value: 4, at: 1 },
      { ask: 'read', at: 'each' },
      // Again, in case a repair overtook that write.
      { start: 'partition', nodes: [2], mode: 'reset' },
      ...[4, 3, 2].map((value): Step => ({ ask: 'write', key: 'y', value, at: 3 })),
      { stop: 'partition' },
      { ask: 'write', key: 'y', value: 1, at: 2 },
      { ask: 'read', key: 'y', at: 2 },
    ],
  },
  {
    name: 'replicas-differ',
    mistake: message('mistake-replicas-differ'),
    owns: 'stale-read',
    models: ['quorum'],
    options: majority,
    workload: 'register',
    level: 'regular',
    steps: [
      // The older value is the larger one for x, and the smaller one for y.
      { ask: 'write', key: 'x', value: 82, at: 1 },
      { ask: 'write', key: 'y', value: 83, at: 1 },
      { ask: 'read', key: 'y', at: 1 },
      replication,
      { start: 'partition', nodes: [3], mode: 'reset' },
      { ask: 'write', key: 'x', value: 81, at: 1 },
      { ask: 'write', key: 'y', value: 84, at: 1 },
      replication,
      { start: 'partition', nodes: [1], mode: 'reset' },
      { stop: 'partition', isFirst: true },
      // The outdated replica is first the reader's own, then its peer's.
      { ask: 'read', key: 'x', at: 3, isPrompt: true },
      { ask: 'read', key: 'y', at: 2, isPrompt: true },
    ],
  },
  {
    name: 'read-one-write-all',
    mistake: message('mistake-read-one-write-all'),
    owns: 'unstable-read',
    models: ['quorum'],
    options: { r: 1, w: 3 },
    workload: 'register',
    level: 'linearizable',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { start: 'partition', nodes: [3], mode: 'reset' },
      {
        ask: 'write',
        value: 2,
        at: 1,
        expect: 'refusal',
        since: message('needs-three'),
      },
      { ask: 'read', at: 1, expect: 'anything' },
      { ask: 'read', at: 3, expect: 'anything' },
    ],
  },
  {
    name: 'level-one',
    mistake: message('mistake-level-one'),
    models: ['quorum'],
    options: { level: 'ONE' },
    workload: 'register',
    level: 'none',
    steps: [
      { start: 'partition', nodes: [1], mode: 'reset' },
      { ask: 'write', value: 1, at: 1, expect: 'answer', since: message('level-one') },
      { ask: 'read', at: 1, expect: 'answer', since: message('level-one') },
    ],
  },
  {
    name: 'level-all',
    mistake: message('mistake-level-all'),
    models: ['quorum'],
    options: { level: 'ALL' },
    workload: 'register',
    level: 'none',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { start: 'partition', nodes: [3], mode: 'reset' },
      {
        ask: 'write',
        value: 2,
        at: 1,
        expect: 'refusal',
        since: message('level-all'),
      },
      { stop: 'partition' },
      { ask: 'write', value: 3, at: 1, expect: 'answer', since: message('all-connected') },
      { ask: 'read', at: 1 },
    ],
  },
  {
    name: 'missed-write',
    mistake: message('mistake-missed-write'),
    owns: 'diverged',
    models: ['quorum'],
    options: { level: 'ONE', readRepair: 'off' },
    workload: 'register',
    level: 'convergence',
    steps: [
      { start: 'partition', nodes: [3], mode: 'reset' },
      { ask: 'write', value: 1, at: 1 },
      // Wait until no message is in flight that healing the partition would let through.
      { wait: 300 },
      { stop: 'partition' },
      { ask: 'read', at: 3, until: 1 },
    ],
  },
  {
    name: 'never-repaired',
    mistake: message('mistake-never-repaired'),
    owns: 'diverged',
    models: ['quorum'],
    options: { ...majority, n: 0 },
    workload: 'register',
    level: 'none',
    presumes: 'convergence',
    readsAll: true,
    steps: caughtUpAfter({ ask: 'read', at: 3 }, { ask: 'read', at: 1 }),
  },
  {
    name: 'replica-lacks-key',
    mistake: message('mistake-replica-lacks-key'),
    models: ['quorum'],
    options: { ...majority, n: 0 },
    workload: 'register',
    level: 'none',
    steps: [
      ...outdatedInEveryMajority,
      { ask: 'read', key: 'x', at: 2, expect: 'answer', since: majorityAvailable },
      { ask: 'read', key: 'y', at: 3, expect: 'answer', since: majorityAvailable },
    ],
  },
  {
    name: 'read-does-not-repair',
    mistake: message('mistake-read-does-not-repair'),
    models: ['quorum'],
    options: { ...majority, n: 0, readRepair: 'sync' },
    workload: 'register',
    level: 'none',
    readsAll: true,
    steps: [
      ...outdatedInEveryMajority,
      // The outdated replica is first the reader's peer, then its own.
      { ask: 'read', key: 'x', at: 2 },
      { ask: 'read', key: 'y', at: 3 },
      // A repair may follow the response.
      { wait: 1200 },
      // Only node 3 can now supply the values.
      { start: 'kill', nodes: [2, 4], erases: true },
      { stop: 'kill' },
      { ask: 'read', key: 'x', at: 2, until: 1, expect: 'repair', since: message('peer-was-read') },
      { ask: 'read', key: 'y', at: 2, until: 2, expect: 'repair', since: message('peer-was-read') },
    ],
  },
  {
    name: 'never-handed-off',
    mistake: message('mistake-never-handed-off'),
    models: ['quorum'],
    options: { ...majority, n: 0, handoff: 'on' },
    workload: 'register',
    level: 'none',
    readsAll: true,
    steps: caughtUpAfter(),
  },
  {
    name: 'old-copy-wins',
    mistake: message('mistake-old-copy-wins'),
    models: ['quorum'],
    options: majority,
    workload: 'register',
    level: 'regular',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      // The versions of these differ only in what breaks the tie.
      ...writesAtTwoNodes('y', 2, 3),
      // Node 3 keeps sending its old values, and does not receive newer ones.
      { start: 'partition', from: [1, 2, 4, 5], to: [3], mode: 'reset' },
      { ask: 'write', value: 2, at: 2 },
      { ask: 'read', key: 'y', at: 2 },
      { wait: 'exchange' },
      { ask: 'read', at: 2 },
      { ask: 'read', key: 'y', at: 2 },
    ],
  },
  {
    name: 'hint-forgotten',
    mistake: message('mistake-hint-forgotten'),
    models: ['quorum'],
    options: { level: 'ONE', readRepair: 'off', handoff: 'on', antiEntropyInterval: 0 },
    workload: 'register',
    level: 'convergence',
    steps: [
      { start: 'partition', nodes: [3], mode: 'reset' },
      { ask: 'write', value: 1, at: 1 },
      { start: 'kill', nodes: [1] },
      { stop: 'kill' },
      { stop: 'partition' },
      { ask: 'read', at: 3, until: 1 },
    ],
  },
  {
    name: 'old-hint-wins',
    mistake: message('mistake-old-hint-wins'),
    models: ['quorum'],
    options: { ...majority, handoff: 'on' },
    workload: 'register',
    level: 'regular',
    steps: [
      { start: 'partition', nodes: [3], mode: 'reset' },
      { ask: 'write', value: 1, at: 1 },
      { start: 'pause', nodes: [1] },
      { stop: 'partition' },
      // Node 1 never receives the second write, but hands off its hint for the first.
      { start: 'partition', from: [2], to: [1], mode: 'drop' },
      { ask: 'write', value: 2, at: 2 },
      { stop: 'pause' },
      { wait: 'exchange' },
      { ask: 'read', at: 1, expect: 'anything' },
    ],
  },
];
