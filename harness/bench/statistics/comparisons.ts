/**
 * Tests whether latency differences between subjects are significant. The runs of a block ran back to back on the
 * same machine, so they are compared as pairs.
 *
 * With k pairs, the uncorrected p is at least 2/2^k, and Holm's correction multiplies the smallest p by the number of
 * comparisons. Eight pairs therefore allow six comparisons (6 × 2/256 < 0.05), seven allow three, and five allow none.
 */
import type { Comparison, LoadRunResults } from '../../contract/bench.ts';
import { holm } from './holm.ts';
import { median } from '../../base/median.ts';
import { pairsMin, signFlips } from './signFlips.ts';

/** With eight pairs the smallest p is 2 / 256: six comparisons can all be significant, seven could not. */
const comparisonsMax = 6;
const usPerMs = 1000;

export interface Compared {
  /** The subject's name. */
  readonly name: string;
  readonly runs: readonly Pick<LoadRunResults, 'block' | 'all'>[];
  /** Runs on two clusters that were kept would test the difference between those clusters, and not between their subjects. */
  readonly keptCluster?: number | undefined;
}

type Candidate = readonly [a: Compared, b: Compared, figure: Comparison['figure']];

/** Comparisons with fewer than six pairs are omitted, because they cannot be significant. */
export function comparisonsOf(subjects: readonly Compared[]): Comparison[] {
  const tested = candidatesOf(subjects).flatMap(([a, b, figure]) => {
    const differencesUs = pairedDifferences(a, b, figure);
    if (differencesUs.length < pairsMin) return [];
    const medianUs = median(differencesUs);
    const { p, low, high } = signFlips(differencesUs);
    const found = {
      differenceMs: medianUs / usPerMs,
      // With very skewed differences, the median could lie outside the interval.
      low: Math.min(low, medianUs) / usPerMs,
      high: Math.max(high, medianUs) / usPerMs,
    };
    return [{ a: a.name, b: b.name, figure, ...found, pairs: differencesUs.length, p }];
  });
  const corrected = holm(tested.map(({ p }) => p));
  return tested.map((comparison, at) => {
    const p = corrected[at] ?? 1;
    const isSignificant = p <= 0.05 && (comparison.low > 0 || comparison.high < 0);
    return { ...comparison, p, isSignificant };
  });
}

/**
 * Chooses the comparisons without looking at the results: all pairs of subjects on both metrics, or on the median
 * alone if that is too many. With still more subjects, each is compared with the first.
 */
function candidatesOf(subjects: readonly Compared[]): readonly Candidate[] {
  const all = subjects
    .flatMap((a, at) => subjects.slice(at + 1).map((b) => [a, b] as const))
    .filter(([a, b]) => a.keptCluster === b.keptCluster);
  const withFirst = all.filter(([a]) => a === subjects[0]);
  const by = (pairs: typeof all, metrics: readonly Comparison['figure'][]): Candidate[] =>
    pairs.flatMap(([a, b]) => metrics.map((figure) => [a, b, figure] as const));
  const choices = [by(all, ['p50', 'p99']), by(all, ['p50']), by(withFirst, ['p50'])];
  return (
    choices.find(({ length }) => length <= comparisonsMax) ?? by(withFirst, ['p50']).slice(0, comparisonsMax)
  );
}

/** In microseconds, for the blocks in which both subjects have the metric. */
function pairedDifferences(a: Compared, b: Compared, figure: Comparison['figure']): number[] {
  const ofA = new Map(a.runs.map(({ block, all }) => [block, all[figure]]));
  return b.runs.flatMap(({ block, all }) => {
    const [msA, msB] = [ofA.get(block) ?? null, all[figure]];
    return msA === null || msB === null ? [] : [Math.round(msB * usPerMs) - Math.round(msA * usPerMs)];
  });
}
