/** The summary metrics of a subject: how each is computed and formatted, and which direction is better. */
import type { Times } from '../../harness/contract/bench.ts';
import { meanMsOf } from './decision/requirements.ts';
import { latenciesOf, readPercentOf, stoppedByOneNode, survivalOf } from './decision/profile.ts';
import { wasLinearizable, worstNodeDown } from './findings.ts';
import { availabilityText } from '../data/availability.ts';
import { count, plural, share, milliseconds } from '../data/format.ts';
import type { SubjectView } from './view.ts';

export interface Metric {
  readonly id: string;
  readonly name: string;
  readonly better: 'less' | 'more';
  /** Shades follow the value itself, not its logarithm. */
  readonly isLinear?: true;
  /** Null if not measured, or if there are too few samples. */
  of(subject: SubjectView): number | null;
  text(value: number): string;
}

function latency(
  id: string,
  name: string,
  of: (times: Times) => number | null,
  kind: 'all' | 'read' | 'write' = 'all',
): Metric {
  return {
    id,
    name,
    better: 'less',
    of: ({ load }) => (load ? of(load[kind]) : null),
    text: milliseconds,
  };
}

function rankedMs({ results, measured, load }: SubjectView): number | null {
  const latencies = measured && latenciesOf(results, measured);
  return latencies && load && meanMsOf(latencies, readPercentOf(load));
}

function fresh(afterMs: number): Metric {
  return {
    id: `fresh-${afterMs}`,
    name: afterMs === 0 ? 'fresh after 0 ms' : `fresh after ${afterMs} ms`,
    better: 'more',
    of: ({ measured }) =>
      measured?.staleness?.fresh.find((point) => point.afterMs === afterMs)?.fresh ?? null,
    isLinear: true,
    text: share,
  };
}

/** More than `availabilityText` shows. */
const ninesMax = 13;

export const metrics: readonly Metric[] = [
  latency('read', 'read median', ({ response }) => response.at.p50, 'read'),
  latency('write', 'write median', ({ response }) => response.at.p50, 'write'),
  { id: 'mean', name: 'mean latency', better: 'less', of: rankedMs, text: milliseconds },
  latency('p99', 'p99', ({ response }) => response.at.p99),
  {
    id: 'throughput',
    name: 'throughput',
    better: 'more',
    of: ({ measured }) => measured?.capacity?.perSecond ?? null,
    text: (value) => `${count(value)}/s`,
  },
  ...[0, 1, 10, 100].map(fresh),
  {
    id: 'available',
    name: 'one node down',
    better: 'more',
    of: ({ measured }) => (measured && worstNodeDown(measured)?.available.all) ?? null,
    isLinear: true,
    text: share,
  },
  {
    id: 'availability',
    name: 'availability',
    better: 'more',
    isLinear: true,
    // In nines, so that shades and bars tell 99.9 % from 99.999 %.
    of: ({ down }) => (down === null ? null : Math.min(ninesMax, -Math.log10(down))),
    text: (nines) => availabilityText(10 ** -nines),
  },
  {
    id: 'disks',
    name: 'lost disks survived',
    better: 'more',
    isLinear: true,
    of: ({ results }) => results.tolerance?.lostDisks ?? null,
    text: String,
  },
];

/** Latency, freshness, availability (computed, or else measured) and durability. The grids are coloured by these. */
export const decidingMetrics: readonly string[] = ['mean', 'fresh-0', 'available', 'availability', 'disks'];

/** The metrics that at least one subject has. Exact availabilities say more than a run with one node down. */
export function measuredMetrics(subjects: readonly SubjectView[]): readonly Metric[] {
  const isExact = subjects.every(({ down }) => down !== null);
  return metrics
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
export function describeLinearizability({ results, measured }: SubjectView): string {
  if (!measured) return '– not measured';
  const linearizable = wasLinearizable(results);
  if (linearizable === false) return '✗ not linearizable';
  const claims = results.claim.guarantees;
  if (!claims.includes('linearizable') && !claims.includes('strict-serializable'))
    return '– not claimed to be linearizable';
  return linearizable === true ? '✓ linearizable' : '? linearizability unknown';
}

export function describeNodeDown({ measured, results }: SubjectView): string {
  const survival = measured && survivalOf(results, measured);
  if (!measured || !survival || survival.isUntested) return '– one node down: not measured';
  const stopped = stoppedByOneNode(results, measured);
  if (stopped.length > 0) return `✗ one node down: ${stopped.join(' and ')} fail`;
  const { failures, tolerance } = survival;
  if (tolerance === null) return `✓ served with ${plural(failures, 'node')} down`;
  if (tolerance.lostDisks === 0) return '✗ one node lost: can lose writes';
  return `✓ survives ${plural(Math.min(failures, tolerance.lostDisks), 'node failure')}`;
}
