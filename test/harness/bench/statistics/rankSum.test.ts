import assert from 'node:assert/strict';
import { rankSum } from '../../../../harness/bench/statistics/rankSum.ts';
import { createPrng } from '../../../../harness/base/prng.ts';

/** By brute force: enumerates every split of the values, and recomputes the ranks for each. */
function bySplitting(a: readonly number[], b: readonly number[]): number {
  const all = [...a, ...b];
  const rank = (value: number): number =>
    all.filter((other) => other < value).length + (all.filter((other) => other === value).length + 1) / 2;
  const distance = (group: readonly number[]): number =>
    Math.abs(group.reduce((sum, value) => sum + rank(value), 0) - (b.length * (all.length + 1)) / 2);
  const splits = Array.from({ length: 2 ** all.length }, (_, bits) =>
    all.filter((_value, at) => ((bits >> at) & 1) === 1),
  ).filter(({ length }) => length === b.length);
  return splits.filter((group) => distance(group) >= distance(b)).length / splits.length;
}

describe('the rank-sum test', () => {
  it('agrees with known values', () => {
    // All of one group above the other: two of C(8, 4) = 70 splits.
    assert.equal(rankSum([1, 2, 3, 4], [5, 6, 7, 8]), 2 / 70);
    assert.equal(rankSum([1, 2, 3], [1, 2, 3]), 1);
  });

  it('agrees with enumerating all splits, including ties', () => {
    const prng = createPrng('rank-sum');
    for (let round = 0; round < 60; round++) {
      const draw = (count: number): number[] => Array.from({ length: count }, () => prng.int(0, 8));
      const [a, b] = [draw(prng.int(1, 6)), draw(prng.int(1, 6))];
      assert.equal(rankSum(a, b).toFixed(12), bySplitting(a, b).toFixed(12), `${a.join()} and ${b.join()}`);
    }
  });
});
