/** Parses thresholds (`--fail-if 'p99>50ms'`) and checks results against them. */
import { closest } from '../../base/closest.ts';
import { milliseconds } from '../../../reports/data/format.ts';
import type { BenchResults, Measured, Percentiles, SubjectResults } from '../../contract/bench.ts';
import { probedAfterMs } from '../load/loadPlan.ts';
import { failedShare } from '../../decision/findings.ts';
import { UsageError } from '../../contract/exit.ts';
import { LatencyHistogram } from '../statistics/latencyHistogram.ts';
import { percentileAt } from '../statistics/percentiles.ts';
import { listOf, message, withCoded, type Phrase } from '../../contract/messages/index.ts';

export interface Threshold {
  /** As typed by the user. */
  readonly text: string;
  readonly figure: Metric;
  readonly comparison: Comparison;
  /** In milliseconds, operations per second, or as a fraction. */
  readonly bound: number;
}

const comparisons = ['>', '<', '>=', '<='] as const;
type Comparison = (typeof comparisons)[number];

export type Metric =
  | {
      readonly kind: 'latency';
      readonly of: 'read' | 'write' | 'all';
      /** A percentile: 99 is p99. */
      readonly at: number | 'mean';
    }
  | { readonly kind: 'throughput' | 'errors' }
  | { readonly kind: 'fresh'; readonly afterMs: number };

export interface Miss {
  readonly threshold: string;
  readonly subject: string;
  readonly mode: 'sim' | 'real';
  /** `p99 is 61.3 ms`. */
  readonly found: string;
}

export interface ThresholdResults {
  readonly missed: readonly Miss[];
  /** Thresholds whose metric is missing for some subjects in every mode, as for a system that never responded. */
  readonly unmeasured: readonly {
    readonly threshold: string;
    readonly subjects: readonly string[];
    /** It is on the maximum throughput, which only a saturated system shows. */
    readonly needsSaturation?: true;
  }[];
}

const examples = `'p99>50ms', 'read.p99>20ms', 'write.p50>5ms', 'throughput<1000', 'fresh@10ms<99.9%', 'errors>1%'`;
const metricNames = ['p50', 'p90', 'p99', 'p99.9', 'mean', 'throughput', 'errors', 'fresh'];
/** The same delay as in the recommendations. */
const defaultFreshMetric = 'fresh@10ms';

/** Parses a comma-separated list. Throws UsageError. */
export function parseThresholds(input: string): readonly Threshold[] {
  return input.split(/,\s*(?=[a-z])/i).map(parseThreshold);
}

/** Throws UsageError, with a caret at the position of the error. */
export function parseThreshold(input: string): Threshold {
  const text = input.toLowerCase().replaceAll('μ', 'µ').replaceAll('≥', '>=').replaceAll('≤', '<=');
  const fail = (at: number, why: Phrase): never => {
    throw new UsageError(message('bench-bad-threshold', { why, text, indent: ' '.repeat(at), examples }));
  };
  const [whole, name = ''] = /^\s*(fresh\s*@\s*[\d.]+\s*m?s\b|(?:(?:read|write|all)s?\s+)?[\w.@]*)\s*/.exec(
    text,
  ) ?? [''];
  const figure = parseMetric(name) ?? fail(text.length - text.trimStart().length, unknownMetric(name));
  if (figure.kind === 'fresh' && !probedAfterMs.includes(figure.afterMs))
    fail(0, message('bench-not-probed', { name, probedAfterMs: probedAfterMs.join(', ') }));
  const [sign = ''] = /^[<>=!]+/.exec(text.slice(whole.length)) ?? [];
  const comparison =
    comparisons.find((one) => one === sign) ??
    fail(
      whole.length,
      text === whole
        ? message('bench-quote-condition', { comparisons: comparisons.join(' ') })
        : message('bench-expected-comparison', { comparisons: comparisons.join(' ') }),
    );
  const rest = text.slice(whole.length + sign.length);
  const at = text.length - rest.trimStart().length;
  const [, amount = '', unit = ''] = /^(\d+(?:\.\d+)?|\.\d+)?\s*(.*)$/.exec(rest.trim()) ?? [];
  if (amount === '') fail(at, message('bench-expected-number'));
  if (/^,\d/.test(unit)) fail(text.indexOf(',', at), message('bench-comma-in-number'));
  if (/[<>]/.test(unit)) fail(text.indexOf(unit, at), message('bench-separate-conditions'));
  const power =
    unitsOf(figure)[unit] ??
    fail(
      text.indexOf(unit, at),
      message('bench-wrong-unit', {
        name,
        units: listOf(Object.keys(unitsOf(figure)).filter(Boolean), 'or'),
      }),
    );
  // Parsed from text, because 99.9 · 0.01 exceeds 0.999 in floating point.
  const bound = Number(`${amount}e${power}`);
  const isShare = figure.kind === 'fresh' || figure.kind === 'errors';
  // A fraction never exceeds 1, so `errors>1` would always pass. The user probably meant 1 %.
  if (isShare && (bound > 1 || (bound === 1 && comparison === '>')))
    fail(at, message('bench-share-too-large', { name, amount }));
  return { text: input.trim(), figure, comparison, bound };
}

