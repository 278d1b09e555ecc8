/** Combines a subject's runs on real processes into its results. */
import type { BenchVerdict, Capacity, FailureResults, Measured } from '../../contract/bench.ts';
import { worstOf } from '../processes/checkHistory.ts';
import type { LoadOnce } from '../processes/loadOnce.ts';
import { loadResultsOf, type RunsOfLoad } from '../load/operationTimes.ts';
import type { Prediction } from '../staleness/prediction.ts';
import { stalenessOf, type Probed } from '../staleness/results.ts';
import { message, withCoded } from '../../contract/messages/index.ts';

/** Null fields were not measured. */
export interface RealParts {
  readonly loads: readonly RunsOfLoad<LoadOnce>[];
  readonly capacity: Capacity | null;
  readonly probed: readonly Probed[] | null;
  readonly prediction: Prediction | null;
  readonly failures: readonly FailureResults[] | null;
  /** From a run with faults. */
  readonly verdict: BenchVerdict | null;
  readonly isLatencyOnly?: boolean;
}

function unchecked(isLatencyOnly: boolean): BenchVerdict {
  const why = isLatencyOnly ? message('bench-latency-only') : message('bench-interrupted');
  return withCoded({ valid: 'unknown', linearizable: 'unknown', runs: 0, why });
}

export function realResultsOf(parts: RealParts): Measured {
  const { loads, capacity, probed, prediction, failures, verdict, isLatencyOnly = false } = parts;
  const loadVerdicts = loads.flatMap(({ runs }) => runs.map((run) => run.verdict));
  const [primary] = loads;
  // Without writes, no read can be behind.
  const hasWrites = primary !== undefined && primary.load.readShare < 1;
  const versions = mergedVersions(hasWrites ? primary.runs.map((run) => run.versions) : []);
  return {
    loads: loads.filter(({ runs }) => runs.length > 0).map(loadResultsOf),
    capacity,
    staleness: probed === null ? null : stalenessOf(probed, prediction, versions),
    failures: failures ?? [],
    verdict: worstOf([verdict ?? unchecked(isLatencyOnly), ...loadVerdicts]),
    ...(isLatencyOnly && { isLatencyOnly }),
  };
}

type Versions = LoadOnce['versions'];

/** Merges the cumulative counts of reads by version lag across runs. */
export function mergedVersions(all: readonly Versions[]): Versions {
  const lags = [...new Set(all.flatMap(({ shares }) => shares.map(({ behind }) => behind)))];
  const readsWithin = (behind: number): number =>
    all.reduce((sum, { shares }) => sum + (shares.findLast((one) => one.behind <= behind)?.reads ?? 0), 0);
  const total = readsWithin(Infinity);
  return {
    shares: lags
      .sort((a, b) => a - b)
      .map((behind) => ({ behind, share: readsWithin(behind) / total, reads: readsWithin(behind) })),
    excluded: all.reduce((sum, { excluded }) => sum + excluded, 0),
  };
}
