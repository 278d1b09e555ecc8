import assert from 'node:assert/strict';
import { exhausted, fromFunction, fromState, limit, list, repeat } from '../../../harness/generator/index.ts';
import { contextOf, numbered, summaryOf } from './context.ts';
import { simulateGenerator } from './simulate.ts';

describe('leaves', () => {
  it('exhausted yields no operations', () => {
    assert.equal(summaryOf(exhausted.next(contextOf())), 'exhausted');
  });

  it('list yields each operation once, in order', () => {
    const fs = simulateGenerator(numbered('a', 3)).invocations.map(({ f }) => f);
    assert.deepEqual(fs, ['a1', 'a2', 'a3']);
    assert.deepEqual(simulateGenerator(list([])).invocations, []);
  });

  it('repeat yields the same operation every time', () => {
    const { invocations } = simulateGenerator(limit(3, repeat({ f: 'a', value: 7 })));
    assert.deepEqual(
      invocations.map(({ f, value }) => [f, value]),
      [
        ['a', 7],
        ['a', 7],
        ['a', 7],
      ],
    );
  });

  it('fromFunction is called for every operation, with the time and the free threads', () => {
    const generator = fromFunction(({ timeNs, free }) => ({ f: 'a', value: [timeNs, free.length] }));
    const { invocations } = simulateGenerator(limit(3, generator), {
      concurrency: 2,
      outcome: () => ({ afterMs: 5 }),
    });
    assert.deepEqual(
      invocations.map(({ value }) => value),
      [
        [0, 2],
        [0, 1],
        [5e6, 2],
      ],
    );
  });

  it('fromState keeps its state, and updates it on completions', () => {
    const generator = fromState(0, {
      next: (seen) => (seen >= 4 ? 'exhausted' : { op: { f: 'a', value: seen }, state: seen }),
      update: (seen, { type }) => (type === 'ok' ? seen + 1 : seen),
    });
    const { invocations } = simulateGenerator(generator, { concurrency: 1 });
    assert.deepEqual(
      invocations.map(({ value }) => value),
      [0, 1, 2, 3],
    );
  });
});
