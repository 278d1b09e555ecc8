/** Which configurations are measured on real processes. */
import assert from 'node:assert/strict';
import { planBench } from '../../../../harness/bench/plan/plan.ts';
import { shortlistOf } from '../../../../harness/bench/plan/shortlist.ts';
import { load, measured, subject, times } from './measured.ts';

const costs = { a: 9, b: 1, c: 5, d: 7, e: 3 } as const;
const results = Object.entries(costs).map(([name, p50]) =>
  subject(name, { sim: measured({ loads: [load({ all: times({ p50 }) })] }) }),
);

function namesFor(linearizable: string | null, fresh: string | null): readonly string[] {
  const answers = [
    { question: 'linearizable', subject: linearizable, sentence: '', details: [] },
    { question: 'fresh', subject: fresh, sentence: '', details: [] },
  ] as const;
  return shortlistOf(results, answers).map(({ name }) => name);
}

describe('the shortlist for real processes', () => {
  it('has the two recommendations and the opposite extreme', () => {
    assert.deepEqual(namesFor('d', 'c'), ['b', 'c', 'd']);
    assert.deepEqual(namesFor('d', 'b'), ['a', 'b', 'd']);
  });

  it('has three subjects even with one recommendation or none', () => {
    assert.deepEqual(namesFor('c', 'c'), ['a', 'b', 'c']);
    assert.deepEqual(namesFor(null, null), ['a', 'b', 'e']);
  });

  it('excludes subjects that were unresponsive in virtual time', () => {
    const silent = subject('silent', { sim: measured({ loads: [] }) });
    const names = shortlistOf([silent, ...results.slice(0, 2)], []).map(({ name }) => name);
    assert.deepEqual(names, ['a', 'b']);
  });

  it('has all subjects if there are at most four', () => {
    assert.equal(shortlistOf(results.slice(0, 4), []).length, 4);
  });
});

describe('the grid whose latency real processes measure', () => {
  const gridOf = (config: Partial<Parameters<typeof planBench>[0]>): readonly string[] =>
    planBench({ set: [], sweep: [], seed: 1, ...config }).latencyGrid.map(({ name }) => name);

  it('has every pair of one round, or of the protocol that the user fixed', () => {
    assert.equal(gridOf({}).filter((name) => name.includes('one-round')).length, 9);
    assert.equal(gridOf({ nodes: 5 }).length, 25);
    assert.equal(gridOf({ set: ['readRepair=sync'] }).length, 9);
  });

  it('is empty without real processes, and for other models', () => {
    assert.deepEqual([gridOf({ sim: true }), gridOf({ model: 'raft' })], [[], []]);
  });
});
