/** Fault sweeps: bugs between the phases of one operation, which faults between operations cannot reach. */
import { message } from '../../contract/messages/index.ts';
import type { OperationStep, DirectedTest, Start, Step, Stop, Sweep, Wait } from '../directedTest.ts';
import { failover, majority } from './singleCopy.ts';

export const isolate = (node: number): Start => ({ start: 'partition', nodes: [node], mode: 'reset' });
const heal: Stop = { stop: 'partition' };
/**
 * The next partition starts before the previous one ends, so that retries cannot complete a partial write in between.
 */
const healFirst: Stop = { ...heal, isFirst: true };
/** Unlike 1 and 2, these values are not also versions, so a report can follow them through the messages. */
const initialWrite: OperationStep = { ask: 'write', value: 81, at: 'any' };
const secondWrite: OperationStep = { ask: 'write', value: 82, at: 1, expect: 'anything' };
/** For tests about reads. */
export const partialWrite: OperationStep = { ...secondWrite, isUnjudged: true };
/** Time for a write that was acknowledged early, which other tests cover, to reach the other nodes. */
export const replication: Wait = { wait: 50 };
const readAt = (at: number): OperationStep => ({ ask: 'read', at, expect: 'anything' });

/** A write that queries a majority first stores nothing until it has a response. */
const writeAfterQuery: OperationStep = {
  ...partialWrite,
  interrupt: { after: { direction: 'received', count: 1 }, by: [isolate(1)] },
};

/** Wherever an interrupted write has left its value, one of the three majorities reads it before another misses it. */
const readsAfter = (write: OperationStep): Sweep['sweep'] => [
  initialWrite,
  write,
  ...[isolate(3), healFirst, readAt(1)],
  // Time for an asynchronous read repair. Only `partition-during-read` requires the read to wait for it.
  { wait: 100 },
  ...[isolate(1), healFirst, readAt(3)],
  ...[isolate(2), healFirst, readAt(1)],
  heal,
];

export const readsAfterPartialWrite: readonly Step[] = [
  // Anti-entropy can pass for read repair, in every round if both take a second. So one round is out of step with the rest.
  ...readsAfter(writeAfterQuery).map((step) => ('ask' in step ? { ...step, key: 'y' } : step)),
  { wait: 370 },
  { seconds: 3, sweep: readsAfter({ ...partialWrite, interrupt: { after: 'each', by: [isolate(1)] } }) },
];

/** `writeSteps` isolate node 1, leaving it as the only node with the new value. */
const interruptedRead = (...writeSteps: Sweep['sweep']): Sweep => ({
  seconds: 2,
  sweep: [
    initialWrite,
    ...writeSteps,
    isolate(3),
    healFirst,
    { ...readAt(1), interrupt: { after: 'each', by: [isolate(1)] } },
    healFirst,
    readAt(3),
    heal,
  ],
});

export const sweepTests: readonly DirectedTest[] = [
  {
    name: 'partition-during-write',
    mistake: message('mistake-partition-during-write'),
    shownBy: ['lost-write'],
    models: ['quorum', 'raft', 'leader-follower'],
    options: failover,
    workload: 'register',
    level: 'regular',
    steps: [
      {
        seconds: 7,
        sweep: [
          initialWrite,
          { ...secondWrite, interrupt: { after: 'each', by: [isolate(1)] } },
          { ask: 'read', at: 'others' },
          heal,
        ],
      },
    ],
  },
  {
    name: 'partition-during-read',
    mistake: message('mistake-partition-during-read'),
    owns: 'unstable-read',
    models: ['quorum'],
    workload: 'register',
    level: 'linearizable',
    steps: [interruptedRead(writeAfterQuery), interruptedRead(replication, isolate(1), partialWrite)],
  },
  {
    name: 'crash-during-write',
    mistake: message('mistake-crash-during-write'),
    shownBy: ['lost-write', 'wrong-result'],
    models: ['quorum', 'raft', 'leader-follower'],
    options: majority,
    workload: 'register',
    level: 'regular',
    invariants: ['durable-log'],
    steps: [
      {
        seconds: 5,
        sweep: [
          initialWrite,
          { ...secondWrite, interrupt: { after: 'each', by: [{ start: 'kill', nodes: 'all' }] } },
          { stop: 'kill' },
          { ask: 'read', at: 'any' },
          { ask: 'write', value: 83, at: 'any' },
          { ask: 'read', at: 'any' },
          { ask: 'read', at: 'each', expect: 'anything' },
        ],
      },
    ],
  },
];
