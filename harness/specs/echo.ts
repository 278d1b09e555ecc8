/** A service that returns its input. */
import { describeOperation, sameValue } from './describe.ts';
import type { SequentialSpec } from './spec.ts';

export const echo: SequentialSpec<null> = {
  name: 'echo',
  meaning: 'a service that returns its input',
  operations: [{ f: 'echo', invoked: 'any value', answered: 'the same value' }],
  init: () => null,
  startsEmpty: true,
  step: (state, { f, value }, output) => {
    if (f !== 'echo') throw new TypeError(`echo has no operation '${f}'`);
    return output === 'unknown' || sameValue(output.value, value) ? state : 'inconsistent';
  },
  nameOf: () => 'nothing',
  byKey: false,
  observers: ['echo'],
  describe: describeOperation,
};
