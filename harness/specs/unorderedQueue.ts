/**
 * Queues that promise no order. What went into an `unordered-queue` comes out once; out of an `at-least-once-queue` it
 * may come again, since such a queue repeats what it has no word of.
 *
 * Nobody knows what a dequeue without a response took. Its element is chosen when the queue is found empty: until then
 * the dequeue may as well be still to come.
 */
import type { Json } from '../../nodes/kernel/wire.ts';
import { describeOperation, nameOfValue } from './describe.ts';
import { queue } from './queue.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

/** Names of elements, sorted. */
type Bag = readonly string[];

export interface UnorderedQueueState {
  /** What has not come out, as far as anybody knows. */
  readonly waiting: Bag;
  /** How many dequeues without a response took one of those. */
  readonly taken: number;
  /** What may come out again, each once. */
  readonly repeatable: Bag;
}

const nothing: UnorderedQueueState = { waiting: [], taken: 0, repeatable: [] };

const without = (bag: Bag, name: string): Bag => bag.toSpliced(bag.indexOf(name), 1);

function dequeue(state: UnorderedQueueState, output: Output): UnorderedQueueState | 'inconsistent' {
  const { waiting, taken, repeatable } = state;
  if (output === 'unknown') return taken < waiting.length ? { ...state, taken: taken + 1 } : state;
  if (output.value === null)
    return waiting.length <= taken ? { waiting: [], taken: 0, repeatable } : 'inconsistent';
  const name = nameOfValue(output.value);
  if (!waiting.includes(name) || taken === waiting.length) return 'inconsistent';
  return { waiting: without(waiting, name), taken, repeatable };
}

/** What comes out again changes nothing; what comes out may come again. */
function dequeueRepeating(state: UnorderedQueueState, output: Output): UnorderedQueueState | 'inconsistent' {
  const { waiting, taken, repeatable } = state;
  if (output === 'unknown') return dequeue(state, output);
  const again = (names: Bag): Bag => [...new Set([...repeatable, ...names])].sort();
  if (output.value === null)
    return waiting.length <= taken ? { ...nothing, repeatable: again(waiting) } : 'inconsistent';
  const name = nameOfValue(output.value);
  if (!waiting.includes(name)) return repeatable.includes(name) ? state : 'inconsistent';
  const left = without(waiting, name);
  return { waiting: left, taken: Math.min(taken, left.length), repeatable: again([name]) };
}

const stepOf =
  (take: typeof dequeue): SequentialSpec<UnorderedQueueState>['step'] =>
  (state: UnorderedQueueState, { f, value }: Input, output: Output) => {
    switch (f) {
      case 'enqueue':
        return { ...state, waiting: [...state.waiting, nameOfValue(value)].sort() };
      case 'dequeue':
        return take(state, output);
      default:
        throw new TypeError(`a queue has no operation '${f}'`);
    }
  };

function nameOf({ waiting, taken, repeatable }: UnorderedQueueState): string {
  const less = taken === 0 ? '' : ` minus ${taken} unknown`;
  const again = repeatable.length === 0 ? '' : `, may redeliver ${repeatable.join()}`;
  return `{${waiting.join()}}${less}${again}`;
}

const namesIn = (initial: Json): Bag => queue.init(initial).map(nameOfValue).sort();

export const unorderedQueue: SequentialSpec<UnorderedQueueState> = {
  name: 'unordered-queue',
  meaning: 'a queue that delivers each element once, in any order',
  operations: queue.operations,
  init: (initial = null) => ({ ...nothing, waiting: namesIn(initial) }),
  step: stepOf(dequeue),
  nameOf,
  byKey: queue.byKey,
  observers: queue.observers,
  describe: describeOperation,
};

export const atLeastOnceQueue: SequentialSpec<UnorderedQueueState> = {
  ...unorderedQueue,
  name: 'at-least-once-queue',
  meaning: 'a queue that delivers each element at least once, in any order',
  step: stepOf(dequeueRepeating),
};
