/**
 * Keys that are written, read and deleted. What was deleted must not come back: from a replica that has not heard of it,
 * a journal, or a snapshot. Every written value is used once for its key, so that a read tells which write it saw.
 */
import { checkerOf } from '../harness/verdict/levels.ts';
import { onlyConcurrent, onlyWritten } from '../harness/checkers/objects/index.ts';
import { fromState, type Generator } from '../harness/generator/index.ts';
import { kv } from '../harness/specs/kv.ts';
import type { Workload } from '../harness/generator/workload.ts';
import { assert } from '../nodes/kernel/assert.ts';
import type { Guarantee } from '../nodes/kernel/model.ts';
import type { Prng } from '../nodes/kernel/prng.ts';
import { drawKey, firstSlots, type KeySlots } from './keySlots.ts';
import type { FinalRead } from './settlingReads.ts';
import { finalReads, onKeys, rareExchangeMs } from './singleKey.ts';

/**
 * So many keys at a time that each is in use for a second or so: then replicas have exchanged a value before it is
 * deleted, and have something that could come back. Where exchanges are rare, keys wait for them (singleKey.ts).
 */
const keysAtATime = 20;
const operationsMax = 100;

const read: FinalRead = { f: 'get', value: () => null };

/** Deletions leave nothing that could be told apart, so levels that follow a value to its writer decide nothing. */
const levels: ReadonlySet<Guarantee> = new Set([
  'strict-serializable',
  'linearizable',
  'convergence',
  'no-lost-writes',
]);

export const deletion: Workload = {
  name: 'deletion',
  meaning: 'keys are written, read and deleted; deleted keys must stay deleted',
  needs: [['read', 'write', 'delete']],
  spec: kv.name,
  generator: (options) =>
    rareExchangeMs(options) === null
      ? onManyKeys()
      : onKeys({ key: (index) => `k${index}`, generator: oneKey, operationsMax, read }, options),
  finalGenerator: (options, keys) => finalReads(keys, options, read),
  action: ({ f, key, value }) => {
    assert(key !== undefined, 'an operation of this workload has a key');
    if (f === 'get') return { kind: 'read', key };
    return f === 'put' ? { kind: 'write', key, value } : { kind: 'delete', key };
  },
  completed: ({ f, value }, result) => (f === 'get' ? result : value),
  checker: (level) => (levels.has(level) ? checkerOf(level, { spec: kv }) : null),
  always: [onlyWritten(kv)],
  entails: { siblings: [onlyConcurrent(kv)] },
};

interface State {
  readonly slots: KeySlots;
  /** The values 1 … written were used, each for one key. */
  readonly written: number;
}

function onManyKeys(): Generator {
  return fromState<State>(
    { slots: firstSlots(keysAtATime), written: 0 },
    {
      next: (state, context) => {
        const { prng, free } = context;
        const { key, rest } = drawKey(state.slots, context, { operationsMax });
        const f = drawKind(prng);
        const written = f === 'put' ? state.written + 1 : state.written;
        const op = { f, key: `k${key}`, value: f === 'put' ? written : null, thread: prng.pick(free) };
        return { op, state: { slots: rest, written } };
      },
    },
  );
}

/** The operations on a key; the state counts the values that were used. */
function oneKey(): Generator {
  return fromState(0, {
    next: (written, { prng, free }) => {
      const f = drawKind(prng);
      const state = f === 'put' ? written + 1 : written;
      return { op: { f, value: f === 'put' ? state : null, thread: prng.pick(free) }, state };
    },
  });
}

/** Somewhat more writes than deletions, lest most reads find nothing. */
function drawKind(prng: Prng): 'get' | 'put' | 'delete' {
  const fraction = prng.next();
  if (fraction < 0.4) return 'get';
  return fraction < 0.75 ? 'put' : 'delete';
}
