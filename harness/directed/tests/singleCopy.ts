/** Tests for registers that must behave as a single copy: quorum and leader-based systems. */
import { message } from '../../contract/messages/index.ts';
import type { AnyOf, OperationStep, DirectedTest, Step } from '../directedTest.ts';

export const majorityAvailable = message('majority-up');
const inMinority = message('in-minority');

/** Majority reads and writes, expressed in each model's own options. */
export const majority = { r: 0, w: 0, level: 'QUORUM', ack: 'majority' } as const;
/** Without failover, a failed leader is never replaced. */
export const failover = { ...majority, failover: 'highest-log' } as const;

/** A read that must succeed as long as a majority is available. */
export const readByMajority = (at: AnyOf): OperationStep => ({
  ask: 'read',
  at,
  expect: 'answer',
  since: majorityAvailable,
});
export const writtenByOthers = (value: number, key: string = 'x'): OperationStep => ({
  ...{ ask: 'write', key, value, at: 'others', expect: 'answer', since: majorityAvailable },
});

/** Delays every message between nodes. */
export const slow = (delayMs: number): Step => ({
  ...{ start: 'slow', target: 'all', delayMs, jitterMs: 0, bytesPerSecond: null },
});

export const singleCopyTests: readonly DirectedTest[] = [
  {
    name: 'stale-read',
    mistake: message('mistake-stale-read'),
    owns: 'stale-read',
    models: ['quorum', 'raft', 'leader-follower'],
    options: majority,
    workload: 'register',
    level: 'regular',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { ask: 'read', at: 'each', expect: 'anything' },
      { start: 'partition', nodes: [2], mode: 'reset' },
      { ask: 'write', value: 2, at: 1 },
      { ask: 'read', at: 2, expect: 'anything' },
      { ask: 'read', at: 1, isPrompt: true },
    ],
  },
  {
    name: 'old-leader-reads',
    mistake: message('mistake-old-leader-reads'),
    owns: 'stale-read',
    models: ['quorum', 'raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { start: 'partition', nodes: [1], mode: 'reset' },
      writtenByOthers(2),
      { ask: 'read', at: 1, expect: 'anything' },
      { stop: 'partition' },
      { ask: 'read', at: 'any', isPrompt: true },
    ],
  },
  {
    name: 'no-majority',
    mistake: message('mistake-no-majority'),
    shownBy: ['not-refused', 'lost-write'],
    models: ['quorum', 'raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { ask: 'read', at: 1 },
      { start: 'partition', nodes: [1], mode: 'reset' },
      { ask: 'write', value: 2, at: 1, expect: 'refusal', since: inMinority },
      writtenByOthers(3),
      { stop: 'partition' },
      { ...readByMajority('others'), isPrompt: true },
      readByMajority('any'),
    ],
  },
  {
    name: 'too-few-confirmations',
    mistake: message('mistake-too-few-confirmations'),
    models: ['leader-follower'],
    options: { ...majority, failover: 'none' },
    workload: 'register',
    level: 'none',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { ask: 'read', at: 1 },
      { start: 'partition', nodes: [1], mode: 'reset' },
      { ask: 'write', value: 2, at: 1, expect: 'refusal', since: inMinority },
      // By now, heartbeats may have shortened the list of followers from which the minimum is computed.
      { wait: 'exchange' },
      { ask: 'write', value: 3, at: 1, expect: 'refusal', since: inMinority },
    ],
  },
  {
    name: 'confirmed-too-early',
    mistake: message('mistake-confirmed-too-early'),
    shownBy: ['lost-write'],
    models: ['quorum', 'raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      slow(100),
      { ask: 'write', value: 2, at: 1, expect: 'anything' },
      // Drops the messages that are still in flight to the other nodes.
      { start: 'partition', nodes: [1], mode: 'drop' },
      { stop: 'slow' },
      readByMajority('others'),
    ],
  },
  {
    name: 'minority-of-two',
    mistake: message('mistake-minority-of-two'),
    shownBy: ['not-refused', 'lost-write'],
    models: ['quorum', 'raft', 'leader-follower'],
    nodesMin: 5,
    options: failover,
    workload: 'register',
    level: 'regular',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { start: 'partition', nodes: [1, 2], mode: 'reset' },
      // A node that retransmits before the first response can arrive gets two responses.
      slow(100),
      { ask: 'write', value: 2, at: 1, expect: 'refusal', since: inMinority },
      { stop: 'slow' },
      { stop: 'partition' },
      { ask: 'read', at: 'any' },
    ],
  },
  {
    name: 'failed-but-stored',
    mistake: message('mistake-failed-but-stored'),
    shownBy: ['aborted-read', 'wrong-result'],
    owns: 'aborted-read',
    models: ['quorum', 'raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { start: 'partition', from: 'others', to: [1], mode: 'drop' },
      // If it is acknowledged, a read that misses it shows a different mistake.
      { ask: 'write', value: 2, at: 1, expect: 'anything', isUnjudged: true },
      { stop: 'partition' },
      { ask: 'read', at: 'any' },
    ],
  },
  {
    name: 'followers-forget',
    mistake: message('mistake-followers-forget'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    models: ['quorum', 'raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    invariants: ['durable-log', 'leader-completeness', 'state-machine-safety'],
    steps: [
      { ask: 'write', value: 1, at: 1 },
      { start: 'kill', nodes: 'others' },
      // Isolate node 1 so that it cannot resend the write.
      { start: 'partition', nodes: [1], mode: 'reset' },
      { stop: 'kill' },
      readByMajority('others'),
    ],
  },
];
