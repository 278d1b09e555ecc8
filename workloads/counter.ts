/** Counters that are incremented, decremented and read. Detects updates that are lost or counted twice. */
import { checkerOf } from '../harness/verdict/levels.ts';
import { counterBounds } from '../harness/checkers/objects/index.ts';
import { fromFunction, type Generator } from '../harness/generator/index.ts';
import { counter as counterSpec } from '../harness/specs/counter.ts';
import type { Workload, WorkloadOptions } from '../harness/generator/workload.ts';
import { assert } from '../harness/base/assert.ts';
import { finalReads, onKeys, type OnlyReads } from './singleKey.ts';

/** A key is retired after about this many operations. */
const operationsMax = 120;

export const counter: Workload = {
  name: 'counter',
  meaning: 'counters are incremented, decremented and read',
  needs: [['increment', 'count']],
  spec: counterSpec.name,
  generator: (options) =>
    onKeys(
      {
        key: (index) => `c${index}`,
        generator: (onlyReads) => oneCounter(onlyReads, options),
        operationsMax,
        onlyKey: options.service?.hasKeys('increment') === false ? 'counter' : null,
      },
      options,
    ),
  finalGenerator: (options, keys) => finalReads(keys, options),
  action: ({ f, key, value }) => {
    assert(key !== undefined, 'an operation of this workload has a key');
    return f === 'read' ? { kind: 'count', key } : { kind: 'increment', key, amount: value as number };
  },
  completed: ({ f, value }, result) => (f === 'read' ? (result ?? 0) : value),
  checker: (level) => checkerOf(level, { spec: counterSpec }),
  always: [],
  entails: {
    // A replica must count every update that it acknowledged, and none that was never requested.
    own: [counterBounds(counterSpec)],
    'own-eventually': [counterBounds(counterSpec, { scope: 'none' })],
    linearizable: [counterBounds(counterSpec, { scope: 'global' })],
  },
};

function oneCounter(onlyReads: OnlyReads, { service }: WorkloadOptions): Generator {
  return fromFunction((context) => {
    const { prng, free } = context;
    const thread = prng.pick(free);
    if (onlyReads(thread, context) || prng.chance(0.25)) return { f: 'read', value: null, thread };
    const amount = prng.int(1, 6);
    const isDecrement = prng.chance(0.3) && service?.onlyGrows !== true;
    return { f: 'add', value: isDecrement ? -amount : amount, thread };
  });
}
