/**
 * A lock with at most one holder at a time. An operation's value names the owner, or is null if owners are anonymous.
 */
import type { Json } from '../base/json.ts';
import { describeOperation, nameOfValue, sameValue } from './describe.ts';
import { type Footprint, type Input, type Output, type SequentialSpec, isRejection } from './spec.ts';

/** `by` is the owner's name; absent when the lock is free. */
export interface LockState {
  readonly by?: Json;
}

const free: LockState = {};

function step(state: LockState, { f, value }: Input, output: Output): LockState | 'inconsistent' {
  const holds = state.by !== undefined && sameValue(state.by, value);
  switch (f) {
    case 'acquire':
      if (isRejection(output)) return state.by === undefined ? 'inconsistent' : state;
      return state.by === undefined ? { by: value } : 'inconsistent';
    case 'release':
      if (isRejection(output)) return holds ? 'inconsistent' : state;
      return holds ? free : 'inconsistent';
    default:
      throw new TypeError(`a lock has no operation '${f}'`);
  }
}

function footprint({ f, value }: Input, output: Output): Footprint<LockState> {
  const held: LockState = { by: value };
  switch (f) {
    case 'acquire':
      return isRejection(output) ? { avoids: free } : { needs: free, leaves: held };
    case 'release':
      return isRejection(output) ? { avoids: held } : { needs: held, leaves: free };
    default:
      throw new TypeError(`a lock has no operation '${f}'`);
  }
}

export const lock: SequentialSpec<LockState> = {
  name: 'lock',
  meaning: 'a lock with at most one holder at a time',
  operations: [
    {
      f: 'acquire',
      invoked: 'the name of the owner, or null',
      answered: 'the name of the owner, or false if the lock was already held',
    },
    {
      f: 'release',
      invoked: 'the owner name',
      answered: 'the name of the owner, or false if that owner did not hold the lock',
    },
  ],
  init: (initial = null) => (initial === null ? free : { by: initial }),
  step,
  nameOf: (state) => (state.by === undefined ? 'free' : `held by ${nameOfValue(state.by)}`),
  describeState: ({ by }, process) => {
    if (by === undefined) return 'free';
    if (by !== null) return `held by ${nameOfValue(by)}`;
    return process === undefined ? 'held' : `held by process ${process}`;
  },
  byKey: true,
  observers: [],
  describe: describeOperation,
  footprint,
};
