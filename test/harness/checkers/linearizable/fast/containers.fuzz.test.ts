import assert from 'node:assert/strict';
import { fifoQueue } from '../../../../../harness/checkers/linearizable/fast/fifoQueue.ts';
import { growOnlySet } from '../../../../../harness/checkers/linearizable/fast/growOnlySet.ts';
import { listAppend } from '../../../../../harness/checkers/linearizable/fast/listAppend.ts';
import { unitCounter } from '../../../../../harness/checkers/linearizable/fast/unitCounter.ts';
import type { Op } from '../../../../../harness/contract/event.ts';
import { History } from '../../../../../harness/history/columns/history.ts';
import { counter } from '../../../../../harness/specs/counter.ts';
import { append } from '../../../../../harness/specs/kv.ts';
import { queue } from '../../../../../harness/specs/queue.ts';
import type { Cell } from '../../../../../harness/specs/register.ts';
import { set } from '../../../../../harness/specs/set.ts';
import type { Json } from '../../../../../harness/base/json.ts';
import { agreesOn } from '../../fuzz.ts';
import { parseDrawing } from '../../notation.ts';
import { corrupted, type Draw } from '../../randomHistory.ts';
import { historiesOf, matchesReference, type Behaviour } from './histories.ts';
import { isAllowed, wholeOf } from './orders.ts';

const queued: Behaviour = {
  spec: queue,
  input: (draw, unique) =>
    draw(2) === 0 ? { f: 'dequeue', value: null } : { f: 'enqueue', value: draw(40) === 7 ? 1 : unique },
  answer: (state, { f, value }) => (f === 'dequeue' ? ((state as readonly Json[])[0] ?? null) : value),
};

const gathered: Behaviour = {
  spec: set,
  input: (draw, unique) =>
    draw(2) === 0 ? { f: 'read', value: null } : { f: 'add', value: draw(40) === 7 ? 1 : unique },
  answer: (state, { f, value }) =>
    f === 'read' ? (state as readonly string[]).map((name) => JSON.parse(name) as number) : value,
};

const listed: Behaviour = {
  spec: append,
  input: (draw, unique) =>
    draw(2) === 0 ? { f: 'read', value: null } : { f: 'append', value: draw(40) === 7 ? 1 : unique },
  answer: (state, { f, value }) => (f === 'read' ? (state as Cell).value : value),
};

const counted: Behaviour = {
  spec: counter,
  input: (draw) => (draw(5) < 2 ? { f: 'read', value: null } : { f: 'add', value: draw(60) === 7 ? 2 : 1 }),
  answer: (state, { f, value }) => (f === 'read' ? (state as number) : value),
};

/** Corrupts read results by removing, inserting or reordering elements. */
function scrambled(history: readonly Op[], draw: Draw): Op[] {
  const wrong = corrupted(history, draw, draw(2));
  const added = history.flatMap(({ f, type, value }) => (f !== 'read' && type === 'invoke' ? [value] : []));
  const reads = wrong.filter(({ f, type }) => f === 'read' && type === 'ok');
  for (let times = 0; times < 1 + draw(2); times++) {
    const read = reads[draw(Math.max(1, reads.length))];
    if (!read) break;
    const elements = [...((wrong[read.index]?.value ?? []) as readonly Json[])];
    const at = draw(elements.length + 1);
    const element = added[draw(Math.max(1, added.length))] ?? null;
    if (draw(3) === 0) elements.splice(at, 1);
    else if (draw(3) !== 0) elements.splice(at, 0, element);
    else elements.reverse();
    wrong[read.index] = { ...read, value: elements };
  }
  return wrong;
}

/** Makes one read off by one. */
function miscounted(history: readonly Op[], draw: Draw): Op[] {
  const wrong = corrupted(history, draw, draw(2));
  const reads = wrong.filter(({ f, type }) => f === 'read' && type === 'ok');
  const read = reads[draw(Math.max(1, reads.length))];
  if (read) wrong[read.index] = { ...read, value: Number(read.value) + (draw(2) === 0 ? 1 : -1) };
  return wrong;
}

