import assert from 'node:assert/strict';
import type { Generator, Invocation } from '../../../harness/generator/generator.ts';
import { concat, fromFunction, limit, list, stagger } from '../../../harness/generator/index.ts';
import { GeneratorError, Interpreter, type Dispatch } from '../../../harness/generator/interpreter.ts';
import { AssertionFailed } from '../../../harness/base/assert.ts';
import { nodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { always, never, numbered } from './context.ts';
import { simulateGenerator } from './simulate.ts';
import { byText } from '../../../harness/base/byText.ts';

const interpret = (generator: Generator, concurrency = 2, seed = 1): Interpreter =>
  new Interpreter({ generator, concurrency, prng: createPrng(seed) });

function dispatched(interpreter: Interpreter, nowNs = 0): Dispatch {
  const next = interpreter.next(nowNs);
  assert.equal(next.kind, 'dispatch');
  return next;
}

const ok = { type: 'ok', value: null } as const;
const info = { type: 'info', value: null, error: 'timeout' } as const;

describe('the interpreter', () => {
  it('numbers all events in order, including nemesis events', () => {
    const interpreter = interpret(always('a'));
    const first = dispatched(interpreter, 10);
    const cut = interpreter.nemesis({ f: 'start-partition', value: { nodes: ['n1'] } }, 20);
    const second = dispatched(interpreter, 30);
    const completion = interpreter.complete(first.thread, { ...ok, node: nodeId(2) }, 40);
    assert.deepEqual(
      [first.op, cut, second.op, completion].map(({ index, timeNs, type }) => [index, timeNs, type]),
      [
        [0, 10, 'invoke'],
        [1, 20, 'info'],
        [2, 30, 'invoke'],
        [3, 40, 'ok'],
      ],
    );
    assert.equal(cut.process, 'nemesis');
    assert.equal(completion.process, first.process);
    assert.equal(completion.node, 'n2');
  });

  it('dispatches while there are free threads, then waits', () => {
    const interpreter = interpret(always('a'), 3);
    const threads = [1, 2, 3].map(() => dispatched(interpreter).thread);
    assert.deepEqual(threads.sort(byText), [0, 1, 2]);
    assert.deepEqual(interpreter.next(0), { kind: 'wait' });
    assert.equal(interpreter.busy, 3);
  });

  it('passes free threads to generators in ascending order', () => {
    const seen: (readonly number[])[] = [];
    const watching = fromFunction(({ free }) => {
      seen.push(free);
      return { f: 'a', value: null };
    });
    const interpreter = interpret(watching, 4);
    for (let at = 0; at < 4; at++) dispatched(interpreter);
    for (const thread of [2, 0, 3]) interpreter.complete(thread, ok, 1);
    dispatched(interpreter, 2);
    assert.deepEqual(seen.at(-1), [0, 2, 3]);
  });

  it('rejects a second completion of an operation', () => {
    const interpreter = interpret(always('a'), 1);
    interpreter.complete(dispatched(interpreter).thread, ok, 1);
    assert.throws(() => interpreter.complete(0, ok, 2), AssertionFailed);
  });

  it('retires a process after info, and replaces it with process + concurrency', () => {
    const interpreter = interpret(always('a'), 2);
    const first = dispatched(interpreter);
    dispatched(interpreter);
    interpreter.complete(first.thread, info, 1);
    const second = dispatched(interpreter, 2);
    assert.equal(second.thread, first.thread);
    assert.equal(second.process, first.process + 2);
    interpreter.complete(second.thread, { type: 'fail', value: null }, 3);
    assert.equal(dispatched(interpreter, 4).process, second.process);
  });

  it('passes an info to the generator before replacing the process', () => {
    const seen: unknown[] = [];
    const spy: Generator = {
      next: () => ({ kind: 'op', op: { f: 'a', value: null }, rest: spy }),
      update: (context, { type, process }) => {
        seen.push([
          type,
          process,
          context.processOf(context.threadOf(process as number)),
          context.free.length,
        ]);
        return spy;
      },
    };
    const interpreter = interpret(spy, 1);
    dispatched(interpreter);
    interpreter.complete(0, info, 1);
    assert.deepEqual(seen, [
      ['invoke', 0, 0, 0],
      ['info', 0, 0, 1],
    ]);
  });

  it('is done when the generator is exhausted and nothing is in flight', () => {
    const interpreter = interpret(numbered('a', 1));
    const { thread } = dispatched(interpreter);
    assert.deepEqual(interpreter.next(0), { kind: 'wait' });
    interpreter.complete(thread, ok, 5);
    assert.deepEqual(interpreter.next(5), { kind: 'done' });
  });

  it('returns the wake-up time of a pending generator', () => {
    const interpreter = interpret(stagger(10, always('a')));
    dispatched(interpreter);
    const next = interpreter.next(0);
    assert.ok(next.kind === 'wait' && next.untilNs !== undefined && next.untilNs > 0 && next.untilNs < 20e6);
    dispatched(interpreter, next.untilNs);
  });

  it('starts the final reads after a swap, while operations are still in flight', () => {
    const interpreter = interpret(numbered('a', 1));
    const main = dispatched(interpreter);
    interpreter.swap(numbered('final', 1));
    const final = dispatched(interpreter, 1);
    assert.equal(final.op.f, 'final1');
    interpreter.complete(main.thread, ok, 2);
    interpreter.complete(final.thread, ok, 3);
    assert.equal(interpreter.next(3).kind, 'done');
  });

  it('lists the keys in order of first use', () => {
    const generator = list(['b', 'a', 'b', 'c'].map((key) => ({ f: 'read', key, value: null })));
    const { interpreter } = simulateGenerator(concat([generator, numbered('keyless', 2)]));
    assert.deepEqual(interpreter.keys, ['b', 'a', 'c']);
  });

  it('gives an operation to the thread that it names, and to any free one otherwise', () => {
    const interpreter = interpret(
      fromFunction(({ free }) => ({ f: 'a', value: null, thread: Math.max(...free) })),
      4,
    );
    assert.deepEqual(
      [1, 2, 3].map(() => dispatched(interpreter).thread),
      [3, 2, 1],
    );
    const { dispatches } = simulateGenerator(limit(400, always('a')), { concurrency: 4 });
    assert.equal(new Set(dispatches.map(({ thread }) => thread)).size, 4);
  });

  it('rejects an invalid operation, and lists all of its problems', () => {
    const generating = (op: unknown): Interpreter => interpret(fromFunction(() => op as Invocation));
    assert.throws(
      () => generating({ f: '', key: 7, thread: 9 }).next(0),
      (error: unknown) =>
        error instanceof GeneratorError &&
        ['f must be', 'key must be', 'value is missing', 'no thread 9'].every((problem) =>
          error.message.includes(problem),
        ),
    );
    const stubborn = generating({ f: 'a', value: null, thread: 0 });
    dispatched(stubborn);
    assert.throws(() => stubborn.next(0), /thread 0 is busy/);
  });

  it('rejects a generator that waits while nothing is in flight', () => {
    assert.throws(() => interpret(never).next(0), GeneratorError);
  });

  it('rejects a completion without an invocation, and time going backwards', () => {
    assert.throws(() => interpret(always('a')).complete(0, ok, 0), AssertionFailed);
    const interpreter = interpret(always('a'));
    interpreter.next(10);
    assert.throws(() => interpreter.next(9), AssertionFailed);
  });

  it('retires a process whose session ended, whatever the outcome', () => {
    const interpreter = interpret(always('a'), 1);
    const processes = [{}, { endsSession: false }, { endsSession: true }, {}].map((end, at) => {
      const { thread, process } = dispatched(interpreter, at);
      interpreter.complete(thread, { type: 'fail', value: null, ...end }, at);
      return process;
    });
    assert.deepEqual(processes, [0, 0, 0, 1]);
  });
});
