import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import {
  delay,
  fromFunction,
  limit,
  perKeyGroups,
  stagger,
  untilOk,
  type Generator,
  type KeyGroups,
} from '../../../harness/generator/index.ts';
import { AssertionFailed } from '../../../harness/base/assert.ts';
import { always, contextOf, event, never, numbered, rest, summaryOf } from './context.ts';
import { simulateGenerator, type Simulated } from './simulate.ts';
import { byText } from '../../../harness/base/byText.ts';

const keyed = (options: Partial<KeyGroups>): ReturnType<typeof perKeyGroups> =>
  perKeyGroups({ groups: 2, key: (index) => `k${index}`, generator: () => always('a'), ...options });

const groupOf = (thread: number, groups: number, concurrency: number): number =>
  Math.floor((thread * groups) / concurrency);

function countsByKey({ invocations }: Simulated): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { key = '' } of invocations) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}

describe('perKeyGroups', () => {
  it('does not count a late crash on the previous key against the current one', () => {
    const generator = keyed({ groups: 1, operationsMax: 1, crashesMax: 1 });
    const first = rest(generator.next(contextOf()));
    const step = first.next(contextOf());
    assert(step.kind === 'op' && step.op.key === 'k1');
    const patient = rest(keyed({ groups: 1, crashesMax: 1 }).next(contextOf()));
    const other = patient.update(contextOf(), event('info', 0, { key: 'another' }));
    const own = patient.update(contextOf(), event('info', 0, { key: 'k0' }));
    const keyAfter = (after: typeof own): unknown => {
      const next = after.next(contextOf());
      return next.kind === 'op' && next.op.key;
    };
    assert.deepEqual([keyAfter(other), keyAfter(own)], ['k0', 'k1']);
  });

  it('assigns each key to exactly one group of threads', async () => {
    await fc.assert(
      fc.property(
        fc.integer(),
        fc.integer({ min: 1, max: 6 }),
        fc.integer({ min: 1, max: 16 }),
        (seed, groups, concurrency) => {
          const { dispatches } = simulateGenerator(keyed({ groups, operationsMax: 20 }), {
            seed,
            concurrency,
            operationsMax: 300,
            outcome: (_dispatch, prng) => ({
              afterMs: 1 + 9 * prng.next(),
              type: prng.chance(0.1) ? 'info' : 'ok',
            }),
          });
          const used = Math.min(groups, concurrency);
          const owners = new Map<string, number>();
          for (const { thread, op } of dispatches) {
            const key = op.key as string;
            const group = groupOf(thread, used, concurrency);
            assert.equal(owners.get(key) ?? group, group, `${key} is used by two groups`);
            owners.set(key, group);
          }
          assert.equal(new Set(owners.values()).size, used, 'all groups work');
          assert.equal(new Set(dispatches.map(({ thread }) => thread)).size, concurrency, 'all threads work');
        },
      ),
      { seed: 6, numRuns: 60 },
    );
  });

  it('works on as many keys at a time as there are groups, and takes keys in order', () => {
    const { dispatches, interpreter } = simulateGenerator(keyed({ groups: 3, operationsMax: 10 }), {
      concurrency: 6,
      operationsMax: 200,
    });
    const indices = interpreter.keys.map((key) => Number(key.slice(1)));
    assert.deepEqual(
      indices,
      [...indices].sort((a, b) => a - b),
    );
    assert.deepEqual(new Set(dispatches.slice(0, 6).map(({ op }) => op.key)), new Set(['k0', 'k1', 'k2']));
  });

  it('retires a key after operationsMax, reduced by up to a tenth', () => {
    const counts = countsByKey(
      simulateGenerator(keyed({ operationsMax: 100 }), { concurrency: 4, operationsMax: 2000 }),
    );
    const ended = [...counts.values()].slice(0, -2);
    assert.ok(ended.length > 10);
    assert.ok(ended.every((count) => count >= 90 && count <= 100));
    assert.ok(new Set(ended).size > 3, 'keys do not end all at once');
  });

  it('retires a key after crashesMax, plus at most the operations in flight', () => {
    const threadsPerGroup = 3;
    const { history } = simulateGenerator(keyed({ crashesMax: 4 }), {
      concurrency: 2 * threadsPerGroup,
      operationsMax: 1000,
      outcome: (_dispatch, prng) => ({ afterMs: 1, type: prng.chance(0.2) ? 'info' : 'ok' }),
    });
    const crashes = new Map<string, number>();
    for (const { key = '', type } of history)
      if (type === 'info') crashes.set(key, (crashes.get(key) ?? 0) + 1);
    assert.ok(crashes.size > 10);
    assert.ok(Math.max(...crashes.values()) <= 4 + threadsPerGroup - 1);
  });

  it('ends when there are no more keys', () => {
    const run = simulateGenerator(
      keyed({ key: (index) => (index < 5 ? `k${index}` : null), generator: (key) => numbered(key, 3) }),
    );
    assert.equal(run.end, 'done');
    assert.deepEqual(
      [...countsByKey(run)].sort(byText),
      ['k0', 'k1', 'k2', 'k3', 'k4'].map((key) => [key, 3]),
    );
  });

  it('does not let a waiting group block the others', () => {
    const generator = keyed({ generator: (_key, index) => (index === 0 ? never : always('a')) });
    const { invocations } = simulateGenerator(limit(20, generator), { concurrency: 4 });
    assert.deepEqual(new Set(invocations.map(({ key }) => key)), new Set(['k1']));
  });

  it('does not pass late completions of the previous key to the new one', () => {
    // The only operation on k0 succeeds late, while the group is already retrying k1.
    const { invocations } = simulateGenerator(
      keyed({
        groups: 1,
        key: (index) => (index < 2 ? `k${index}` : null),
        generator: (_key, index) => (index === 0 ? limit(1, always('a')) : limit(50, untilOk(always('a')))),
      }),
      {
        concurrency: 2,
        outcome: ({ op }) => (op.key === 'k0' ? { afterMs: 20, type: 'ok' } : { afterMs: 1, type: 'fail' }),
      },
    );
    assert.equal(invocations.filter(({ key }) => key === 'k1').length, 50);
  });

  it('restricts the generator of a key to the threads of its group', () => {
    const looking = fromFunction(({ threads, free }) => ({ f: 'a', value: [threads, free] }));
    const { dispatches } = simulateGenerator(limit(200, keyed({ generator: () => looking })), {
      concurrency: 6,
    });
    for (const { thread, op } of dispatches) {
      const [threads, free] = op.value as [number[], number[]];
      assert.deepEqual(threads, thread < 3 ? [0, 1, 2] : [3, 4, 5]);
      assert(free.includes(thread) && free.every((other) => threads.includes(other)));
    }
  });

  it('skips keys without operations, but fails if there are too many in a row', () => {
    const seldom = keyed({ generator: (_key, index) => numbered('a', index % 3 === 0 ? 1 : 0) });
    const { interpreter } = simulateGenerator(limit(4, seldom), { concurrency: 2 });
    assert.deepEqual(interpreter.keys, ['k0', 'k3', 'k6', 'k9']);
    assert.throws(() => keyed({ generator: () => numbered('a', 0) }).next(contextOf()), AssertionFailed);
  });

  it('can suspend a waiting key, work on others, and resume it', () => {
    const waiting = (): Generator => delay(100, limit(3, always('a')));
    const { invocations, end } = simulateGenerator(
      keyed({
        groups: 1,
        key: (index) => (index < 4 ? `k${index}` : null),
        generator: waiting,
        suspendsKeys: true,
      }),
      { concurrency: 1, outcome: () => ({ afterMs: 10 }) },
    );
    const round = ['k0', 'k1', 'k2', 'k3'];
    assert.deepEqual(
      invocations.map(({ key }) => key),
      [...round, ...round, ...round],
    );
    assert.equal(end, 'done');
    assert.ok((invocations.at(-1)?.timeNs ?? 0) < 300e6);
  });

  it('passes completions to a suspended key, and retires it after crashesMax', () => {
    const once = untilOk(delay(50, always('a')));
    for (const [type, count] of [
      ['ok', 1],
      ['info', 2],
      ['fail', 20],
    ] as const) {
      const { invocations } = simulateGenerator(
        keyed({
          groups: 1,
          key: (index) => (index === 0 ? 'k0' : null),
          generator: () => limit(20, once),
          crashesMax: 2,
          suspendsKeys: true,
        }),
        { concurrency: 2, outcome: () => ({ afterMs: 20, type }) },
      );
      assert.equal(invocations.length, count, type);
    }
  });

  it('waits for the group that is due first', () => {
    const staggered = keyed({ generator: () => stagger(10, always('a')) });
    const { invocations } = simulateGenerator(limit(100, staggered), { concurrency: 4 });
    const endMs = (invocations.at(-1)?.timeNs ?? 0) / 1e6;
    assert.ok(Math.abs(endMs - 500) < 100, `two groups with an operation every 10 ms took ${endMs} ms`);
    assert.equal(summaryOf(keyed({ generator: () => never }).next(contextOf())), 'pending');
  });
});
