/** Tests for leader changes while the old leader's messages are still in flight. */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest, Step } from '../directedTest.ts';
import { failover, readByMajority, writtenByOthers } from './singleCopy.ts';

/** Writes that node 1 accepts but cannot replicate. The test does not wait for them. */
export const unreplicatedWrites = (...values: readonly number[]): readonly Step[] =>
  values.map((value, at) => ({
    ask: 'write',
    key: `unheard-${value}`,
    value,
    at: 1,
    by: 1 + Math.floor(at / 2),
    isLeftOpen: true,
  }));

export const electionTests: readonly DirectedTest[] = [
  {
    name: 'term-used-again',
    mistake: message('mistake-term-used-again'),
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'leader',
    level: 'none',
    invariants: ['election-safety', 'one-vote-per-term'],
    steps: [
      { ask: 'leader', key: null, at: 'each' },
      { start: 'kill', nodes: 'all' },
      // Forces a different node to become leader.
      { start: 'partition', nodes: [1], mode: 'reset' },
      { stop: 'kill' },
      { wait: 1500, isPaced: true },
      { ask: 'leader', key: null, at: 'each', expect: 'anything' },
      { stop: 'partition' },
      { ask: 'leader', key: null, at: 'any' },
    ],
  },
  {
    name: 'late-entries',
    mistake: message('mistake-late-entries'),
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    invariants: ['state-machine-safety', 'log-matching', 'durable-log'],
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { start: 'partition', from: [1], to: 'others', mode: 'reset' },
      { start: 'partition', from: 'others', to: [1], mode: 'reset' },
      ...unreplicatedWrites(1, 2, 3),
      writtenByOthers(2),
      // Node 1's messages get through again, but it cannot yet learn of the new leader.
      { stop: 'partition', isFirst: true },
      { wait: 500, isPaced: true },
      readByMajority('others'),
    ],
  },
  {
    name: 'confirmed-unsent',
    mistake: message('mistake-confirmed-unsent'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    invariants: ['leader-completeness', 'state-machine-safety'],
    steps: [
      { ask: 'write', value: 1, at: 1 },
      // The others receive this write, at once or with a heartbeat, but their acknowledgements are held.
      { start: 'partition', from: 'others', to: [1], mode: 'hold' },
      ...unreplicatedWrites(1),
      { wait: 110, isPaced: true },
      { start: 'partition', from: [1], to: 'others', mode: 'drop' },
      { ask: 'write', value: 2, at: 1, isLeftOpen: true },
      { wait: 30 },
      { stop: 'partition', isFirst: true },
      { wait: 200 },
      { start: 'partition', nodes: [1], mode: 'reset' },
      readByMajority('others'),
    ],
  },
  {
    name: 'late-confirmations',
    mistake: message('mistake-late-confirmations'),
    models: ['raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      // The others still receive node 1's messages, but their acknowledgements are held.
      { start: 'partition', from: 'others', to: [1], mode: 'hold' },
      { wait: 1500, isPaced: true },
      { start: 'partition', from: [1], to: 'others', mode: 'drop' },
      writtenByOthers(2),
      { ask: 'read', at: 1, isLeftOpen: true },
      { wait: 50 },
      { stop: 'partition', isFirst: true },
      { wait: 'answers' },
      { stop: 'partition' },
      { ask: 'read', at: 'any' },
    ],
  },
];
