/** Whether a benchmark passes: claimed guarantees, thresholds and the baseline, reduced to one exit code. */
import type { BenchResults } from '../contract/bench.ts';
import { isBroken } from '../decision/findings.ts';
import { exitCodes } from '../contract/exit.ts';
import { newSince, type Where } from './plan/baseline.ts';
import { compareWithBaseline, type BaselineComparison } from './plan/regressions.ts';
import { checkThresholds, type Threshold, type ThresholdResults } from './plan/threshold.ts';

interface BaselineResults extends BaselineComparison {
  /** Measured now, but absent from the baseline. */
  readonly added: readonly Where[];
}

export interface Assessment {
  /** Null without thresholds. */
  readonly thresholds: ThresholdResults | null;
  /** Null without a baseline. */
  readonly baseline: BaselineResults | null;
  readonly exitCode: number;
}

/** Precedence: a violated guarantee, then a failed threshold, then an unmeasured threshold or a baseline with too little to compare. */
export function assess(
  results: BenchResults,
  thresholds: readonly Threshold[],
  earlier: BenchResults | null,
): Assessment {
  const found = {
    thresholds: thresholds.length === 0 ? null : checkThresholds(thresholds, results),
    baseline: earlier && { ...compareWithBaseline(earlier, results), added: newSince(earlier, results) },
  };
  if (results.subjects.some(isBroken)) return { ...found, exitCode: exitCodes.invalid };
  if (found.thresholds?.missed.length || found.baseline?.regressions.length)
    return { ...found, exitCode: exitCodes.threshold };
  const isOpen = (found.thresholds?.unmeasured.length ?? 0) > 0 || found.baseline?.hasPassed === false;
  return { ...found, exitCode: isOpen ? exitCodes.unknown : exitCodes.valid };
}
