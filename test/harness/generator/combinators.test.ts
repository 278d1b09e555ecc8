import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { concat, exhausted, limit, untilOk } from '../../../harness/generator/index.ts';
import { always, contextOf, event, never, numbered, rest, summaryOf } from './context.ts';
import { simulateGenerator } from './simulate.ts';

const fs = (invocations: readonly { f: string }[]): string => invocations.map(({ f }) => f).join(' ');

describe('concat', () => {
  it('runs one generator after the other', () => {
    const { invocations } = simulateGenerator(concat([numbered('a', 2), exhausted, numbered('b', 2)]));
    assert.equal(fs(invocations), 'a1 a2 b1 b2');
  });

  it('has no barrier: the next one starts while the last operations are in flight', () => {
    const { history } = simulateGenerator(concat([numbered('a', 1), numbered('b', 1)]), { concurrency: 2 });
    assert.deepEqual(
      history.slice(0, 2).map(({ f, type }) => `${f} ${type}`),
      ['a1 invoke', 'b1 invoke'],
    );
  });

  it('is exhausted if given no generators', () => {
    assert.equal(summaryOf(concat([]).next(contextOf())), 'exhausted');
  });
});

describe('limit', () => {
  it('passes exactly the first n operations', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 50 }), fc.integer({ min: 1, max: 8 }), (count, concurrency) => {
        const { invocations, end } = simulateGenerator(limit(count, always('a')), { concurrency });
        assert.equal(invocations.length, count);
        assert.equal(end, 'done');
      }),
      { seed: 1 },
    );
  });

  it('counts operations, not pending steps', () => {
    let generator = limit(1, never);
    for (let round = 0; round < 5; round++) generator = rest(generator.next(contextOf()));
    assert.equal(summaryOf(generator.next(contextOf())), 'pending');
  });
});

describe('untilOk', () => {
  it('ends once one of its operations succeeded', () => {
    let left = 3;
    const { history } = simulateGenerator(untilOk(always('a')), {
      concurrency: 1,
      outcome: () => ({ afterMs: 1, type: left-- > 0 ? 'fail' : 'ok' }),
    });
    assert.deepEqual(
      history.filter(({ type }) => type !== 'invoke').map(({ type }) => type),
      ['fail', 'fail', 'fail', 'ok'],
    );
  });

  it('is not ended by the success of an operation of another generator', () => {
    const started = rest(untilOk(always('a')).next(contextOf({ free: [2] })));
    const afterOther = started.update(contextOf(), event('ok', 0));
    const afterOwn = afterOther.update(contextOf(), event('ok', 2));
    assert.deepEqual(
      [afterOther, afterOwn].map((after) => summaryOf(after.next(contextOf()))),
      ['a', 'exhausted'],
    );
  });

  it('is followed by the next generator', () => {
    const generator = concat([untilOk(always('a')), numbered('b', 1)]);
    assert.equal(fs(simulateGenerator(generator, { concurrency: 1 }).invocations), 'a b1');
  });
});
