/** Tests for registers that must behave as a single copy: quorum and leader-based systems. */
import type { AnyOf, OperationStep, DirectedTest, Step } from '../directedTest.ts';

export const majorityAvailable = 'a majority of nodes was up and connected';
const inMinority = 'the node that received the request was partitioned from the majority';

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
    mistake: 'serves reads from local state without contacting other nodes',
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
    mistake: 'lets a deposed leader keep serving reads',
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
    mistake: 'acknowledges writes on the minority side of a partition',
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
    name: 'confirmed-too-early',
    mistake: 'acknowledges a write before a majority of nodes has stored it',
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
    mistake: 'treats two of five nodes as a majority, or counts the same node twice',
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
    mistake: 'reports a write as failed although it can still take effect',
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
    mistake: 'lets followers acknowledge entries before persisting them',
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
