/**
 * Sets: every element is added once, some are removed, and whole sets are read. Detects lost, resurrected and phantom
 * elements.
 */
import { checkerOf } from '../harness/verdict/levels.ts';
import { setFull } from '../harness/checkers/objects/index.ts';
import { fromState, type Generator } from '../harness/generator/index.ts';
import { set as setSpec } from '../harness/specs/set.ts';
import type { Workload, WorkloadOptions } from '../harness/generator/workload.ts';
import { assert } from '../harness/base/assert.ts';
import { finalReads, onKeys, type OnlyReads } from './singleKey.ts';
import { removedElement } from './edgeCases.ts';

/** A key is retired after about this many operations, which keeps sets small. */
const operationsMax = 120;
/**
 * The elements are 0, 3, 6 … A program may take 0 for no value, and Maelstrom always broadcasts it. The gaps expose a program that
 * returns positions instead of elements.
 */
const spacing = 3;

export const set: Workload = {
  name: 'set',
  meaning: 'unique elements are added to sets, some are removed, and whole sets are read',
  needs: [['add', 'elements']],
  optional: ['remove'],
  spec: setSpec.name,
  generator: (options) =>
    onKeys(
      {
        key: (index) => `s${index}`,
        generator: (onlyReads) => oneSet(onlyReads, options),
        operationsMax,
        onlyKey: options.service?.hasKeys('add') === false ? 'set' : null,
      },
      options,
    ),
  precondition: ({ f, key, value }, acknowledged) =>
    f !== 'remove' || acknowledged.some((op) => op.f === 'add' && op.key === key && op.value === value),
  finalGenerator: (options, keys) =>
    finalReads(keys, options, { f: 'read', value: () => null, isUnordered: true }),
  edgeCases: [removedElement],
  action: ({ f, key, value }) => {
    assert(key !== undefined, 'an operation of this workload has a key');
    if (f === 'read') return { kind: 'elements', key };
    return { kind: f === 'remove' ? 'remove' : 'add', key, element: value };
  },
  completed: ({ f, value }, result) => (f === 'read' ? (result ?? []) : value),
  checker: (level) => checkerOf(level, { spec: setSpec }),
  always: [],
  entails: { 'no-lost-writes': [setFull(setSpec, { mayRollBack: true })], linearizable: [setFull(setSpec)] },
};

/** The generator's state for one set. */
interface SetState {
  /** How many elements have been used. */
  readonly added: number;
  /** Elements with an acknowledged add and no attempted remove. No element is removed twice. */
  readonly present: readonly number[];
}

function oneSet(onlyReads: OnlyReads, { service }: WorkloadOptions): Generator {
  const removes = service?.supports('remove') ?? true;
  return fromState<SetState>(
    { added: 0, present: [] },
    {
      next: (state, context) => {
        const { prng, free } = context;
        const thread = prng.pick(free);
        const choice = prng.next();
        if (onlyReads(thread, context) || choice < 0.25)
          return { op: { f: 'read', value: null, thread }, state };
        if (removes && choice < 0.45 && state.present.length > 0) {
          const element = prng.pick(state.present);
          const present = state.present.filter((other) => other !== element);
          return { op: { f: 'remove', value: element, thread }, state: { ...state, present } };
        }
        const added = state.added + 1;
        const value = spacing * state.added;
        return { op: { f: 'add', value, thread }, state: { ...state, added } };
      },
      update: (state, { type, f, value }) =>
        type === 'ok' && f === 'add' && typeof value === 'number'
          ? { ...state, present: [...state.present, value] }
          : state,
    },
  );
}
