/**
 * Transactions over a key-value store, each a list of micro-operations that take effect atomically. `list-append`
 * holds one list per key, and `rw-register` one value. An unwritten key reads as its initial value, by default null (or,
 * for a list, []).
 */
import { isObject, type Json } from '../base/json.ts';
import { describeMicros, keyText, nameOfValue, sameValue, formatValue, elideMiddle } from './describe.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

/** Maps key names to values. Keys that hold their initial value are omitted. */
export type Store = ReadonlyMap<string, Json>;

/** The entry of a `Store` that holds its initial state, unless that is empty. No key has this name. */
const initialEntry = '';

/** An initial state is either an object with the value of each key, or the one value of all keys. */
export function initialValueOf(initial: Json, key: Json): Json {
  if (!isObject(initial)) return initial;
  const name = keyText(key);
  return Object.hasOwn(initial, name) ? (initial[name] ?? null) : null;
}

export type MicroOperation = readonly [f: string, key: Json, value?: Json];

/** Parses the micro-operations of a transaction. Throws TypeError if the value is malformed. */
export function microOperationsOf(value: Json): readonly MicroOperation[] {
  if (!Array.isArray(value))
    throw new TypeError(`a transaction must be a list, not ${JSON.stringify(value)}`);
  for (const micro of value as readonly Json[])
    if (!Array.isArray(micro) || micro.length < 2 || typeof micro[0] !== 'string')
      throw new TypeError(`a micro-operation must be [f, key, value], not ${JSON.stringify(micro)}`);
  return value as readonly MicroOperation[];
}

/** Returns a key's value after a micro-operation, or undefined if the micro-operation cannot produce its result. */
type MicroStep = (held: Json, f: string, value: Json, hasOutput: boolean) => Json | undefined;

function stepBy(microStep: MicroStep): SequentialSpec<Store>['step'] {
  return (state: Store, { f, value }: Input, output: Output): Store | 'inconsistent' => {
    if (f !== 'txn') throw new TypeError(`a transactional store has no operation '${f}'`);
    const hasOutput = output !== 'unknown';
    const next = new Map(state);
    for (const [micro, key, argument = null] of microOperationsOf(hasOutput ? output.value : value)) {
      const name = nameOfValue(key);
      const first = initialValueOf(state.get(initialEntry) ?? null, key);
      const left = microStep(next.has(name) ? (next.get(name) ?? null) : first, micro, argument, hasOutput);
      if (left === undefined) return 'inconsistent';
      if (sameValue(left, first)) next.delete(name);
      else next.set(name, left);
    }
    return next;
  };
}

/** An empty list is equivalent to null. */
const normalize = (list: Json): Json => (Array.isArray(list) && list.length === 0 ? null : list);

function appendStep(held: Json, f: string, value: Json, hasOutput: boolean): Json | undefined {
  switch (f) {
    case 'append':
      return [...((held ?? []) as readonly Json[]), value];
    case 'r':
      if (value !== null && !Array.isArray(value))
        throw new TypeError(`a read must return a list, not ${JSON.stringify(value)}`);
      return !hasOutput || sameValue(normalize(held), normalize(value)) ? held : undefined;
    default:
      throw new TypeError(`a micro-operation on a list must be 'append' or 'r', not '${f}'`);
  }
}

function registerStep(held: Json, f: string, value: Json, hasOutput: boolean): Json | undefined {
  switch (f) {
    case 'w':
      return value;
    case 'r':
      return !hasOutput || sameValue(held, value) ? held : undefined;
    default:
      throw new TypeError(`a micro-operation on a register must be 'w' or 'r', not '${f}'`);
  }
}

function nameOfStore(state: Store): string {
  const entries = [...state].flatMap(([name, value]) =>
    name === initialEntry ? [] : `${name}: ${nameOfValue(value)}`,
  );
  const initial = state.get(initialEntry);
  const others = initial === undefined ? [] : [`otherwise ${nameOfValue(initial)}`];
  return `{${[...entries.sort(), ...others].join(', ')}}`;
}

/** `txn(append x 1, r y → [2])`. Read results are omitted if the outcome is unknown. */
export function describeTransaction({ value }: Input, output: Output): string {
  const hasOutput = output !== 'unknown';
  const known = hasOutput ? output.value : value;
  return `txn(${elideMiddle(describeMicros(known, hasOutput) ?? formatValue(known))})${hasOutput ? '' : ' → ?'}`;
}

const read = '["r", key, null]';

function store(
  name: string,
  meaning: string,
  write: string,
  held: string,
  step: MicroStep,
): SequentialSpec<Store> {
  return {
    name,
    meaning,
    operations: [
      {
        f: 'txn',
        invoked: `a list of ${write} and ${read}`,
        answered: `the same list, with each read filled in: ${held}`,
      },
    ],
    init: (initial = null) => new Map(initial === null ? [] : [[initialEntry, initial]]),
    step: stepBy(step),
    nameOf: nameOfStore,
    byKey: false,
    observers: [],
    describe: describeTransaction,
  };
}

export const listAppend = store(
  'list-append',
  'transactions over append-only lists',
  '["append", key, element]',
  'the list, in order; null or [] when nothing was appended',
  appendStep,
);

export const rwRegister = store(
  'rw-register',
  'transactions over read/write registers',
  '["w", key, value]',
  'the value; null when there is none',
  registerStep,
);

/** The same store as `rw-register`. The name marks workloads that are designed to expose long forks. */
export const longForkStore: SequentialSpec<Store> = {
  ...rwRegister,
  name: 'long-fork',
  meaning: 'transactions that either write one new key or read a group of keys',
};

/** The value in a step of Maelstrom's `txn-rw-register`. Go programs often return 0 for a register that was never written. No client writes 0. */
export function registerValueIn(f: Json, value: Json): Json {
  return f === 'r' && value === 0 ? null : value;
}
