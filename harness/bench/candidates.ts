/** Ranks subjects for the recommendations: by their weaknesses first, then by cost, which is mean latency. */
import type { LoadResults, Measured, Staleness, SubjectResults, Times } from '../contract/bench.ts';
import { failedShare, failedShareMax, stoppedBy, worstNodeDown } from '../../reports/bench/findings.ts';
import { milliseconds } from '../../reports/data/format.ts';
import { profileOf, readPercentOf } from '../../reports/bench/decision/profile.ts';
import { priced, type PricedProfile } from '../../reports/bench/decision/ranking.ts';

export interface Candidate extends PricedProfile {
  readonly load: LoadResults;
  /** In the same mode as the load. */
  readonly probes: Staleness | null;
  /**
   * What fails while one node is down: `reads`, `writes` or `reads and writes`. Null if nothing fails, or if not
   * measured.
   */
  readonly stops: string | null;
  /** No node failure has to be survived. */
  readonly mayStop: boolean;
  readonly wasNodeDown: boolean;
  /** The share of operations that failed with all nodes up; 0 if negligible. */
  readonly failed: number;
  readonly results: SubjectResults;
}

export function candidateOf(
  name: string,
  results: SubjectResults,
  measured: Measured | undefined,
  { position, mayStop }: Pick<Candidate, 'position' | 'mayStop'>,
): Candidate[] {
  const [load] = measured?.loads ?? [];
  const profile = measured && profileOf(name, results, measured);
  if (!measured || !load || !profile) return [];
  const down = worstNodeDown(measured);
  const failed = failedShare(load.all) ?? 0;
  return [
    {
      ...priced(profile, readPercentOf(load), position),
      load,
      probes: measured.staleness,
      stops: (down && stoppedBy(down).join(' and ')) || null,
      mayStop,
      wasNodeDown: down !== undefined,
      failed: failed < failedShareMax ? 0 : failed,
      results,
    },
  ];
}

/** Ranks the weaknesses that outweigh any difference in latency; 0 is best. */
export function weaknessRank({ stops, mayStop, failed }: Candidate): number {
  return (failed > 0 ? 2 : 0) + (stops === null || mayStop ? 0 : 1);
}

export function describeCost({ load, isComputed, readMs, writeMs }: Candidate): string {
  if (isComputed) return `reads take ${milliseconds(readMs)} and writes ${milliseconds(writeMs)} on average`;
  const kinds = [
    ['reads', load.read],
    ['writes', load.write],
  ] as const;
  const parts = kinds.flatMap(([kind, times]) => (times.count === 0 ? [] : [[kind, formatTimes(times)]]));
  return parts.map((words, at) => words.join(at === 0 ? ' take ' : ' ')).join(', ');
}

/** The median, and the highest percentile up to p99 for which there are enough samples. */
function formatTimes({ response: { at, meanMs } }: Times): string {
  if (at.p50 === null) return `${milliseconds(meanMs ?? 0)} on average`;
  const high = (['p99', 'p90'] as const).find((name) => at[name] !== null);
  return `${milliseconds(at.p50)}${high === undefined ? '' : ` (${high} ${milliseconds(at[high] ?? 0)})`}`;
}

const namesMax = 5;

/** Adds the cluster size to a name if it differs from `nodes`. */
export function namesOf(candidates: readonly Candidate[], nodes?: number): string {
  const names = candidates.map(({ name, nodes: size }) => {
    const showsSize = size === nodes || new RegExp(`\\bn(odes)?=${size}\\b`).test(name);
    return nodes === undefined || showsSize ? name : `${name} on ${size} nodes`;
  });
  if (names.length <= namesMax) return names.join(', ');
  return `${names.slice(0, namesMax - 1).join(', ')} and ${names.length - namesMax + 1} more`;
}
