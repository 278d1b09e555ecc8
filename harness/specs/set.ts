/** A set of values that supports add, remove, a membership test, and reading all elements. */
import type { Json } from '../base/json.ts';
import { describeOperation, nameOfValue } from './describe.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

/** The names of the elements, sorted and distinct. */
export type SetState = readonly string[];

function added(state: SetState, name: string): SetState {
  const at = state.findLastIndex((other) => other <= name);
  return state[at] === name ? state : state.toSpliced(at + 1, 0, name);
}

function namesOf(list: Json): SetState {
  if (list === null) return [];
  if (!Array.isArray(list))
    throw new TypeError(`the value of a set must be a list, not ${JSON.stringify(list)}`);
  return (list as readonly Json[]).map(nameOfValue).sort();
}

/** No state contains duplicates, so a read that lists an element twice is always inconsistent. */
function isListOf(state: SetState, list: Json): boolean {
  // A search tries a read on many states, and naming its elements is slow.
  if (Array.isArray(list) && list.length !== state.length) return false;
  const names = namesOf(list);
  return names.length === state.length && state.every((name, at) => name === names[at]);
}

function step(state: SetState, { f, value }: Input, output: Output): SetState | 'inconsistent' {
  const name = nameOfValue(value);
  switch (f) {
    case 'add':
      return added(state, name);
    case 'remove':
      return state.includes(name) ? state.filter((other) => other !== name) : state;
    case 'contains':
      return output === 'unknown' || output.value === state.includes(name) ? state : 'inconsistent';
    case 'read':
      return output === 'unknown' || isListOf(state, output.value) ? state : 'inconsistent';
    default:
      throw new TypeError(`a set has no operation '${f}'`);
  }
}

export const set: SequentialSpec<SetState> = {
  name: 'set',
  meaning: 'a set of values',
  operations: [
    { f: 'add', invoked: 'the element', answered: 'anything' },
    { f: 'remove', invoked: 'the element', answered: 'anything' },
    { f: 'contains', invoked: 'the element', answered: 'true or false' },
    { f: 'read', invoked: 'null', answered: 'all elements, in any order' },
  ],
  init: (initial = null) => namesOf(initial),
  step,
  nameOf: (state) => `{${state.join(',')}}`,
  byKey: true,
  observers: ['contains', 'read'],
  describe: describeOperation,
};

/**
 * The elements in a read of Maelstrom's `broadcast` or `g-set`, live or stored; undefined if it is malformed.
 * Some programs list a value once for each time they received it, and Go writes an empty list as null.
 */
export function elementsIn(list: Json | undefined): Json | undefined {
  if (!Array.isArray(list)) return list === null ? [] : undefined;
  return [...new Map((list as readonly Json[]).map((element) => [nameOfValue(element), element])).values()];
}
