/**
 * Compares each figure with the baseline's. It is no worse, or a regression, or cannot be compared: none is passed over in silence.
 * A regression is both large enough to matter and statistically significant.
 */
import { isDeepStrictEqual } from 'node:util';
import { milliseconds } from '../../../reports/data/format.ts';
import type { BenchResults, LoadResults, Percentiles } from '../../contract/bench.ts';
import { listOf, message, phraseOf, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { failedShare, failedShareMax, minorityCut, worstNodeDown } from '../../decision/findings.ts';
import { usualTimeoutMs } from '../load/loadPlan.ts';
import { holm } from '../statistics/holm.ts';
import { LatencyHistogram } from '../statistics/latencyHistogram.ts';
import { median } from '../../base/median.ts';
import { rankSum } from '../statistics/rankSum.ts';
import { shareOf } from '../statistics/samples.ts';
import { wilson } from '../../base/wilson.ts';
import { steadyStateInTotals } from '../upgrade.ts';
import { pairsOf, type Pair, type Where } from './baseline.ts';

const kinds = ['read', 'write'] as const;
const quantiles = { p50: 0.5, p99: 0.99 } as const;
type Kind = (typeof kinds)[number];
type Quantile = keyof typeof quantiles;

/** The failures during which operations may stop. */
const outages = {
  'node-down': { resultsOf: worstNodeDown, code: 'bench-now-stops' },
  'minority-cut': { resultsOf: minorityCut, code: 'bench-now-stops-in-majority' },
} as const;
type Outage = keyof typeof outages;

/** Latencies and freshness have the names of `--fail-if`, and failures their names in bench.json. */
type Figure = `${Kind | 'all'}.${Quantile}` | `${Kind}.errors` | 'fresh' | 'guarantee' | Outage;

export interface Regression extends Where {
  /** `write.p99 latency rose from 14.2 ms to 21 ms` */
  readonly found: string;
}

export interface Uncompared extends Where {
  readonly figure: Figure;
  /** One side has too few samples, or the two were measured in ways that could explain the difference. */
  readonly reason: 'samples' | 'method';
}

export interface BaselineComparison {
  readonly regressions: readonly Regression[];
  readonly uncompared: readonly Uncompared[];
  /** Measurements without a regression, of which too little was compared to rule one out. */
  readonly undecided: readonly Where[];
  /** Something was compared, and nothing is a regression or undecided. */
  readonly hasPassed: boolean;
}

/** With neither `worse` nor `reason`, the figure is no worse. With both, it looks worse, but that proves nothing. */
interface Outcome {
  readonly figure: Figure;
  readonly worse?: Phrase;
  readonly reason?: Uncompared['reason'];
  /** On real processes, `worse` counts only if this is significant after the correction for all such tests. */
  readonly p?: number;
}

/** The smallest relative increase in latency that counts as a regression. */
const increaseMin = 0.05;
/** With fewer runs on either side, a rank-sum test can hardly be significant. */
const runsMin = 5;

export function compareWithBaseline(earlier: BenchResults, now: BenchResults): BaselineComparison {
  const pairs = pairsOf(earlier, now);
  const outcomesByPair = allowingForChance(pairs.map(outcomesOf));
  const regressions: Regression[] = [];
  const uncompared: Uncompared[] = [];
  const undecided: Where[] = [];
  for (const [at, { subject, mode, isReference }] of pairs.entries()) {
    const outcomes = outcomesByPair[at]!;
    for (const { figure, worse, reason } of outcomes) {
      if (reason !== undefined) uncompared.push({ subject, mode, figure, reason });
      else if (worse !== undefined) regressions.push(withCoded({ subject, mode, found: worse }));
    }
    if (isUndecided(outcomes, isReference)) undecided.push({ subject, mode });
  }
  const hasPassed = pairs.length > 0 && regressions.length === 0 && undecided.length === 0;
  return { regressions, uncompared, undecided, hasPassed };
}

/** A pass needs a median latency on both sides, and no figure that looks worse for an unknown cause. */
function isUndecided(outcomes: readonly Outcome[], isReference: boolean): boolean {
  const worsened = outcomes.filter(({ worse }) => worse !== undefined);
  if (worsened.some(({ reason }) => reason === undefined)) return false;
  // A user's program may have changed along with the method. A reference model has no code of the user's.
  if (worsened.length > 0 && !isReference) return true;
  return !outcomes.some(({ figure, reason }) => isMedian(figure) && reason !== 'samples');
}

function isMedian(figure: Figure): boolean {
  return figure.endsWith('.p50');
}

/** Applies Holm's correction to the tests of all measurements together. */
function allowingForChance(outcomesByPair: readonly (readonly Outcome[])[]): readonly (readonly Outcome[])[] {
  const tested = outcomesByPair.flat().filter(({ p }) => p !== undefined);
  const corrected = holm(tested.map(({ p }) => p!));
  const insignificant = new Set(tested.filter((_, at) => corrected[at]! > 0.05));
  const judged = (outcome: Outcome): Outcome =>
    insignificant.has(outcome) ? { figure: outcome.figure } : outcome;
  return outcomesByPair.map((outcomes) => outcomes.map(judged));
}

function outcomesOf(pair: Pair): readonly Outcome[] {
  const { before, now } = pair;
  if (before.loads.length > 0 && now.loads.length === 0)
    return [guaranteeOf(pair), { figure: 'write.errors', worse: message('bench-now-silent') }];
  const timed = [...freshnessOf(pair), ...latenciesOf(pair, 'p50'), ...latenciesOf(pair, 'p99')];
  return [
    guaranteeOf(pair),
    ...kinds.map((kind) => errorsOf(pair, kind)),
    ...outagesIn(pair).map((outage) => stopsOf(pair, outage)),
    ...timed.map((outcome) => allowingForMethod(pair, outcome)),
  ];
}

/** Sets a worse latency or freshness aside if a change in Ordeal's own timing could have caused it. */
function allowingForMethod({ before, now, mode, isReference }: Pair, outcome: Outcome): Outcome {
  const [was, is] = [before.loads[0], now.loads[0]];
  if (outcome.worse === undefined || was === undefined || is === undefined) return outcome;
  // The slowest operations used to time out, and now have a latency. It takes many to move a median.
  const [wasMs = usualTimeoutMs, isMs = usualTimeoutMs] = [before, now].map(
    ({ timing }) => timing?.clientTimeoutMs,
  );
  const failed = Math.max(...kinds.map((kind) => failedShare(was[kind]) ?? 0));
  const waitsLonger = isMs > wasMs && failed > (isMedian(outcome.figure) ? failedShareMax : 0);
  // A reference model's resends shortened the tail. They also moved the median on a network that needs a lower rate.
  const hasOtherOptions = !isDeepStrictEqual(before.timing?.options ?? {}, now.timing?.options ?? {});
  const hasOtherRate = was.perSecond !== is.perSecond && (mode === 'sim' || hasOtherOptions);
  // The runs of a whole grid have over twice the rate of a shortlist's, and real processes queue for the cores.
  const isBusier = is.perSecond >= 2 * was.perSecond;
  const isRetimed = hasOtherRate || isBusier || (hasOtherOptions && !isMedian(outcome.figure));
  const hasOtherEnds = before.hasFittedEnds !== now.hasFittedEnds;
  const isExplained = waitsLonger || (isReference && (isRetimed || hasOtherEnds));
  return isExplained ? { ...outcome, reason: 'method' } : outcome;
}

/** One violation is enough; it needs no statistical test. */
function guaranteeOf({ before, now }: Pair): Outcome {
  const figure = 'guarantee';
  const { valid, why } = now.verdict;
  if (before.verdict.valid === 'unknown' || valid === 'unknown') return { figure, reason: 'samples' };
  if (valid || !before.verdict.valid) return { figure };
  const phrase = why === undefined ? message('bench-see-the-report') : phraseOf(now.verdict, why);
  return { figure, worse: message('bench-now-violates', { why: phrase }) };
}

/** A figure before and now, from the first load in which both benchmarks have it. */
function inBoth<T>({ before, now }: Pair, figureOf: (load: LoadResults) => T | null): readonly [T, T] | null {
  for (const load of now.loads) {
    const other = before.loads.find(
      ({ readShare, keys }) => readShare === load.readShare && keys === load.keys,
    );
    const [was, is] = [other ? figureOf(other) : null, figureOf(load)];
    if (was !== null && is !== null) return [was, is];
  }
  return null;
}

/** Failed operations have no latency, so they are compared separately. */
function errorsOf(pair: Pair, kind: Kind): Outcome {
  const figure = `${kind}.errors` as const;
  const shares = inBoth(pair, ({ [kind]: { count, errors, dropped } }) =>
    shareOf(errors + dropped, count + errors + dropped),
  );
  if (shares === null) return { figure, reason: 'samples' };
  const [was, is] = shares;
  if (is < failedShareMax || is <= 2 * was) return { figure };
  const worse = message('bench-more-errors-of', {
    kind: message(`bench-${kind}s`),
    earlier: (100 * was).toFixed(1),
    share: (100 * is).toFixed(1),
  });
  return { figure, worse };
}

/** Those that either benchmark measured. A killed leader counts as a node that is down. */
function outagesIn({ before, now }: Pair): readonly Outage[] {
  const measured = [...before.failures, ...now.failures];
  return [...new Set(measured.map(({ failure }) => (failure === 'leader-killed' ? 'node-down' : failure)))];
}

function stopsOf({ before, now }: Pair, figure: Outage): Outcome {
  const { resultsOf, code } = outages[figure];
  const [was, is] = [before, now].map(resultsOf);
  if (!was || !is) return { figure, reason: 'samples' };
  // Totals miss a stop of only some keys, so if the baseline has nothing else, today's totals must show the stop too.
  const alike = was.steady.watchedMs === 0 ? steadyStateInTotals(is) : is.steady;
  const stopped = is.steady.stopped.filter(
    (kind) => alike.stopped.includes(kind) && !was.steady.stopped.includes(kind),
  );
  if (stopped.length === 0) return { figure };
  // A baseline without counts kept its mix during failures, and gave 100 % to a kind that it never sent.
  const known = stopped.filter(
    (kind) => was.available.samples !== undefined || !isRare(kind, before.loads[0]),
  );
  if (known.length === 0) return { figure, reason: 'samples' };
  const names = known.map((kind) => message(`bench-${kind}`));
  return { figure, worse: message(code, { kinds: listOf(names, 'and') }) };
}

/** Whether a failure may have passed without one such operation. */
function isRare(kind: `${Kind}s`, load: LoadResults | undefined): boolean {
  return load !== undefined && (kind === 'reads' ? load.readShare < 0.1 : load.readShare > 0.9);
}

/** Counts only if the two confidence intervals do not overlap. */
function freshnessOf({ before, now }: Pair): readonly Outcome[] {
  const figure = 'fresh';
  const points = [before, now].map(({ staleness }) => staleness?.fresh ?? []);
  const delays = new Set(points.flat().map(({ afterMs }) => afterMs));
  return [...delays].map((afterMs): Outcome => {
    const [was, is] = points.map((all) => all.find((point) => point.afterMs === afterMs));
    if (!was || !is) return { figure, reason: 'samples' };
    if (is.high >= was.low) return { figure };
    const shares = { was: (100 * was.fresh).toFixed(2), is: (100 * is.fresh).toFixed(2) };
    return { figure, worse: message('bench-staler', { afterMs, ...shares }) };
  });
}

/** Reads and writes separately. If either has too few samples, the two together may still have enough. */
function latenciesOf(pair: Pair, quantile: Quantile): readonly Outcome[] {
  const latencyOf = pair.mode === 'sim' ? simulatedLatencyOf : realLatencyOf;
  const separate = kinds.map((kind) => latencyOf(pair, kind, quantile));
  if (separate.every(({ reason }) => reason === undefined)) return separate;
  const together = latencyOf(pair, 'all', quantile);
  return together.reason === undefined ? [...separate, together] : separate;
}

function slower(figure: Figure, wasMs: number, isMs: number): Outcome {
  if (isMs <= wasMs * (1 + increaseMin)) return { figure };
  return {
    figure,
    worse: message('bench-slower', { metric: figure, before: milliseconds(wasMs), now: milliseconds(isMs) }),
  };
}

/** In virtual time operations do not queue, so each is an independent sample. The confidence intervals must not overlap. */
function simulatedLatencyOf(pair: Pair, kind: Kind | 'all', quantile: Quantile): Outcome {
  const figure = `${kind}.${quantile}` as const;
  const both = inBoth(pair, (load) => {
    const { response } = load[kind];
    const ms = response.at[quantile];
    return ms === null ? null : { ms, response };
  });
  if (both === null) return { figure, reason: 'samples' };
  const [was, is] = both;
  const outcome = slower(figure, was.ms, is.ms);
  if (outcome.worse === undefined) return outcome;
  const share = quantiles[quantile];
  return intervalOf(is.response, share).low > intervalOf(was.response, share).high ? outcome : { figure };
}

/** The 95 % confidence interval of a quantile. The number of samples below the true quantile is binomial. */
function intervalOf(
  { histogram }: Percentiles,
  share: number,
): { readonly low: number; readonly high: number } {
  const latencies = LatencyHistogram.decode(histogram);
  const below = wilson(share * latencies.count, latencies.count);
  return { low: latencies.msAt(100 * below.low), high: latencies.msAt(100 * below.high) };
}

/** On real processes the operations of a run are correlated, so the samples are whole runs, compared by a rank-sum test. */
function realLatencyOf(pair: Pair, kind: Kind | 'all', quantile: Quantile): Outcome {
  const figure = `${kind}.${quantile}` as const;
  const both = inBoth(pair, ({ runs }) => {
    const times = runs.flatMap((run) => run[kind][quantile] ?? []);
    return times.length < runsMin ? null : times;
  });
  if (both === null) return { figure, reason: 'samples' };
  const [was, is] = both;
  return { ...slower(figure, median(was), median(is)), p: rankSum(was, is) };
}
