/**
 * Queues: unique elements are enqueued and dequeued, and every queue is drained at the end. Detects lost, duplicated
 * and reordered elements.
 */
import { checkerOf, implies } from '../harness/verdict/levels.ts';
import { followsSpec } from '../harness/checkers/linearizable/followsSpec.ts';
import { totalQueue } from '../harness/checkers/objects/index.ts';
import { fromState, perKeyGroups, type Generator } from '../harness/generator/index.ts';
import { queue as queueSpec } from '../harness/specs/queue.ts';
import type { UsedKey, Workload, WorkloadOptions } from '../harness/generator/workload.ts';
import { assert } from '../harness/base/assert.ts';
import { crashesMax, finalKeys, groupsOf } from './singleKey.ts';
import { repeatedEnqueue } from './edgeCases.ts';

/** After this many operations, a queue is drained and then retired. */
const mixedOperations = 90;
/** A queue is retired after this many operations even if it is never found empty. */
const operationsMax = 150;

export const queue: Workload = {
  name: 'queue',
  meaning: 'unique elements are enqueued and dequeued, and the queues are drained at the end',
  needs: [['enqueue', 'dequeue']],
  spec: queueSpec.name,
  generator: (options) =>
    perKeyGroups({
      groups: groupsOf(options),
      key: (index) => `q${index}`,
      generator: () => oneQueue(),
      operationsMax,
    }),
  finalGenerator: drainAll,
  mayWrite: ({ f }) => f === 'enqueue',
  edgeCases: [repeatedEnqueue],
  action: ({ f, key, value }) => {
    assert(key !== undefined, 'an operation of this workload has a key');
    return f === 'dequeue' ? { kind: 'dequeue', key } : { kind: 'enqueue', key, value };
  },
  completed: ({ f, value }, result) => (f === 'dequeue' ? result : value),
  // The search for a total order is bounded, and so is not the checker of a level.
  checker: (level) => (level === 'no-lost-writes' ? checkerOf(level, { spec: queueSpec }) : null),
  isTestOf: (level) => implies(level, 'linearizable'),
  always: [],
  entails: { linearizable: [totalQueue(queueSpec), followsSpec(queueSpec)] },
};

interface Progress {
  readonly enqueued: number;
  readonly operations: number;
  readonly crashes: number;
  /** Enqueues in flight. While there are any, a queue that is found empty may not stay empty. */
  readonly enqueueing: number;
  readonly isEmpty: boolean;
}

const initialState: Progress = { enqueued: 0, operations: 0, crashes: 0, enqueueing: 0, isEmpty: false };

function oneQueue(): Generator {
  return fromState(initialState, {
    next: (state, { prng, free }) => {
      if (state.isEmpty) return 'exhausted';
      const thread = prng.pick(free);
      const isMixed = state.operations < mixedOperations && state.crashes < crashesMax;
      const operations = state.operations + 1;
      if (!isMixed || prng.chance(0.45))
        return { op: { f: 'dequeue', value: null, thread }, state: { ...state, operations } };
      const enqueued = state.enqueued + 1;
      return { op: { f: 'enqueue', value: enqueued, thread }, state: { ...state, operations, enqueued } };
    },
    update: (state, { type, f, value }) => {
      const change = type === 'invoke' ? 1 : -1;
      const enqueueing = state.enqueueing + (f === 'enqueue' ? change : 0);
      const crashes = state.crashes + (type === 'info' ? 1 : 0);
      const isOver = state.operations >= mixedOperations || crashes >= crashesMax;
      const isEmpty = isOver && enqueueing === 0 && type === 'ok' && f === 'dequeue' && value === null;
      return { ...state, enqueueing, crashes, isEmpty: state.isEmpty || isEmpty };
    },
  });
}

/** Dequeues from each queue, newest first, until it is empty. Any element not dequeued by then is lost. */
function drainAll({ concurrency }: WorkloadOptions, keys: readonly UsedKey[]): Generator {
  const chosen = finalKeys(keys).toReversed();
  return perKeyGroups({
    groups: concurrency,
    key: (index) => chosen[index]?.key ?? null,
    generator: () =>
      fromState(false, {
        next: (isEmpty) => (isEmpty ? 'exhausted' : { op: { f: 'dequeue', value: null }, state: false }),
        update: (isEmpty, { type, value }) => isEmpty || (type === 'ok' && value === null),
      }),
    operationsMax,
  });
}
