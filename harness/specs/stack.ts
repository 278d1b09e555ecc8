/** A LIFO stack. Popping from an empty stack returns null. */
import { describeOperation, nameOfValue, sameValue } from './describe.ts';
import { queue, type QueueState } from './queue.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

/** The state lists the elements from bottom to top. */
function step(state: QueueState, { f, value }: Input, output: Output): QueueState | 'inconsistent' {
  switch (f) {
    case 'push':
      return [...state, value];
    case 'pop':
      if (output !== 'unknown' && !sameValue(state.at(-1) ?? null, output.value)) return 'inconsistent';
      return state.length === 0 ? state : state.slice(0, -1);
    default:
      throw new TypeError(`a stack has no operation '${f}'`);
  }
}

export const stack: SequentialSpec<QueueState> = {
  name: 'stack',
  meaning: 'a LIFO stack',
  operations: [
    { f: 'push', invoked: 'the element (not null)', answered: 'anything' },
    { f: 'pop', invoked: 'null', answered: 'the element; null when the stack is empty' },
  ],
  init: (initial) => queue.init(initial),
  step,
  nameOf: (state) => nameOfValue(state),
  byKey: true,
  observers: [],
  describe: describeOperation,
};
