/** Measures availability during a failure, from the operations of an open loop that runs throughout. */
import type { FailureResults } from '../../contract/bench.ts';
import type { LoadObserver, TimedOperation } from './loadPlan.ts';

type Kind = TimedOperation['kind'];

type Outcome = Pick<TimedOperation, 'kind' | 'intendedNs' | 'endNs' | 'outcome'>;

/** Recovery is evaluated in windows of this length. */
const windowNs = 250e6;
/** The system has recovered when its success rate reaches this fraction of the rate before the failure. */
const recoveredFraction = 0.95;
/** Allowed latency, as a multiple of the p99 before the failure: with a node down, requests go to other nodes. */
const latencyFactor = 3;

export class Availability implements Pick<LoadObserver, 'onOperation' | 'onFailure'> {
  private readonly outcomes: Outcome[] = [];
  private failedNs = Infinity;
  private healedNs = Infinity;

  onOperation({ phase, ...outcome }: TimedOperation): void {
    if (phase === 'measured') this.outcomes.push(outcome);
  }

  onFailure(what: 'begin' | 'heal', nowNs: number): void {
    if (what === 'begin') this.failedNs = nowNs;
    else this.healedNs = nowNs;
  }

  /**
   * An operation is attributed to its intended start time, and succeeds only if it completed before the failure was
   * healed.
   */
  results(failure: FailureResults['failure']): FailureResults {
    const { failedNs, healedNs } = this;
    const before = this.outcomes.filter(({ endNs }) => endNs < failedNs);
    // Operations that start later may not complete in time even on a healthy system.
    const untilNs = healedNs - latencyFactor * p99Ns(before);
    const during = this.outcomes
      .filter(({ intendedNs }) => intendedNs >= failedNs && intendedNs < untilNs)
      .map((outcome) => (outcome.endNs < healedNs ? outcome : ({ ...outcome, outcome: 'info' } as const)))
      .sort((a, b) => a.intendedNs - b.intendedNs);
    const ofKind = (kind: Kind): number => successRate(during.filter((outcome) => outcome.kind === kind));
    const [baseline, all] = [successRate(before), successRate(during)];
    return {
      failure,
      // The offered rate is the same before and during the failure.
      goodput: baseline === 0 ? 0 : all / baseline,
      available: { read: ofKind('read'), write: ofKind('write'), all },
      recoveredMs: recoveredMs(during, failedNs, untilNs, recoveredFraction * baseline),
    };
  }
}

/**
 * Time until the last unsuccessful operation before the final stretch of good windows; null if the last window is not
 * good.
 */
function recoveredMs(
  during: readonly Outcome[],
  fromNs: number,
  untilNs: number,
  successRateMin: number,
): number | null {
  const between = (startNs: number, endNs: number): readonly Outcome[] =>
    during.filter(({ intendedNs }) => intendedNs >= startNs && intendedNs < endNs);
  let goodFromNs = untilNs;
  while (goodFromNs > fromNs && successRate(between(goodFromNs - windowNs, goodFromNs)) >= successRateMin)
    goodFromNs -= windowNs;
  if (goodFromNs === untilNs) return null;
  const lastBad = between(fromNs, goodFromNs).findLast(({ outcome }) => outcome !== 'ok');
  return lastBad === undefined ? 0 : (lastBad.intendedNs - fromNs) / 1e6;
}

/** The p99 latency. */
function p99Ns(outcomes: readonly Outcome[]): number {
  const times = outcomes.map(({ intendedNs, endNs }) => endNs - intendedNs).sort((a, b) => a - b);
  return times[Math.floor(times.length * 0.99)] ?? 0;
}

/** 1 if there are no operations. */
function successRate(outcomes: readonly Outcome[]): number {
  return outcomes.length === 0
    ? 1
    : outcomes.filter(({ outcome }) => outcome === 'ok').length / outcomes.length;
}
