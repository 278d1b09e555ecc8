/**
 * A lock with a time to live. It may be granted again while the previous holder still believes that it holds the
 * lock, so mutual exclusion is not checked. Safety comes from the fencing token: every acquisition gets a larger one,
 * and storage rejects smaller ones (Kleppmann 2016, "How to do distributed locking").
 */
import { isObject, type Json } from '../base/json.ts';
import { describeOperation } from './describe.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

/** The largest token seen so far, initially −Infinity. */
export type FencedLockState = number;

/** The token in an acquire response: a number, or a `token` or `fence` field. Undefined if there is none. */
export function tokenOf(response: Json): number | undefined {
  if (typeof response === 'number') return response;
  if (!isObject(response)) return undefined;
  const { fence, token = fence } = response;
  return typeof token === 'number' ? token : undefined;
}

function step(state: FencedLockState, { f }: Input, output: Output): FencedLockState | 'inconsistent' {
  switch (f) {
    case 'acquire': {
      const token = output === 'unknown' ? undefined : tokenOf(output.value);
      if (token === undefined) return state;
      return token > state ? token : 'inconsistent';
    }
    case 'release':
      return state;
    default:
      throw new TypeError(`a lock has no operation '${f}'`);
  }
}

export const fencedLock: SequentialSpec<FencedLockState> = {
  name: 'fenced-lock',
  meaning: 'a lease with increasing fencing tokens',
  operations: [
    {
      f: 'acquire',
      invoked: 'anything',
      answered: 'the token: N, {"token": N} or {"fence": N}; false if the lock is held',
    },
    { f: 'release', invoked: 'anything', answered: 'anything' },
  ],
  init: () => -Infinity,
  startsEmpty: true,
  step,
  nameOf: (state) => (state === -Infinity ? 'no token' : `token ${state}`),
  byKey: true,
  observers: [],
  describe: describeOperation,
};
