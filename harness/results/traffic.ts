/**
 * The metrics that Maelstrom challenges use besides the verdict: messages per operation, the time for a value to
 * reach every node, and the share of operations that succeed. Pure.
 */
import { closest } from '../base/closest.ts';
import { UsageError } from '../contract/exit.ts';
import { message, phrase, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { Results, Traffic } from '../contract/results.ts';

export function trafficOf({ valid, probes, operations, checkers }: Results): Traffic {
  const { ok, fail, info } = operations;
  const all = ok + fail + info;
  const {
    attempts,
    stableLatencyMsP50: median,
    stableLatencyMsP100: most,
  } = checkers['set-full']?.stats ?? {};
  // Half of Maelstrom's operations on a set are additions. Here, if those are slow, clients that only read take their turns.
  const counted = typeof attempts === 'number' && attempts > 0 ? Math.min(all, 2 * attempts) : all;
  // After a violation, some values may never have reached every node.
  const measured = valid !== false && typeof median === 'number' && typeof most === 'number';
  return {
    messagesPerOperation: all === 0 ? null : (probes['messages-passed'] ?? 0) / counted,
    spreadMs: measured ? { median, max: most } : null,
    availability: all === 0 ? null : ok / all,
  };
}

interface Metric {
  readonly of: (traffic: Traffic) => number | null;
  readonly format: (value: number) => string;
}

const milliseconds = (value: number): string => `${Math.round(value)} ms`;

const metrics: Readonly<Record<string, Metric>> = {
  'msgs-per-op': {
    of: ({ messagesPerOperation }) => messagesPerOperation,
    format: (value) => value.toFixed(1),
  },
  'median-latency': {
    of: ({ spreadMs }) => spreadMs?.median ?? null,
    format: milliseconds,
  },
  'max-latency': {
    of: ({ spreadMs }) => spreadMs?.max ?? null,
    format: milliseconds,
  },
  availability: {
    of: ({ availability }) => availability,
    format: (value) => `${(100 * value).toFixed(2)} %`,
  },
};

export const metricNames = Object.keys(metrics);

export interface Threshold {
  readonly name: string;
  /** The requirement, such as `below 30`. */
  readonly wanted: Phrase;
  readonly isMissed: (value: number) => boolean;
}

/** Powers of ten. Bounds are parsed from text, because 99.9 · 0.01 exceeds 0.999 in floating point. */
const exponents: Readonly<Record<string, number>> = { '': 0, ms: 0, s: 3, '%': -2 };

/** For each `--fail-if` operator, the opposite requirement and the failure test. */
const signs = {
  '>': { wanted: message('at-most'), isMissed: (value: number, bound: number) => value > bound },
  '>=': { wanted: message('below'), isMissed: (value: number, bound: number) => value >= bound },
  '<': { wanted: message('at-least'), isMissed: (value: number, bound: number) => value < bound },
  '<=': { wanted: message('above'), isMissed: (value: number, bound: number) => value <= bound },
} as const;

/** Parses a condition such as `msgs-per-op>30`. Throws UsageError if it is invalid. */
export function parseThreshold(text: string): Threshold {
  const [, name = '', sign = '', amount = '', unit = ''] =
    /^\s*([\w-]+)\s*(>=?|<=?)\s*(\d+\.?\d*)\s*(ms|s|%|)\s*$/.exec(text) ?? [];
  if (!Object.hasOwn(metrics, name)) {
    const nearest = closest(name, metricNames);
    throw new UsageError(
      `--fail-if: '${text}' is not a valid condition${nearest === null ? '.' : `; did you mean ${nearest}?`} ` +
        `Write a metric, a comparison (>, >=, <, <=) and a number, as in 'msgs-per-op>30'. Metrics: ${metricNames.join(', ')}`,
    );
  }
  const bound = Number(`${amount}e${exponents[unit] ?? 0}`);
  const { wanted, isMissed } = signs[sign as keyof typeof signs];
  return { name, wanted: phrase`${wanted} ${amount}${unit}`, isMissed: (value) => isMissed(value, bound) };
}

/** Describes each missed threshold. A threshold on a metric that was not measured counts as missed. */
export function missedThresholds(traffic: Traffic, thresholds: readonly Threshold[]): readonly Phrase[] {
  return thresholds.flatMap(({ name, wanted, isMissed }) => {
    const { of, format } = metrics[name] as Metric;
    const value = of(traffic);
    if (value === null) return [message('threshold-unmeasured', { name, wanted })];
    return isMissed(value) ? [message('threshold-missed', { name, value: format(value), wanted })] : [];
  });
}

/** Above this share of processor time, nodes wait for a processor, and so respond late and retry. */
const busyShareMax = 0.85;

/** A threshold that was missed on a busy machine may have measured the machine. */
export function withLoadWarning(results: Results, busyShare: number | undefined): Results {
  if (results.traffic?.missed === undefined || busyShare === undefined || busyShare <= busyShareMax)
    return results;
  const warning = message('threshold-on-busy-machine', { percent: Math.round(100 * busyShare) });
  return withCoded({ ...results, warnings: [...results.warnings, warning] });
}