/** The default number of runs. */
const runs = 300;

describe('special cases for containers agree with brute force', () => {
  const seen = new Map<string, number>();
  const alike = { seen };
  agreesOn(
    'FIFO queues',
    historiesOf({ behaviour: queued, operations: 12 }),
    matchesReference({ ...alike, specialCase: fifoQueue, spec: queue, isWitnessAlone: true }),
    runs,
  );
  agreesOn(
    'every valid FIFO queue of unique elements, whatever dequeues are open',
    historiesOf({ behaviour: queued, operations: 12 }),
    (ops) => {
      const part = wholeOf(History.of(ops), queue);
      const enqueued = ops.filter(({ f, type }) => f === 'enqueue' && type === 'invoke');
      if (new Set(enqueued.map(({ value }) => value)).size === enqueued.length)
        assert.equal(fifoQueue.decide(part)?.valid === true, isAllowed(part));
    },
    runs,
  );
  agreesOn(
    'every FIFO queue of unique elements that is never found empty, whatever dequeues are open',
    historiesOf({ behaviour: queued, operations: 12 }),
    (ops) => {
      const part = wholeOf(History.of(ops), queue);
      const enqueued = ops.filter(({ f, type }) => f === 'enqueue' && type === 'invoke');
      const isEverEmpty = ops.some(
        ({ f, type, value }) => f === 'dequeue' && type === 'ok' && value === null,
      );
      if (!isEverEmpty && new Set(enqueued.map(({ value }) => value)).size === enqueued.length)
        assert.equal(fifoQueue.decide(part)?.valid, isAllowed(part));
    },
    runs,
  );
  it('a lost element of a queue is found although other dequeues are open', () => {
    const drawing = [
      'p0  |- enqueue 1 -| |- enqueue 2 -| |- enqueue 3 -| |- dequeue -> 3 -|',
      'p1  |- dequeue -?',
    ];
    const decision = fifoQueue.decide(wholeOf(History.of(parseDrawing(drawing.join('\n')).history), queue));
    assert(decision?.valid === false);
    assert.match(
      decision.sentence,
      /returned 3, but enqueue 2 .* returned 2 elements .* removed only 1 in time\.$/,
    );
  });
  agreesOn(
    'FIFO queues without open dequeues',
    historiesOf({ behaviour: queued, operations: 12 }).map(withoutOpenDequeues),
    matchesReference({ ...alike, specialCase: fifoQueue, spec: queue, isWitnessAlone: true }),
    runs,
  );
  agreesOn(
    'grow-only sets',
    historiesOf({ behaviour: gathered, operations: 12, spoil: scrambled }),
    matchesReference({ ...alike, specialCase: growOnlySet, spec: set }),
    runs,
  );
  agreesOn(
    'append-only lists',
    historiesOf({ behaviour: listed, operations: 9, spoil: scrambled }),
    matchesReference({ ...alike, specialCase: listAppend, spec: append }),
    runs,
  );
  agreesOn(
    'counters',
    historiesOf({ behaviour: counted, operations: 12, spoil: miscounted }),
    matchesReference({ ...alike, specialCase: unitCounter, spec: counter }),
    runs,
  );
  it('most of the generated histories are decided', () => {
    const [valid = 0, invalid = 0, undecided = 0] = ['valid', 'invalid', 'undecided'].map((name) =>
      seen.get(name),
    );
    assert(valid > undecided && invalid > undecided / 2, JSON.stringify([...seen]));
  });
});

function withoutOpenDequeues(history: readonly Op[]): Op[] {
  const completed = new Set<number>();
  const open = new Map<Op['process'], number>();
  for (const op of history) {
    if (op.type === 'invoke') open.set(op.process, op.index);
    else if (op.type !== 'info') completed.add(open.get(op.process) ?? -1).add(op.index);
  }
  return history
    .filter(({ f, index }) => f !== 'dequeue' || completed.has(index))
    .map((op, index) => ({ ...op, index }));
}
