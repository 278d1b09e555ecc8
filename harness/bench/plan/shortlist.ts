/** Chooses the subjects to run on real processes, after all have been measured in virtual time. */
import type { Recommendation, BenchSubject, SubjectResults } from '../../contract/bench.ts';
import { protocolOf } from '../../decision/findings.ts';
import { defaultSweeps, type BenchSetup } from './setup.ts';

/** Up to this many subjects, all are measured: they need at most six pairwise comparisons. */
const measureAllMax = 4;
const shortlistLength = 3;

export function shortlistSize(subjects: number): number {
  return subjects <= measureAllMax ? subjects : shortlistLength;
}

/**
 * The cheapest linearizable subject, the cheapest with fresh reads, and one extreme: the fastest, or the slowest if
 * the fastest is already chosen. Unresponsive subjects are excluded. The original order is kept.
 */
export function shortlistOf(
  results: readonly SubjectResults[],
  recommendations: readonly Recommendation[],
): readonly BenchSubject[] {
  const responsive = results.filter(({ sim }) => sim?.loads.length !== 0);
  const count = shortlistSize(responsive.length);
  const costOf = ({ sim }: SubjectResults): number => sim?.loads[0]?.all.response.meanMs ?? Infinity;
  const byCost = [...responsive].sort((a, b) => costOf(a) - costOf(b)).map(({ subject }) => subject.name);
  const [fastest = '', slowest = ''] = [byCost[0], byCost.at(-1)];
  const names = new Set(recommendations.flatMap(({ subject }) => subject ?? []));
  for (const name of [fastest, slowest, ...byCost]) if (names.size < count) names.add(name);
  return results.flatMap(({ subject }) => (names.has(subject.name) ? [subject] : []));
}

/**
 * Of the default grids, that of one round: in it, r sets the latency of reads and w that of writes. If the user fixed the protocol,
 * the only grid. None unless one cluster can serve it all.
 */
export function latencyGridOf(
  { config, effort, isPlanned }: BenchSetup,
  subjects: readonly BenchSubject[],
): readonly BenchSubject[] {
  if (defaultSweeps(config).length === 0 || isPlanned || !effort.real.allowsSeveralClusters) return [];
  const oneRound = subjects.filter((subject) => protocolOf(subject) === 'one-round');
  return oneRound.length > 0 ? oneRound : subjects;
}
