/** Tests for leader-based logs: election restrictions, the fate of entries, and exactly-once requests. */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest, Step } from '../directedTest.ts';
import { unreplicatedWrites } from './elections.ts';
import { failover, readByMajority, writtenByOthers } from './singleCopy.ts';

/**
 * Restarts all nodes but one, and lets them reach only that survivor. With five nodes no other node can be elected,
 * and with three the survivor usually campaigns first. If it is not eligible, it must not win.
 */
const restartAroundSurvivor = (killed: readonly number[]): readonly Step[] => [
  { start: 'kill', nodes: killed },
  { stop: 'partition' },
  ...killed.map((node): Step => {
    const others = killed.filter((other) => other !== node);
    return { start: 'partition', from: [node], to: others, mode: 'reset' };
  }),
  { stop: 'kill' },
  { wait: 2000, isPaced: true },
  { stop: 'partition' },
];

/**
 * Leaves a majority in which only one node has the last entry, so that node must become leader. All other nodes with
 * the entry are killed.
 */
const onlyOneCanLead = (
  partitioned: readonly number[],
  killed: readonly number[],
  writeAt: 1 | 'any',
): readonly Step[] => [
  { start: 'partition', nodes: partitioned, mode: 'reset' },
  { ask: 'write', key: 'y', value: 3, at: writeAt },
  { start: 'kill', nodes: killed },
  { stop: 'partition' },
  readByMajority('any'),
];

export const leaderTests: readonly DirectedTest[] = [
  {
    name: 'paused-leader-reads',
    mistake: message('mistake-paused-leader-reads'),
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { ask: 'read', at: 1 },
      // Node 1 cannot learn of a new leader before it receives the read.
      { start: 'partition', nodes: [1], mode: 'reset' },
      { start: 'pause', nodes: [1] },
      writtenByOthers(2),
      { ask: 'read', at: 1, isLeftOpen: true },
      { stop: 'pause' },
      { wait: 'answers' },
      { stop: 'partition' },
      { ask: 'read', at: 'any' },
    ],
  },
  {
    name: 'late-node-leads',
    mistake: message('mistake-late-node-leads'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    owns: 'lost-write',
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    invariants: ['leader-completeness'],
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { start: 'partition', nodes: [2], mode: 'reset' },
      { ask: 'write', value: 2, at: 1 },
      ...restartAroundSurvivor([1, 3, 4, 5]),
      readByMajority('any'),
    ],
  },
  {
    name: 'longer-log-leads',
    mistake: message('mistake-longer-log-leads'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    owns: 'lost-write',
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    invariants: ['leader-completeness'],
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { start: 'partition', nodes: [1], mode: 'reset' },
      ...unreplicatedWrites(1, 2, 3, 4, 5, 6),
      writtenByOthers(2),
      ...restartAroundSurvivor([2, 3, 4, 5]),
      readByMajority('any'),
    ],
  },
  {
    name: 'old-leader-returns',
    mistake: message('mistake-old-leader-returns'),
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    invariants: ['log-matching', 'state-machine-safety'],
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { start: 'partition', nodes: [1], mode: 'reset' },
      ...unreplicatedWrites(1, 2),
      writtenByOthers(2),
      // After the restart, the new leader knows nothing about node 1's log.
      { start: 'kill', nodes: 'others' },
      { stop: 'kill' },
      writtenByOthers(1, 'y'),
      { stop: 'partition' },
      { ask: 'write', key: 'y', value: 2, at: 'any' },
      { wait: 'exchange' },
      // Only node 1 can become leader.
      ...onlyOneCanLead([2, 4], [3, 5], 'any'),
    ],
  },
  {
    name: 'unconfirmed-shown',
    mistake: message('mistake-unconfirmed-shown'),
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'monotonic-reads',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { ask: 'read', at: 1 },
      { start: 'partition', nodes: [1], mode: 'reset' },
      { ask: 'write', value: 2, at: 1, by: 2, isLeftOpen: true },
      { wait: 150, isPaced: true },
      { ask: 'read', at: 1, expect: 'anything' },
      writtenByOthers(1, 'y'),
      { stop: 'partition' },
      { wait: 'exchange' },
      { ask: 'read', at: 1, expect: 'anything' },
    ],
  },
  {
    name: 'missed-then-leads',
    mistake: message('mistake-missed-then-leads'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    owns: 'lost-write',
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    invariants: ['leader-completeness', 'log-matching'],
    steps: [
      { ask: 'write', key: 'y', value: 1, at: 1 },
      { start: 'partition', nodes: [2], mode: 'drop' },
      { ask: 'write', value: 1, at: 1 },
      { stop: 'partition' },
      { ask: 'write', key: 'y', value: 2, at: 1 },
      { wait: 'exchange' },
      // Only node 2 can become leader.
      ...onlyOneCanLead([3, 4], [1, 5], 1),
    ],
  },
  {
    name: 'leader-lost',
    mistake: message('mistake-leader-lost'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    invariants: ['leader-completeness'],
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { ask: 'read', at: 1 },
      { ask: 'write', value: 2, at: 1 },
      { start: 'kill', nodes: [1] },
      { ...readByMajority('others'), isPrompt: true },
      { stop: 'kill' },
      { ask: 'read', at: 'any' },
    ],
  },
  {
    name: 'cas-without-comparison',
    mistake: message('mistake-cas-without-comparison'),
    models: ['raft', 'leader-follower'],
    workload: 'register',
    level: 'linearizable',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { ask: 'read', at: 1 },
      { ask: 'cas', value: [9, 2], at: 1, expect: 'anything' },
      { ask: 'cas', value: [1, 3], at: 1 },
      { ask: 'read', at: 1 },
    ],
  },
  {
    name: 'sent-twice',
    mistake: message('mistake-sent-twice'),
    models: ['raft', 'leader-follower'],
    workload: 'append',
    level: 'linearizable',
    steps: [
      { ask: 'append', value: 1, at: 1 },
      { repeat: 1, at: 1 },
      { ask: 'read', at: 1 },
    ],
  },
  {
    name: 'sent-again-after-restart',
    mistake: message('mistake-sent-again-after-restart'),
    models: ['raft', 'leader-follower'],
    workload: 'append',
    level: 'linearizable',
    steps: [
      { ask: 'append', value: 1, at: 1 },
      // Appends from another client, enough to trigger a snapshot.
      ...[2, 3, 4, 5, 6].map((value): Step => ({ ask: 'append', value, at: 1, by: 2 })),
      { start: 'kill', nodes: 'all' },
      { stop: 'kill' },
      { repeat: 1, at: 'any' },
      { ask: 'read', at: 'any' },
    ],
  },
];