function parseMetric(name: string): Metric | null {
  const [, afterText, unit = 'ms'] = /^fresh\s*@\s*(\d+(?:\.\d+)?)\s*(ms|s)?$/.exec(name) ?? [];
  if (afterText !== undefined)
    return { kind: 'fresh', afterMs: Number(afterText) * (unit === 's' ? 1000 : 1) };
  if (name === 'throughput' || name === 'errors') return { kind: name };
  if (name === 'fresh') return parseMetric(defaultFreshMetric);
  const [, of = 'all', which = ''] = /^(?:(read|write|all)s?(?:\.|\s+))?(.+)$/.exec(name) ?? [];
  const at = which === 'mean' ? which : percentileNamed(which);
  return at === null ? null : { kind: 'latency', of: of as 'read' | 'write' | 'all', at };
}

/** Accepts `p95`, `p99.9`, its common spelling `p999`, and `median`. */
function percentileNamed(name: string): number | null {
  if (name === 'median') return 50;
  const [, percentile] = /^p(\d\d?(?:\.\d{1,3})?)$/.exec(name.replace(/^p99(9+)$/, 'p99.$1')) ?? [];
  return percentile === undefined ? null : Number(percentile);
}

function unknownMetric(name: string): Phrase {
  if (name === '') return message('bench-expected-metric', { metricNames: metricNames.join(', ') });
  if (name.startsWith('fresh')) return message('bench-expected-delay', { example: defaultFreshMetric });
  const nearest = closest(name.replace(/^(read|write|all)s?[.\s]+/, ''), metricNames);
  return message('bench-unknown-metric', {
    name,
    hint:
      nearest === null
        ? message('bench-metrics', { metricNames: metricNames.join(', ') })
        : message('bench-did-you-mean', { nearest }),
  });
}

/** Maps each unit to its power of ten. */
function unitsOf({ kind }: Metric): Readonly<Record<string, number>> {
  if (kind === 'latency') return { '': 0, ms: 0, s: 3, us: -3, µs: -3 };
  return kind === 'throughput' ? { '': 0, '/s': 0, 'ops/s': 0 } : { '': 0, '%': -2 };
}

/** Checks every subject in each mode in which it was measured. */
export function checkThresholds(
  thresholds: readonly Threshold[],
  { subjects }: BenchResults,
): ThresholdResults {
  const found = thresholds.map((threshold) => {
    const valuesOf = (subject: SubjectResults): Value[] => valuesIn(subject, threshold);
    const without = subjects.filter((subject) => valuesOf(subject).length === 0);
    return {
      threshold,
      values: subjects.flatMap(valuesOf),
      without: without.map(({ subject }) => subject.name),
    };
  });
  return {
    missed: found.flatMap(({ threshold, values }) =>
      values
        .filter(({ value }) => isMissed(threshold, value))
        .map(({ subject, mode, value }) =>
          withCoded({
            threshold: threshold.text,
            subject,
            mode,
            found: describeValue(threshold.figure, value),
          }),
        ),
    ),
    unmeasured: found.flatMap(({ threshold, without }) =>
      without.length === 0
        ? []
        : [
            {
              threshold: threshold.text,
              subjects: without,
              ...(threshold.figure.kind === 'throughput' && { needsSaturation: true as const }),
            },
          ],
    ),
  };
}

interface Value {
  readonly subject: string;
  readonly mode: 'sim' | 'real';
  readonly value: number;
}

function valuesIn(results: SubjectResults, threshold: Threshold): Value[] {
  return (['sim', 'real'] as const).flatMap((mode) => {
    const measured = results[mode];
    if (measured === undefined) return [];
    const value = valueOf(measured, threshold.figure);
    if (value === null) return [];
    // A lower bound settles a condition only if every higher value would give the same answer.
    const isLowerBound = threshold.figure.kind === 'throughput' && measured.capacity?.isSaturated === false;
    if (isLowerBound && isMissed(threshold, value) !== isMissed(threshold, Infinity)) return [];
    return [{ subject: results.subject.name, mode, value }];
  });
}

/** The metric under the primary load; null if it was not measured or there are too few samples. */
export function valueOf({ loads: [load], capacity, staleness }: Measured, figure: Metric): number | null {
  switch (figure.kind) {
    case 'latency':
      return load ? latencyAt(load[figure.of].response, figure.at) : null;
    case 'throughput':
      return capacity?.perSecond ?? null;
    case 'errors':
      return load ? failedShare(load.all) : null;
    case 'fresh':
      return staleness?.fresh.find(({ afterMs }) => afterMs === figure.afterMs)?.fresh ?? null;
  }
}

function latencyAt({ meanMs, at, histogram }: Percentiles, which: number | 'mean'): number | null {
  if (which === 'mean') return meanMs;
  const known = Object.entries(at).find(([name]) => name === `p${which}`);
  return known ? known[1] : percentileAt(LatencyHistogram.decode(histogram), which);
}

function isMissed({ comparison, bound }: Threshold, value: number): boolean {
  switch (comparison) {
    case '>':
      return value > bound;
    case '<':
      return value < bound;
    case '>=':
      return value >= bound;
    case '<=':
      return value <= bound;
  }
}

function describeValue(figure: Metric, value: number): Phrase {
  switch (figure.kind) {
    case 'latency': {
      const name = figure.at === 'mean' ? 'mean' : `p${figure.at}`;
      return message('bench-latency-is', {
        prefix: figure.of === 'all' ? '' : `${figure.of}.`,
        name,
        value: milliseconds(value),
      });
    }
    case 'throughput':
      return message('bench-throughput-is', { value: Math.round(value) });
    case 'errors':
      return message('bench-error-rate-is', { value: (100 * value).toFixed(2) });
    case 'fresh':
      return message('bench-freshness-is', { value: (100 * value).toFixed(2), afterMs: figure.afterMs });
  }
}
