/** Staleness measurement as a checker that never fails, and a one-line summary of its result. */
import type { Language } from '../../contract/language.ts';
import { joined, listOf, message, phraseIn, withCoded, type Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { accessesOf, initialId } from '../accesses.ts';
import { shareOf } from '../budget.ts';
import type { Budget, Checker } from '../checker.ts';
import { notAccesses } from '../conclude.ts';
import { kAtomic } from './kAtomic.ts';
import { mostOverwrites } from './overwritten.ts';
import { stalenessOf, type StalenessOptions, type StalenessReport } from './stalenessOf.ts';
import { type Verdict, unknownVerdict } from '../../contract/verdict.ts';

/** Measures how stale reads were. The verdict's stats summarise the report of `stalenessOf`. */
export function staleness(spec: SequentialSpec, options: Omit<StalenessOptions, 'budget'> = {}): Checker {
  return {
    name: 'staleness',
    ...withCoded({ meaning: message('checks-staleness', { spec: spec.name }) }),
    evidence: { exempt: 'it measures, and decides no verdict' },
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
export function summarizeStaleness(verdict: Verdict, language: Language = 'en'): string {
  return phraseIn(summaryPhrase(verdict), language);
}

function summaryPhrase({ stats }: Verdict): Phrase {
  const { reads = 0, staleReads = 0, ageMaxMs, versionsBehindMax = 0, leastK: k, deltaMs } = stats;
  const { unjudgedReads = 0 } = stats;
  const unjudged = message('unjudged', {
    values: unjudgedReads === 1 ? message('its-value') : message('their-values'),
  });
  if (reads === 0)
    return unjudgedReads === 0
      ? message('staleness-unmeasured')
      : message('staleness-of', { count: unjudgedReads, unjudged });
  const behind = listOf(
    [
      message('versions', { count: versionsBehindMax }),
      ...(ageMaxMs === undefined ? [] : [milliseconds(ageMaxMs)]),
    ],
    'and',
  );
  const detail = staleReads === 0 ? '' : message('stale-by', { behind });
  const stale = staleReads === 1 ? message('was-stale', { detail }) : message('were-stale', { detail });
  if (unjudgedReads > 0)
    return message('stale-of-judged', { staleReads, reads, stale, unjudgedReads, unjudged });
  return joined(
    [
      message('stale-of-all', { staleReads, reads, stale }),
      ...(k === undefined
        ? []
        : [
            message('every-read-returned', {
              what: k === 1 ? message('latest-value') : message('last-values', { k }),
            }),
          ]),
      ...(deltaMs === undefined || deltaMs === 0
        ? []
        : [message('linearizable-if-earlier', { time: milliseconds(deltaMs) })]),
    ],
    '; ',
  );
}

const milliseconds = (ms: number): string => `${Number(ms.toPrecision(3))} ms`;
