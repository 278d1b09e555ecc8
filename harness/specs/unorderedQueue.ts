/**
 * Queues with no ordering guarantee. An `unordered-queue` delivers each element once. An `at-least-once-queue` may
 * deliver an element again, as such queues do when an acknowledgement is lost.
 *
 * The element that an open dequeue removed is unknown. It is chosen only when the queue is found empty, because until
 * then the dequeue might not have taken effect yet.
 */
import type { Json } from '../base/json.ts';
import { describeOperation, nameOfValue } from './describe.ts';
import { queue } from './queue.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

/** Names of elements, sorted. */
type Bag = readonly string[];

export interface UnorderedQueueState {
  /** The elements that are not known to have been dequeued. */
  readonly waiting: Bag;
  /** The number of waiting elements that open dequeues removed. */
  readonly taken: number;
  /** The distinct elements that may be redelivered. */
  readonly repeatable: Bag;
}

const emptyQueue: UnorderedQueueState = { waiting: [], taken: 0, repeatable: [] };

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

/** A redelivery changes nothing, and every delivered element may be redelivered. */
function dequeueRepeating(state: UnorderedQueueState, output: Output): UnorderedQueueState | 'inconsistent' {
  const { waiting, taken, repeatable } = state;
  if (output === 'unknown') return dequeue(state, output);
  const again = (names: Bag): Bag => [...new Set([...repeatable, ...names])].sort();
  if (output.value === null)
    return waiting.length <= taken ? { ...emptyQueue, repeatable: again(waiting) } : 'inconsistent';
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
  init: (initial = null) => ({ ...emptyQueue, waiting: namesIn(initial) }),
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
