/** The request rate of the open loops on real processes. It is the same for all subjects. */
import type { LoadResults } from '../../contract/bench.ts';
import { gridLatencyRate, gridRunMs, longEffort, realLatencyRate, type Effort } from './effort.ts';

/** Fraction of the lowest capacity: busy, but well below the knee, where any disturbance causes queueing. */
const share = 0.25;

/** `capacities`: the maximum throughput of each subject, in operations per second. */
export function paceOf(
  capacities: readonly number[],
  perSecondMax = longEffort.real.rateMax,
): Pick<LoadResults, 'perSecond' | 'ofCapacity'> {
  const lowest = Math.min(...capacities);
  const perSecond = Math.max(1, Math.round(share * lowest));
  return perSecond <= perSecondMax
    ? { perSecond, ofCapacity: share }
    : { perSecond: perSecondMax, ofCapacity: perSecondMax / lowest };
}

/** Rates are in operations per second. */
export interface LatencyRuns {
  readonly perSecond: number;
  readonly lastsMs: number;
  readonly probeRate: number;
}

/** Without `capacities`, the runs for subjects that are all fast enough. */
export function latencyRunsOf(effort: Effort, capacities: readonly number[], hasGrid = false): LatencyRuns {
  const { perSecond } = paceOf(capacities, hasGrid ? gridLatencyRate(effort) : realLatencyRate(effort));
  return {
    perSecond,
    lastsMs: hasGrid ? gridRunMs(effort, perSecond) : effort.real.run.lastsMs,
    probeRate: paceOf(capacities, effort.real.rateMax).perSecond,
  };
}

/** Whether none of these subjects lowers the rates. */
export function allowFullPace(effort: Effort, capacities: readonly number[]): boolean {
  return paceOf(capacities, effort.real.rateMax).perSecond === effort.real.rateMax;
}
