/** Which configurations go on to real processes. */
import assert from 'node:assert/strict';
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

describe('what is measured on real processes', () => {
  it('is what answers the two questions, and the other extreme', () => {
    assert.deepEqual(namesFor('d', 'c'), ['b', 'c', 'd']);
    assert.deepEqual(namesFor('d', 'b'), ['a', 'b', 'd']);
  });

  it('is three, also where one answers both or none answers any', () => {
    assert.deepEqual(namesFor('c', 'c'), ['a', 'b', 'c']);
    assert.deepEqual(namesFor(null, null), ['a', 'b', 'e']);
  });

  it('is nothing that gave no answers in virtual time', () => {
    const silent = subject('silent', { sim: measured({ loads: [] }) });
    const names = shortlistOf([silent, ...results.slice(0, 2)], []).map(({ name }) => name);
    assert.deepEqual(names, ['a', 'b']);
  });

  it('is everything where there is little', () => {
    assert.equal(shortlistOf(results.slice(0, 4), []).length, 4);
  });
});
