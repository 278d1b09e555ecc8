/** Samples a message's delay by inverse transform sampling, with identical results on every JavaScript engine. */
import type { Prng } from '../base/prng.ts';
import { assertNever } from '../base/assert.ts';
import type { Distribution, Percentile } from '../contract/latency.ts';
import { exp, ln } from './elementary.ts';
import { delayMaxMs } from './measured.ts';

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
    case 'percentiles':
      return quantileMs(distribution.points, survival(prng));
    default:
      return assertNever(distribution);
  }
}

/** The delay that a share `above` of all delays exceed. */
export function exceededMs(distribution: Distribution, above: number): number {
  switch (distribution.kind) {
    case 'constant':
      return distribution.ms;
    case 'uniform':
      return distribution.maxMs - above * (distribution.maxMs - distribution.minMs);
    case 'exponential':
      return distribution.minMs - distribution.meanMs * ln(above);
    case 'pareto-exponential': {
      // A mixture has no closed form, so this bisects.
      const { share, scaleMs, shape, perMs } = distribution;
      let [lowMs, highMs] = [0, Math.max(scaleMs * exp(-ln(above) / shape), -ln(above) / perMs)];
      while (highMs - lowMs > 0.001) {
        const ms = (lowMs + highMs) / 2;
        const longer = share * Math.min(1, exp(shape * ln(scaleMs / ms))) + (1 - share) * exp(-perMs * ms);
        if (longer > above) lowMs = ms;
        else highMs = ms;
      }
      return highMs;
    }
    case 'percentiles':
      return quantileMs(distribution.points, above);
    default:
      return assertNever(distribution);
  }
}

/**
 * The delay that a share `above` of all delays exceed. The tail between two percentiles is exponential, and continues
 * beyond the last. Without a minimum, delays start at half the first percentile.
 */
function quantileMs(points: readonly Percentile[], above: number): number {
  const aboveOf = ({ percent }: Percentile): number => 1 - percent / 100;
  const next = points.findIndex((point) => point.percent > 0 && aboveOf(point) <= above);
  const at = next === -1 ? points.length - 1 : next;
  const to = points[at];
  if (to === undefined) throw new RangeError('a distribution needs a percentile');
  const from = points[at - 1] ?? { percent: 0, ms: to.ms / 2 };
  // An exponential tail would never reach the maximum.
  const part =
    to.percent === 100
      ? 1 - above / aboveOf(from)
      : ln(above / aboveOf(from)) / ln(aboveOf(to) / aboveOf(from));
  return Math.min(delayMaxMs, from.ms + part * (to.ms - from.ms));
}

/** A random survival probability, uniform in (0, 1] so that its logarithm is finite. */
function survival(prng: Prng): number {
  return 1 - prng.next();
}
