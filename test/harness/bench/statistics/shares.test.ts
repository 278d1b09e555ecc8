/** Confidence intervals of proportions, and isotonic regression. */
import assert from 'node:assert/strict';
import { isotonic } from '../../../../harness/bench/statistics/isotonic.ts';
import { wilson } from '../../../../harness/base/wilson.ts';
import { createPrng } from '../../../../harness/base/prng.ts';

describe('the Wilson interval', () => {
  it('matches Newcombe’s table (Statistics in Medicine 1998, method 3)', () => {
    const rounded = (successes: number, trials: number): number[] => {
      const { low, high } = wilson(successes, trials);
      return [low, high].map((share) => Number(share.toFixed(4)));
    };
    assert.deepEqual(rounded(81, 263), [0.2553, 0.3662]);
    assert.deepEqual(rounded(15, 148), [0.0624, 0.1605]);
    assert.deepEqual(rounded(0, 20), [0, 0.1611]);
    assert.deepEqual(rounded(1, 29), [0.0061, 0.1718]);
    assert.deepEqual(rounded(20, 20), [0.8389, 1]);
    assert.deepEqual(rounded(0, 0), [0, 1]);
  });
});

describe('isotonic smoothing', () => {
  const even = (values: readonly number[]): { value: number; weight: number }[] =>
    values.map((value) => ({ value, weight: 1 }));

  it('replaces out-of-order neighbours with their weighted mean', () => {
    assert.deepEqual(isotonic(even([1, 3, 2, 4])), [1, 2.5, 2.5, 4]);
    assert.deepEqual(
      isotonic([
        { value: 1, weight: 30 },
        { value: 0.6, weight: 10 },
        { value: 0.95, weight: 0 },
      ]),
      [0.9, 0.9, 0.95],
    );
    assert.deepEqual(isotonic([]), []);
  });

  it('agrees with the max-min formula over interval means', () => {
    const prng = createPrng('isotonic');
    for (let round = 0; round < 50; round++) {
      const points = Array.from({ length: 12 }, () => ({ value: prng.int(0, 9), weight: prng.int(1, 5) }));
      const mean = (from: number, to: number): number => {
        const stretch = points.slice(from, to + 1);
        const weight = stretch.reduce((sum, point) => sum + point.weight, 0);
        return stretch.reduce((sum, point) => sum + point.value * point.weight, 0) / weight;
      };
      const expected = points.map((_, at) =>
        Math.max(
          ...points
            .slice(0, at + 1)
            .map((_from, from) =>
              Math.min(...points.slice(at).map((_to, offset) => mean(from, at + offset))),
            ),
        ),
      );
      for (const [at, value] of isotonic(points).entries())
        assert(Math.abs(value - (expected[at] ?? NaN)) < 1e-9);
    }
  });
});
