/** Staleness measurement as a checker that never fails, and a one-line summary of its result. */
import type { History } from '../../history/columns/history.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { accessesOf, initialId } from '../accesses.ts';
import { shareOf } from '../budget.ts';
import type { Budget, Checker } from '../checker.ts';
import { notAccesses } from '../conclude.ts';
import { counted } from '../describe.ts';
import { kAtomic } from './kAtomic.ts';
import { mostOverwrites } from './overwritten.ts';
import { stalenessOf, type StalenessOptions, type StalenessReport } from './stalenessOf.ts';
import { type Verdict, unknownVerdict } from '../../contract/verdict.ts';

/** Measures how stale reads were. The verdict's stats summarise the report of `stalenessOf`. */
export function staleness(spec: SequentialSpec, options: Omit<StalenessOptions, 'budget'> = {}): Checker {
  return {
    name: 'staleness',
    meaning: `measures how stale reads were; never fails (${spec.name})`,
    check: (history, budget) => check(history, budget, spec, options, true),
    checkForSummary: (history, budget) => check(history, budget, spec, options, false),
  };
}

function check(
  history: History,
  budget: Budget,
  spec: SequentialSpec,
  options: Omit<StalenessOptions, 'budget'>,
  isFull: boolean,
): Verdict {
  const report = stalenessOf(history, spec, { ...options, budget });
  if (!report) return unknownVerdict(notAccesses);
  // The search for k is the costly part, and `summarizeStaleness` shows k only if every read was judged.
  const least = isFull || report.unjudged === 0 ? leastK(history, budget, spec, options) : undefined;
  return {
    valid: true,
    anomalies: [],
    stats: {
      ...countsOf(report),
      ...(isTimed(history) ? timesOf(report) : {}),
      ...(least === undefined ? {} : { leastK: least }),
    },
  };
}

const kMax = 4;

/** The smallest k for which the history is k-atomic. Undefined if it exceeds `kMax` or is unknown. */
function leastK(
  history: History,
  budget: Budget,
  spec: SequentialSpec,
  options: Omit<StalenessOptions, 'budget'>,
): number | undefined {
  const accesses = accessesOf(history, spec);
  const refuted = accesses ? mostOverwrites(accesses, initialId(history, spec, options.initial), kMax) : 0;
  for (let k = refuted + 1; k <= kMax; k++) {
    const { valid } = kAtomic(k, spec, options).check(history, shareOf(budget, 1 / (kMax - k + 2)));
    if (valid === true) return k;
    if (valid === 'unknown') return undefined;
  }
  return undefined;
}

/** Whether the history has real timestamps. Formats without them use event indices instead. O(events). */
function isTimed({ events: { timeNs, length } }: History): boolean {
  for (let index = 0; index < length; index++) if (timeNs[index] !== index) return true;
  return false;
}

function countsOf(report: StalenessReport): Record<string, number> {
  const { reads, stale, versions, nonMonotonic } = report;
  return {
    reads,
    unjudgedReads: report.unjudged,
    staleReads: stale,
    staleFraction: fraction(stale, reads),
    versionsBehindMedian: versions.median,
    versionsBehindMax: versions.max,
    nonMonotonicFraction: fraction(nonMonotonic, reads),
  };
}

function timesOf({ ageMs, deltaMs, gammaMs }: StalenessReport): Record<string, number> {
  return {
    ageMedianMs: ageMs.median,
    ageP99Ms: ageMs.p99,
    ageMaxMs: ageMs.max,
    ...(deltaMs === null ? {} : { deltaMs }),
    ...(gammaMs === null ? {} : { gammaMs }),
  };
}

const timeNames: ReadonlySet<string> = new Set(['ageMedianMs', 'ageP99Ms', 'ageMaxMs', 'deltaMs', 'gammaMs']);

/** Removes the durations from a verdict, for histories whose timestamps have no known unit. */
export function withoutTimes(verdict: Verdict): Verdict {
  const counts = Object.entries(verdict.stats).filter(([name]) => !timeNames.has(name));
  return { ...verdict, stats: Object.fromEntries(counts) };
}

const fraction = (part: number, whole: number): number => (whole === 0 ? 0 : part / whole);

/** Summarises a `staleness` verdict in one line: `2 of 31 reads were stale, by at most 1 version and 12.3 ms; …`. */
export function summarizeStaleness({ stats }: Verdict): string {
  const { reads = 0, staleReads = 0, ageMaxMs, versionsBehindMax = 0, leastK: k, deltaMs } = stats;
  const { unjudgedReads = 0 } = stats;
  const unjudged = `could not be judged, because no single write explains ${unjudgedReads === 1 ? 'its value' : 'their values'}`;
  if (reads === 0)
    return unjudgedReads === 0
      ? 'the history has no read whose staleness can be measured'
      : `the staleness of ${counted(unjudgedReads, 'read')} ${unjudged}`;
  const behind = [
    `${versionsBehindMax} ${versionsBehindMax === 1 ? 'version' : 'versions'}`,
    ...(ageMaxMs === undefined ? [] : [milliseconds(ageMaxMs)]),
  ].join(' and ');
  const stale = `were stale${staleReads === 0 ? '' : `, by at most ${behind}`}`;
  if (unjudgedReads > 0)
    return `${staleReads} of ${reads} judged reads ${stale}; ${unjudgedReads} more ${unjudged}`;
  return [
    `${staleReads} of ${reads} reads ${stale}`,
    ...(k === undefined
      ? []
      : [`every read returned ${k === 1 ? 'the latest value' : `one of the last ${k} values`}`]),
    ...(deltaMs === undefined || deltaMs === 0
      ? []
      : [`linearizable if reads had started ${milliseconds(deltaMs)} earlier`]),
  ].join('; ');
}

const milliseconds = (ms: number): string => `${Number(ms.toPrecision(3))} ms`;
