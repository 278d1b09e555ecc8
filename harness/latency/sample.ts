/** Samples a message's delay by inverse transform sampling, with identical results on every JavaScript engine. */
import type { Prng } from '../base/prng.ts';
import { assertNever } from '../base/assert.ts';
import type { Distribution } from '../contract/latency.ts';
import { exp, ln } from './elementary.ts';

/** A random delay in whole microseconds, at least 1: delivery is never instantaneous. */
export function sampleUs(distribution: Distribution, prng: Prng): number {
  return Math.max(1, Math.round(sampleMs(distribution, prng) * 1000));
}

function sampleMs(distribution: Distribution, prng: Prng): number {
  switch (distribution.kind) {
    case 'constant':
      return distribution.ms;
    case 'uniform': {
      const { minMs, maxMs } = distribution;
      return minMs + prng.next() * (maxMs - minMs);
    }
    case 'exponential':
      return distribution.minMs - distribution.meanMs * ln(survival(prng));
    case 'pareto-exponential': {
      const { share, scaleMs, shape, perMs } = distribution;
      return prng.chance(share) ? scaleMs * exp(-ln(survival(prng)) / shape) : -ln(survival(prng)) / perMs;
    }
    default:
      return assertNever(distribution);
  }
}

/** A random survival probability, uniform in (0, 1] so that its logarithm is finite. */
function survival(prng: Prng): number {
  return 1 - prng.next();
}
