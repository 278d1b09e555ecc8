/**
 * A register in which every write gets a higher version, and a read returns the value with its version. Histories
 * record the pair as `[version, value]` (Jepsen's etcd test) or as `{value, version}` (or `revision`), with null for
 * the parts that a request does not know yet. Versions may increase by any amount, because some stores count writes
 * per key and others globally.
 */
import { fieldsOf, isObject, type Json } from '../base/json.ts';
import { describeOperation, nameOfValue, sameValue } from './describe.ts';
import { casOf } from './register.ts';
import { type Input, type Output, type SequentialSpec, isRejection } from './spec.ts';

interface Versioned {
  readonly value: Json;
  /** Null if not reported. */
  readonly version: number | null;
}

export interface VersionedState {
  readonly value: Json;
  /** The version if `isTold`, and otherwise its lower bound. */
  readonly version: number;
  readonly isTold: boolean;
}

const isVersion = (value: Json | undefined): value is number | null =>
  value === null || (typeof value === 'number' && Number.isInteger(value));

/** Parses a value with its version, in either form. Returns undefined for anything else. */
function versionedOf(given: Json): Versioned | undefined {
  if (Array.isArray(given)) {
    const [version, value = null] = given as readonly Json[];
    return given.length === 2 && isVersion(version) ? { value, version } : undefined;
  }
  if (!isObject(given)) return undefined;
  const { value, revision, version = revision } = given;
  return value !== undefined && isVersion(version) ? { value, version } : undefined;
}

/** The version in a response, with or without a value. Null if there is none. */
export function versionIn(response: Json): number | null {
  if (response === null || typeof response !== 'object') return null;
  const named = Array.isArray(response) ? response : { value: null, ...fieldsOf(response) };
  return versionedOf(named)?.version ?? null;
}

/** The value to write, given as `[null, value]`, `{value}`, `{value, version: null}` or the bare value. */
function valueToWrite(value: Json): Json {
  const versioned = versionedOf(isObject(value) ? { version: null, ...value } : value);
  return versioned?.version === null ? versioned.value : value;
}

/** The two values of a cas, `[null, [from, to]]` or `[from, to]`. */
function casArguments(value: Json): readonly [from: Json, to: Json] {
  const requested = valueToWrite(value);
  return casOf(Array.isArray(requested) && requested.length === 2 ? requested : value);
}

/** The version assigned to a write, or null if its response does not report one. */
function assignedVersion(
  { value: requested }: Input,
  written: readonly Json[],
  output: Output,
): number | null {
  if (output === 'unknown' || output.value === null || typeof output.value !== 'object') return null;
  if (sameValue(output.value, requested)) return null;
  const isVersionAlone = isObject(output.value) && output.value['value'] === undefined;
  const returned = versionedOf(
    isVersionAlone ? { ...output.value, value: written[0] ?? null } : output.value,
  );
  if (returned && written.some((value) => sameValue(value, returned.value))) return returned.version;
  throw new TypeError(
    `a write of ${nameOfValue(written[0] ?? null)} must return that value with its version, not ${JSON.stringify(output.value)}`,
  );
}

function written(
  state: VersionedState,
  value: Json,
  version: number | null,
): VersionedState | 'inconsistent' {
  if (version === null) return { value, version: state.version + 1, isTold: false };
  return version > state.version ? { value, version, isTold: true } : 'inconsistent';
}

function read(state: VersionedState, output: Output): VersionedState | 'inconsistent' {
  if (output === 'unknown') return state;
  const seen = output.value === null ? { value: null, version: null } : versionedOf(output.value);
  if (!seen)
    throw new TypeError(
      `a read must return [version, value] or {"value": …, "version": …}, not ${JSON.stringify(output.value)}`,
    );
  const { value, version } = seen;
  if (!sameValue(value, state.value)) return 'inconsistent';
  if (version === null || (state.isTold && version === state.version)) return state;
  return !state.isTold && version >= state.version
    ? { value: state.value, version, isTold: true }
    : 'inconsistent';
}

function step(state: VersionedState, input: Input, output: Output): VersionedState | 'inconsistent' {
  switch (input.f) {
    case 'read':
      return read(state, output);
    case 'write': {
      const value = valueToWrite(input.value);
      return written(state, value, assignedVersion(input, [value], output));
    }
    case 'cas': {
      const [from, to] = casArguments(input.value);
      const matches = sameValue(state.value, from);
      if (isRejection(output)) return matches ? 'inconsistent' : state;
      const version = assignedVersion(input, [to, [from, to]], output);
      return matches ? written(state, to, version) : 'inconsistent';
    }
    default:
      throw new TypeError(`a versioned register has no operation '${input.f}'`);
  }
}

/** Whether a write returned a version or a read requested one. Plain registers do neither. */
function recognises(input: Input, output: Output): boolean {
  const requested = versionedOf(input.value);
  if (input.f === 'read')
    return requested !== undefined && requested.version === null && requested.value === null;
  if (output === 'unknown' || output.value === null || typeof output.value !== 'object') return false;
  return !sameValue(output.value, input.value) && typeof versionedOf(output.value)?.version === 'number';
}

/** The lower bound before the first write. Stores start with no version, 0 or −1. */
const initialVersion = -1;

export const versionedRegister: SequentialSpec<VersionedState> = {
  name: 'versioned-register',
  meaning: 'a register that gives each write a higher version',
  operations: [
    {
      f: 'read',
      invoked: 'null, or [null, null]',
      answered: '[version, value] or {"value": V, "version": N}',
    },
    {
      f: 'write',
      invoked: 'the new value, or [null, value]',
      answered: '[version, value], {"version": N}, or just the value if no version is reported',
    },
    {
      f: 'cas',
      invoked: '[from, to], or [null, [from, to]]',
      answered: '[version, [from, to]]; false if the comparison fails',
    },
  ],
  init: (initial = null) => {
    const { value, version } = versionedOf(initial) ?? { value: initial, version: null };
    return { value, version: version ?? initialVersion, isTold: version !== null };
  },
  step,
  nameOf: ({ value, version, isTold }) =>
    `${nameOfValue(value)} at version ${version}${isTold ? '' : ' or later'}`,
  byKey: true,
  observers: ['read'],
  describe: describeOperation,
  recognises,
};
