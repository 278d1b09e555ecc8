/** A generator of unique ids. It may return any id that it has not returned before. */
import { describeOperation, nameOfValue } from './describe.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

/** The names of the ids issued so far. */
export type IdsState = ReadonlySet<string>;

function step(state: IdsState, { f }: Input, output: Output): IdsState | 'inconsistent' {
  if (f !== 'generate') throw new TypeError(`an id generator has no operation '${f}'`);
  if (output === 'unknown' || output.value === null) return state;
  const name = nameOfValue(output.value);
  return state.has(name) ? 'inconsistent' : new Set([...state, name]);
}

export const uniqueIds: SequentialSpec<IdsState> = {
  name: 'unique-ids',
  meaning: 'a generator of unique ids',
  operations: [{ f: 'generate', invoked: 'null', answered: 'the id; null when there was none' }],
  init: () => new Set(),
  startsEmpty: true,
  step,
  nameOf: (state) => `{${[...state].sort().join(',')}}`,
  byKey: false,
  observers: [],
  describe: describeOperation,
};
