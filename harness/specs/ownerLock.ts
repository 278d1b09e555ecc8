/**
 * Locks whose responses name the holder, as `{client, fence, uid}` does in Jepsen's Hazelcast tests, where every
 * request has a fresh id. Fencing tokens, if present, increase with every new holder. A `reentrant-lock` can be
 * acquired again by its holder, and becomes free after the same number of releases.
 */
import { isObject, type Json } from '../base/json.ts';
import { describeOperation, nameOfValue } from './describe.ts';
import { tokenOf } from './fencedLock.ts';
import { type Input, type Output, type SequentialSpec, isRejection } from './spec.ts';

export interface OwnerLockState {
  /** The number of acquisitions not yet released. 0 if the lock is free. */
  readonly held: number;
  /** The holder's name, or null if the lock is free or the holder is unknown. */
  readonly by: string | null;
  /** The largest fencing token issued so far. */
  readonly fence: number;
}

/** The owner in a response, `{client}` or `{owner}`. Undefined if there is none. */
export function ownerIn(response: Json): Json | undefined {
  if (!isObject(response)) return undefined;
  const { client, owner = client } = response;
  return owner === null ? undefined : owner;
}

/** The owner's name, or undefined if the output does not give one. */
function ownerOf(output: Output): string | undefined {
  const owner = output === 'unknown' ? undefined : ownerIn(output.value);
  return owner === undefined ? undefined : nameOfValue(owner);
}

function acquire(
  state: OwnerLockState,
  output: Output,
  isReentrant: boolean,
): OwnerLockState | 'inconsistent' {
  const { held, by, fence } = state;
  if (isRejection(output)) return held === 0 ? 'inconsistent' : state;
  if (held > 0 && !isReentrant) return 'inconsistent';
  if (output === 'unknown') return { ...state, held: held + 1 };
  const owner = ownerOf(output);
  if (owner === undefined)
    throw new TypeError(
      `acquire must return an object that names the owner, {"client": …} or {"owner": …}, not ${JSON.stringify(output.value)}`,
    );
  if (by !== null && by !== owner) return 'inconsistent';
  // Some systems return 0 to mean no token.
  const token = tokenOf(output.value) ?? 0;
  const isNew = held === 0 ? token > fence : token >= fence;
  if (token > 0 && !isNew) return 'inconsistent';
  return { held: held + 1, by: owner, fence: Math.max(fence, token) };
}

function release(state: OwnerLockState, output: Output): OwnerLockState | 'inconsistent' {
  if (isRejection(output)) return state;
  const owner = ownerOf(output) ?? state.by;
  if (state.held === 0 || (state.by !== null && state.by !== owner)) return 'inconsistent';
  return { ...state, held: state.held - 1, by: state.held === 1 ? null : owner };
}

const stepOf =
  (isReentrant: boolean): SequentialSpec<OwnerLockState>['step'] =>
  (state, { f }, output) => {
    switch (f) {
      case 'acquire':
        return acquire(state, output, isReentrant);
      case 'release':
        return release(state, output);
      default:
        throw new TypeError(`a lock has no operation '${f}'`);
    }
  };

function nameOf({ held, by, fence }: OwnerLockState): string {
  const who =
    held === 0 ? 'free' : `held by ${by ?? 'an unknown owner'}${held === 1 ? '' : ` ${held} times`}`;
  return fence === 0 ? who : `${who}, token ${fence}`;
}

const recognises = (_: Input, output: Output): boolean =>
  output !== 'unknown' && ownerIn(output.value) !== undefined;

export const ownerLock: SequentialSpec<OwnerLockState> = {
  name: 'owner-lock',
  meaning: 'a lock whose responses name the holder',
  operations: [
    {
      f: 'acquire',
      invoked: 'anything',
      answered:
        '{"client": ID} or {"owner": ID}, with an optional fencing token in "fence" or "token"; false if the lock was held',
    },
    {
      f: 'release',
      invoked: 'anything',
      answered: '{"client": ID} or {"owner": ID}; false if ID was not the holder',
    },
  ],
  init: () => ({ held: 0, by: null, fence: 0 }),
  startsEmpty: true,
  step: stepOf(false),
  nameOf,
  byKey: true,
  observers: [],
  describe: describeOperation,
  recognises,
};

export const reentrantLock: SequentialSpec<OwnerLockState> = {
  ...ownerLock,
  name: 'reentrant-lock',
  meaning: 'an owner-lock that its holder can acquire again',
  step: stepOf(true),
};
