import assert from 'node:assert/strict';
import { Arrivals } from '../../../../harness/bench/load/arrivals.ts';
import { Keys } from '../../../../harness/bench/load/keys.ts';
import { createPrng } from '../../../../harness/base/prng.ts';

describe('the keys of a load', () => {
  it('follow a Zipf distribution with exponent 0.99, or a uniform one', () => {
    const draws = 20_000;
    const sharesOf = (choice: 'uniform' | 'zipfian'): readonly number[] => {
      const keys = new Keys(100, choice, createPrng(1));
      const counts = new Map(keys.names.map((name) => [name, 0]));
      for (let left = draws; left > 0; left--) {
        const key = keys.sample();
        counts.set(key, (counts.get(key) ?? 0) + 1);
      }
      assert.equal(counts.size, 100);
      return [...counts.values()].map((count) => count / draws);
    };
    const weights = Array.from({ length: 100 }, (_, at) => (at + 1) ** -0.99);
    const sum = weights.reduce((total, weight) => total + weight, 0);
    for (const [at, share] of sharesOf('zipfian').entries())
      assert(Math.abs(share - (weights[at] ?? 0) / sum) < 0.015, `the key of rank ${at + 1} has ${share}`);
    for (const share of sharesOf('uniform')) assert(Math.abs(share - 0.01) < 0.004);
  });
});

describe('arrivals of an open loop', () => {
  it('are a Poisson process: the standard deviation of the gaps equals their mean', () => {
    const arrivals = new Arrivals(1000, 5e6, createPrng(1));
    const gaps = Array.from({ length: 20_000 }, () => {
      const before = arrivals.nextNs;
      arrivals.advance();
      return (arrivals.nextNs - before) / 1e6;
    });
    const mean = gaps.reduce((sum, gap) => sum + gap, 0) / gaps.length;
    const variance = gaps.reduce((sum, gap) => sum + (gap - mean) ** 2, 0) / gaps.length;
    assert(Math.abs(mean - 1) < 0.03, `mean ${mean}`);
    assert(Math.abs(Math.sqrt(variance) - 1) < 0.04, `deviation ${Math.sqrt(variance)}`);
  });
});
