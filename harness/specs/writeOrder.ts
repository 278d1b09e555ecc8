/**
 * Values that are inserted one by one and never replaced, with reads that return all of them (Jepsen's `comments` and
 * `causal-reverse`). Those tests look for a read that contains a later write but misses an earlier one.
 */
import { set, type SetState } from './set.ts';
import type { SequentialSpec } from './spec.ts';

const nameInSet = new Map([['write', 'add']]);

export const writeOrder: SequentialSpec<SetState> = {
  ...set,
  name: 'write-order',
  meaning: 'an insert-only table; a read returns all values',
  operations: [
    { f: 'write', invoked: 'a value', answered: 'anything' },
    { f: 'read', invoked: 'null', answered: 'all values that were written, in any order' },
  ],
  step: (state, { f, value }, output) => {
    if (f !== 'write' && f !== 'read') throw new TypeError(`write-order has no operation '${f}'`);
    return set.step(state, { f: nameInSet.get(f) ?? f, value }, output);
  },
  observers: ['read'],
};
