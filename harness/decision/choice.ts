/** Determines what a benchmarked subject guarantees. Shared by the recommendations and the report's controls. */
import { guarantees, type Guarantee } from '../contract/guarantee.ts';
import type { SubjectResults } from '../contract/bench.ts';
import { isBroken, measurementsOf, mostLostWrites, wasLinearizable } from './findings.ts';
import type { Validity } from '../contract/verdict.ts';
import { implies } from '../verdict/implications.ts';

const freshShare = 0.999;

/** The second answer in bench.json requires fresh reads this long after a write. */
export const recommendedFreshAfterMs = 10;

export function claims({ claim }: SubjectResults, level: Guarantee): boolean {
  return claim.guarantees.some((claimed) => implies(claimed, level));
}

export function impliedBy(claimed: readonly Guarantee[]): readonly Guarantee[] {
  return guarantees.filter((level) => claimed.some((one) => implies(one, level)));
}

/** Whether the subject claims a level, and its claim held under faults. */
export function keeps(results: SubjectResults, level: Guarantee): Validity {
  if (isBroken(results) || !claims(results, level)) return false;
  if (implies(level, 'no-lost-writes') && mostLostWrites(results)?.lost) return false;
  return measurementsOf(results).some(({ verdict }) => verdict.valid === true) || 'unknown';
}

/** Runs without a violation prove nothing, so the subject must also claim linearizability. */
export function isLinearizable(results: SubjectResults): Validity {
  return !isBroken(results) && claims(results, 'linearizable') && wasLinearizable(results);
}

/**
 * Whether 99.9% of reads are fresh `afterMs` after a write. A thousand fresh reads are too few to show that, so they
 * count only if the prediction agrees or the subject claims to be regular (a regular register returns the last
 * acknowledged write or a later one). Likewise, a slightly lower share counts against it only if the prediction is
 * lower too.
 */
export function isFresh(results: SubjectResults, afterMs: number): Validity {
  if (isBroken(results)) return false;
  const isRegular =
    claims(results, 'regular') && measurementsOf(results).some(({ verdict }) => verdict.valid === true);
  const verdicts = measurementsOf(results).flatMap(({ staleness }): Validity[] => {
    const point = staleness?.fresh.find((one) => one.afterMs === afterMs);
    if (!point || point.reads === 0) return [];
    const isPredictedStale = point.fresh < freshShare && (point.predicted ?? 1) < freshShare;
    if (point.high < freshShare || isPredictedStale) return [false];
    const isExpected = isRegular || (point.predicted ?? 0) >= freshShare;
    return [point.low >= freshShare || (point.fresh >= freshShare && isExpected) || 'unknown'];
  });
  if (verdicts.includes(false)) return false;
  return verdicts.includes(true) || (verdicts.length === 0 && isRegular) || 'unknown';
}
