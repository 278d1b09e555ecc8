/** Combines probes, histories and the prediction into the staleness results of bench.json. */
import type { Staleness } from '../../contract/bench.ts';
import { isotonic } from '../statistics/isotonic.ts';
import { wilson } from '../../base/wilson.ts';
import type { Prediction } from './prediction.ts';
import type { VersionsBehind } from './versions.ts';
import { samplesMin } from '../statistics/samples.ts';

/** The reads that started `afterMs` after a write was acknowledged, and how many of them saw the write. */
export interface Probed {
  readonly afterMs: number;
  readonly reads: number;
  readonly fresh: number;
  /** The median time by which these reads started late, since real timers fire late. */
  readonly lateMs?: number;
}

export const nearlyAll = 0.999;
/** Fewer reads cannot distinguish 99.9 % from 100 %. */
const readsMin = 1000;

export function stalenessOf(
  probed: readonly Probed[],
  prediction: Prediction | null,
  { shares, excluded }: Pick<VersionsBehind, 'shares' | 'excluded'>,
): Staleness {
  return { ...freshnessFrom(probed, prediction), versions: shares, excluded };
}

/** The delays are ascending. Those with too few reads are omitted, unless one was stale: that alone can refute a claim. */
export function freshnessFrom(
  probed: readonly Probed[],
  prediction: Prediction | null,
): Pick<Staleness, 'fresh' | 'freshAfterMs'> {
  const points = probed.filter(({ reads, fresh }) => reads >= samplesMin || fresh < reads);
  return {
    fresh: points.map(({ afterMs, reads, fresh, lateMs = 0 }) => ({
      afterMs,
      reads,
      fresh: fresh / reads,
      ...wilson(fresh, reads),
      predicted: prediction?.freshAt(afterMs + lateMs) ?? null,
    })),
    freshAfterMs: {
      measured: freshFrom(points),
      predicted: prediction?.freshAfterMs(nearlyAll) ?? null,
    },
  };
}

/**
 * The first probed delay from which 99.9 % of reads were fresh; null if there is none, or if there are too few reads.
 */
function freshFrom(points: readonly Probed[]): number | null {
  // Freshness can only increase with time, so any decrease is noise.
  const shares = isotonic(points.map(({ reads, fresh }) => ({ value: fresh / reads, weight: reads })));
  const first = shares.findIndex((share) => share >= nearlyAll);
  const reads = points.slice(first).reduce((sum, point) => sum + point.reads, 0);
  return first < 0 || reads < readsMin ? null : (points[first]?.afterMs ?? null);
}

/** The standard error of the share of fresh reads; 0 without reads. */
export function standardError({ reads, fresh }: Probed): number {
  return reads === 0 ? 0 : Math.sqrt(((fresh / reads) * (1 - fresh / reads)) / reads);
}
