/** What probes and histories say about staleness, beside what was predicted: as bench.json has it. */
import type { Staleness } from '../../contract/bench.ts';
import { isotonic } from '../statistics/isotonic.ts';
import { wilson } from '../statistics/wilson.ts';
import type { Prediction } from './prediction.ts';
import type { VersionsBehind } from './versions.ts';

/** Reads that began so long after the acknowledgement of a write, and how many of them saw it. */
export interface Probed {
  readonly afterMs: number;
  readonly reads: number;
  readonly fresh: number;
  /** The total time by which these reads started late, because real timers do. */
  readonly lateMs?: number;
}

export const nearlyAll = 0.999;
/** Fewer reads cannot tell nearly all from all. */
const readsMin = 1000;

export function stalenessOf(
  probed: readonly Probed[],
  prediction: Prediction | null,
  { shares, excluded }: Pick<VersionsBehind, 'shares' | 'excluded'>,
): Staleness {
  return { ...freshnessFrom(probed, prediction), versions: shares, excluded };
}

/** The times ascend; those without a read are left out. */
export function freshnessFrom(
  probed: readonly Probed[],
  prediction: Prediction | null,
): Pick<Staleness, 'fresh' | 'freshAfterMs'> {
  const points = probed.filter(({ reads }) => reads > 0);
  return {
    fresh: points.map(({ afterMs, reads, fresh, lateMs = 0 }) => ({
      afterMs,
      reads,
      fresh: fresh / reads,
      ...wilson(fresh, reads),
      predicted: prediction?.freshAt(afterMs + lateMs / reads) ?? null,
    })),
    freshAfterMs: {
      measured: freshFrom(points),
      predicted: prediction?.freshAfterMs(nearlyAll) ?? null,
    },
  };
}

/** The first probed time from which on nearly all reads were fresh; null if there is none, or too few reads to tell. */
function freshFrom(points: readonly Probed[]): number | null {
  // A write only spreads: what looks like a step back is chance.
  const shares = isotonic(points.map(({ reads, fresh }) => ({ value: fresh / reads, weight: reads })));
  const first = shares.findIndex((share) => share >= nearlyAll);
  const reads = points.slice(first).reduce((sum, point) => sum + point.reads, 0);
  return first < 0 || reads < readsMin ? null : (points[first]?.afterMs ?? null);
}

/** The standard error of the share of fresh reads; 0 without reads. */
export function standardError({ reads, fresh }: Probed): number {
  return reads === 0 ? 0 : Math.sqrt(((fresh / reads) * (1 - fresh / reads)) / reads);
}
