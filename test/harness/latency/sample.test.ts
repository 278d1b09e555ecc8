/** Samples follow their distributions, far into the tails. */
import assert from 'node:assert/strict';
import type { Distribution } from '../../../harness/contract/latency.ts';
import { sampleUs } from '../../../harness/latency/sample.ts';
import { exp, ln } from '../../../harness/latency/elementary.ts';
import { networkNamed } from '../../../harness/latency/networks.ts';
import { createPrng, type Prng } from '../../../harness/base/prng.ts';

const seeded = createPrng(0);

/** A generator whose sample is exceeded with probability `above`, in the Pareto or the exponential component. */
function at(above: number, isPareto: boolean): Prng {
  return { ...seeded, next: () => 1 - above, chance: () => isPareto };
}

function isNear(actual: number, expected: number, what: string): void {
  assert(Math.abs(actual - expected) <= 0.01 * expected + 0.5, `${what}: ${actual}, not ${expected}`);
}

const fits = ['lnkd-ssd', 'lnkd-disk', 'ymmr'].flatMap((name) => {
  const legs = networkNamed(name).between['anywhere']?.['anywhere'];
  assert(legs);
  return (['write', 'other'] as const).map((leg) => [`${name}, ${leg}`, legs[leg]] as const);
});

type Mixture = Extract<Distribution, { kind: 'pareto-exponential' }>;

/** The probability that a sample exceeds `ms`. */
function above({ share, scaleMs, shape, perMs }: Mixture, ms: number): number {
  return share * (ms < scaleMs ? 1 : (scaleMs / ms) ** shape) + (1 - share) * Math.exp(-perMs * ms);
}

describe('a sampled latency', () => {
  it('uses a logarithm and an exponential that agree with Math.log', () => {
    for (let x = 2 ** -32; x < 1e6; x *= 1.37) {
      assert(Math.abs(ln(x) - Math.log(x)) <= 1e-15 * Math.max(1, Math.abs(Math.log(x))), `ln ${x}`);
      assert(Math.abs(exp(ln(x)) / x - 1) < 1e-13, `exp ln ${x}`);
    }
    assert.equal(ln(1), 0);
    assert.equal(exp(0), 1);
  });

  it('has the quantiles of its formula up to 99.9999 %', () => {
    for (const share of [0.9, 0.5, 0.1, 0.01, 1e-3, 1e-4, 1e-6]) {
      const least = { kind: 'exponential', minMs: 40, meanMs: 3 } as const;
      isNear(sampleUs(least, at(share, false)), 1000 * (40 - 3 * Math.log(share)), `exponential at ${share}`);
      for (const [name, fit] of fits) {
        assert.equal(fit.kind, 'pareto-exponential');
        const pareto = 1000 * fit.scaleMs * share ** (-1 / fit.shape);
        isNear(sampleUs(fit, at(share, true)), pareto, `${name}, Pareto at ${share}`);
        isNear(sampleUs(fit, at(share, false)), (-1000 * Math.log(share)) / fit.perMs, `${name} at ${share}`);
      }
    }
  });

  it('has the mean of its formula', () => {
    // Midpoint rule over equal probability intervals. The last interval of a heavy tail is computed analytically.
    const parts = 10_000;
    const meanOf = (fit: Distribution, isPareto: boolean): number => {
      let sum = 0;
      for (let part = 1; part < parts; part++) sum += sampleUs(fit, at((part + 0.5) / parts, isPareto));
      return sum / parts;
    };
    for (const [name, fit] of fits) {
      assert.equal(fit.kind, 'pareto-exponential');
      const { scaleMs, shape, perMs } = fit;
      const beyond = ((1 / parts) ** (1 - 1 / shape) * shape) / (shape - 1);
      isNear(meanOf(fit, true), 1000 * scaleMs * (shape / (shape - 1) - beyond), `${name}, Pareto`);
      isNear(meanOf(fit, false), 1000 / perMs, name);
    }
  });

  it('follows the fitted mixture of distributions', () => {
    const sampleCount = 100_000;
    for (const [name, fit] of fits) {
      assert.equal(fit.kind, 'pareto-exponential');
      const prng = createPrng(name);
      const samples = Array.from({ length: sampleCount }, () => sampleUs(fit, prng)).sort((a, b) => a - b);
      for (const share of [0.5, 0.1, 0.01, 0.001]) {
        const found = above(fit, (samples[Math.floor(sampleCount * (1 - share))] ?? 0) / 1000);
        // Within four standard deviations.
        assert(
          Math.abs(found - share) < 4 * Math.sqrt((share * (1 - share)) / sampleCount),
          `${name}: ${found}`,
        );
      }
    }
  });

  it('is a whole number of microseconds, and the same for the same seed', () => {
    const seen = fits.map(([name, fit]) => {
      const prng = createPrng(name);
      return Array.from({ length: 4 }, () => sampleUs(fit, prng));
    });
    assert.deepEqual(seen, [
      [235, 256, 237, 260],
      [246, 241, 235, 267],
      [204, 3957, 5962, 20507],
      [251, 262, 292, 266],
      [5404, 3013, 3438, 4218],
      [3856, 2479, 2062, 1633],
    ]);
    assert.equal(sampleUs({ kind: 'constant', ms: 0.5 }, createPrng(1)), 500);
    assert.equal(sampleUs({ kind: 'constant', ms: 0.0001 }, createPrng(1)), 1);
  });
});
