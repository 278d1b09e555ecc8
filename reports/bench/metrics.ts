/** The summary metrics of a subject: how each is computed and formatted, and which direction is better. */
import type { Times } from '../../harness/contract/bench.ts';
import type { Language } from '../../harness/contract/language.ts';
import { meanMsOf } from '../../harness/decision/requirements.ts';
import { latenciesOf, stoppedByOneNode, survivalOf } from '../../harness/decision/profile.ts';
import { loadFor, wasLinearizable, worstNodeDown } from '../../harness/decision/findings.ts';
import { availabilityText } from '../data/availability.ts';
import { count, milliseconds, share } from '../data/format.ts';
import { readPercentOf, type SubjectView } from './view.ts';
import { describeLost, describeOutage, describeStopped } from './failureOutcome.ts';
import { msAt, tailOf } from './tail.ts';
import { failureWords } from './words/failure.ts';
import { metricWords } from './words/metric.ts';

export interface Metric {
  readonly id: string;
  readonly name: string;
  readonly better: 'less' | 'more';
  /** Shades follow the value itself, not its logarithm. */
  readonly isLinear?: true;
  /** Too noisy for the highest value to be marked as the best. */
  readonly isUnranked?: true;
  /** Null if not measured, or if there are too few samples. */
  of(subject: SubjectView): number | null;
  text(value: number): string;
  /** Why there is no value, if there is more to say than that it was not measured. */
  missing?(subject: SubjectView): string;
  /** The true figure may be higher. */
  isLowerBound?(subject: SubjectView): boolean;
}

function latency(
  id: string,
  name: string,
  of: (times: Times) => number | null,
  language: Language,
  kind: 'all' | 'read' | 'write' = 'all',
): Metric {
  return {
    id,
    name,
    better: 'less',
    of: ({ measured }) => {
      const load = measured && loadFor(kind, measured);
      return load ? of(load[kind]) : null;
    },
    text: (value) => milliseconds(value, language),
  };
}

function rankedMs({ results, measured, load }: SubjectView): number | null {
  const latencies = measured && latenciesOf(results, measured);
  return latencies && load && meanMsOf(latencies, readPercentOf(load));
}

function fresh(afterMs: number, language: Language): Metric {
  return {
    id: `fresh-${afterMs}`,
    name: metricWords[language].freshAfter(afterMs),
    better: 'more',
    of: ({ measured }) =>
      measured?.staleness?.fresh.find((point) => point.afterMs === afterMs)?.fresh ?? null,
    isLinear: true,
    text: (value) => share(value, language),
  };
}

/** More than `availabilityText` shows. */
const ninesMax = 13;

export function metricsIn(language: Language, tail = 99): readonly Metric[] {
  const words = metricWords[language];
  return [
    latency('read', words.readMedian, ({ response }) => response.at.p50, language, 'read'),
    latency('write', words.writeMedian, ({ response }) => response.at.p50, language, 'write'),
    {
      id: 'mean',
      name: words.meanLatency,
      better: 'less',
      of: rankedMs,
      text: (value) => milliseconds(value, language),
    },
    latency('tail', `p${tail}`, ({ response }) => msAt(response, tail), language),
    {
      id: 'throughput',
      name: words.throughput,
      isUnranked: true,
      better: 'more',
      of: ({ measured }) => measured?.capacity?.perSecond ?? null,
      text: (value) => `${count(value, language)}/s`,
      isLowerBound: ({ measured }) => measured?.capacity?.isSaturated === false,
    },
    ...[0, 1, 10, 100].map((afterMs) => fresh(afterMs, language)),
    {
      id: 'available',
      name: words.oneNodeDown,
      better: 'more',
      of: ({ measured }) => (measured && worstNodeDown(measured)?.available.all) ?? null,
      isLinear: true,
      text: (value) => share(value, language),
    },
    {
      id: 'availability',
      name: words.availability,
      better: 'more',
      isLinear: true,
      // In nines, so that shades and bars tell 99.9 % from 99.999 %.
      of: ({ down }) => (down === null ? null : Math.min(ninesMax, -Math.log10(down))),
      text: (nines) => availabilityText(10 ** -nines, language),
    },
    {
      id: 'disks',
      name: words.lostDisksSurvived,
      better: 'more',
      isLinear: true,
      of: ({ tolerance }) => tolerance?.lostDisks ?? null,
      text: String,
    },
    {
      id: 'outage',
      name: failureWords[language].outage,
      better: 'less',
      of: ({ measured }) => measured?.lostWrites?.outageMs ?? null,
      text: (value) => milliseconds(value, language),
      missing: ({ measured }) => describeOutage(measured?.lostWrites, language),
    },
    {
      id: 'lost',
      name: failureWords[language].lostWrites,
      better: 'less',
      isLinear: true,
      of: ({ measured }) => measured?.lostWrites?.lost ?? null,
      text: (value) => count(value, language),
      missing: ({ measured }) => describeLost(measured?.lostWrites, language),
    },
  ];
}

/** Latency, freshness, availability (computed, or else measured) and durability. The grids are coloured by these. */
export const decidingMetrics: readonly string[] = ['mean', 'fresh-0', 'available', 'availability', 'disks'];

/** The metrics that at least one subject has. Exact availabilities say more than a run with one node down. */
export function measuredMetrics(subjects: readonly SubjectView[], language: Language): readonly Metric[] {
  const isExact = subjects.every(({ down }) => down !== null);
  return metricsIn(language, tailOf(subjects.map(({ measured }) => measured)))
    .filter(({ id }) => id !== 'available' || !isExact)
    .filter((metric) => subjects.some((subject) => metric.of(subject) !== null));
}

export const shades = 5;

/**
 * From 0 for the worst subject to `shades` for the best. Times and rates use a logarithmic scale.
 */
export function shadeOf(metric: Metric, value: number, subjects: readonly SubjectView[]): number {
  const scale = metric.isLinear
    ? (one: number): number => one
    : (one: number): number => Math.log(Math.max(one, 1e-6));
  const values = subjects.flatMap((subject) => metric.of(subject) ?? []).map(scale);
  const [least, most] = [Math.min(...values), Math.max(...values)];
  if (most - least < 1e-9) return shades;
  const position = (scale(value) - least) / (most - least);
  return Math.round(shades * (metric.better === 'more' ? position : 1 - position));
}

/** Runs without a violation prove nothing unless the system claims the level. */
export function describeLinearizability({ results, measured }: SubjectView, language: Language): string {
  const words = metricWords[language];
  if (!measured) return words.missing;
  const linearizable = wasLinearizable(results);
  if (linearizable === false) return words.notLinearizable;
  const claims = results.claim.guarantees;
  if (!claims.includes('linearizable') && !claims.includes('strict-serializable')) return words.notClaimed;
  return linearizable === true ? words.isLinearizable : words.linearizabilityUnknown;
}

export function describeNodeDown({ measured, results }: SubjectView, language: Language): string {
  const words = metricWords[language];
  const survival = measured && survivalOf(results, measured);
  if (!measured || !survival || survival.isUntested) return words.nodeDownUntested;
  const stopped = stoppedByOneNode(results, measured);
  if (stopped.length > 1) return words.nodeDownStopsBoth;
  if (stopped.length > 0) return words.nodeDownStops(describeStopped(stopped, language));
  const { failures, tolerance } = survival;
  if (tolerance === null) return words.served(failures);
  if (tolerance.lostDisks === 0) return words.canLoseWrites;
  return words.survives(Math.min(failures, tolerance.lostDisks));
}
