/** Properties that hold for every composition of combinators. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Generator, GeneratorContext } from '../../../harness/generator/generator.ts';
import {
  concat,
  delay,
  fromFunction,
  inVisits,
  limit,
  list,
  perKeyGroups,
  repeat,
  stagger,
  untilOk,
} from '../../../harness/generator/index.ts';
import { operationsOf } from '../../../harness/contract/event.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { simulateGenerator, type Simulated } from './simulate.ts';

const leaf: fc.Arbitrary<Generator> = fc.oneof(
  fc.constant(fromFunction(({ prng }) => ({ f: 'random', value: prng.int(0, 100) }))),
  fc.constant(fromFunction(({ timeNs, free }) => ({ f: 'looks', value: [timeNs, free.length] }))),
  fc.nat(5).map((count) => list(Array.from({ length: count }, (_, at) => ({ f: 'listed', value: at })))),
  fc.constant(repeat({ f: 'again', value: null })),
);

const { stack } = fc.letrec<{ stack: Generator }>((tie) => {
  const inner = tie('stack');
  return {
    stack: fc.oneof(
      { maxDepth: 4, depthSize: 'small', withCrossShrink: true },
      leaf,
      fc.array(inner, { minLength: 1, maxLength: 3 }).map(concat),
      fc.tuple(fc.nat(9), inner).map(([count, generator]) => limit(count, generator)),
      fc.tuple(fc.nat(5), inner).map(([meanMs, generator]) => stagger(meanMs, generator)),
      fc.tuple(fc.nat(5), inner).map(([intervalMs, generator]) => delay(intervalMs, generator)),
      inner.map(untilOk),
      fc
        .tuple(fc.integer({ min: 1, max: 40 }), leaf)
        .map(([exchangeMs, generator]) =>
          inVisits({ exchangeMs, look: { f: 'look', value: null } }, generator),
        ),
      fc
        .tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 9 }), fc.boolean(), inner)
        .map(([groups, operationsMax, suspendsKeys, generator]) =>
          perKeyGroups({
            groups,
            operationsMax,
            crashesMax: 2,
            suspendsKeys,
            key: (index) => (index < 6 ? `k${index}` : null),
            generator: () => generator,
          }),
        ),
    ),
  };
});

const operationsMax = 120;

function simulate(generator: Generator, seed: number, concurrency: number): Simulated {
  return simulateGenerator(limit(operationsMax, generator), {
    seed,
    concurrency,
    durationMs: 500,
    outcome: (_dispatch, prng) => ({
      afterMs: 1 + 9 * prng.next(),
      type: prng.pick(['ok', 'ok', 'ok', 'fail', 'info']),
    }),
  });
}

/** Any stack, any seed, any number of threads. */
async function holds(
  property: (generator: Generator, seed: number, concurrency: number) => void,
): Promise<void> {
  await fc.assert(fc.property(stack, fc.nat(1000), fc.integer({ min: 1, max: 6 }), property), {
    seed: 7,
    numRuns: 300,
  });
}

/** Calls `next` twice with identically seeded randomness, and asserts that the steps are equal. */
function calledTwice(generator: Generator, calls = 0): Generator {
  const call = (context: GeneratorContext): ReturnType<Generator['next']> =>
    generator.next({ ...context, prng: createPrng(calls) });
  return {
    next: (context) => {
      const step = call(context);
      const again = call(context);
      assert.deepEqual(summaryOf(again), summaryOf(step));
      if (step.kind === 'exhausted') return step;
      return { ...step, rest: calledTwice(step.rest, calls + 1) };
    },
    update: (context, event) => calledTwice(generator.update(context, event), calls + 1),
  };
}

function summaryOf(step: ReturnType<Generator['next']>): unknown {
  if (step.kind === 'op') return step.op;
  return step.kind === 'pending' ? step.untilNs : 'exhausted';
}

describe('every stack of generators', () => {
  it('produces the same history for the same seed', async () => {
    await holds((generator, seed, concurrency) => {
      const first = simulate(generator, seed, concurrency);
      const second = simulate(generator, seed, concurrency);
      assert.deepEqual(second.history, first.history);
    });
  });

  it('uses a process for one operation at a time, and none after its info', async () => {
    await holds((generator, seed, concurrency) => {
      const { history, dispatches } = simulate(generator, seed, concurrency);
      const operations = operationsOf(history);
      assert.equal(operations.length, dispatches.length);
      const retired = new Set<unknown>();
      for (const { process, type } of history) {
        assert.ok(!retired.has(process), `process ${process} acts after its info`);
        if (type === 'info') retired.add(process);
      }
    });
  });

  it('respects operation and time limits, and terminates', async () => {
    await holds((generator, seed, concurrency) => {
      const { dispatches, invocations, end } = simulate(generator, seed, concurrency);
      assert.equal(end, 'done');
      assert.ok(dispatches.length <= operationsMax);
      assert.ok(invocations.every(({ timeNs }) => timeNs < 500e6));
    });
  });

  it('is immutable: calling next twice gives the same step', async () => {
    await holds((generator, seed, concurrency) => {
      simulate(calledTwice(generator), seed, concurrency);
    });
  });
});
