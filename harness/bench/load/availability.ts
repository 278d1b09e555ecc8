/**
 * Measures what a failure does to an open loop that runs throughout. It separates two things: the *steady state*, in
 * which the system ends up while the failure lasts, and the *interruption* that comes before it, such as an election.
 */
import type { NodeId } from '../../base/ids.ts';
import type { FailureResults, Shares, SteadyState } from '../../contract/bench.ts';
import { nsPerMs } from '../../contract/event.ts';
import { wilson } from '../../base/wilson.ts';
import type { LoadObserver, TimedOperation } from './loadPlan.ts';
import type { Outage } from './outage.ts';
import { samplesMin, shareOf } from '../statistics/samples.ts';

const kinds = ['read', 'write'] as const;

type Outcome = Omit<TimedOperation, 'phase'>;

/** An operation counts as held up if it takes this many times the usual p99 latency, and at least `heldUpMinMs`. */
const heldUpFactor = 3;
const heldUpMinMs = 200;

/** What became of one kind of operation. */
interface Course {
  /** The operations of the steady state. */
  readonly steady: readonly Outcome[];
  readonly isStopped: boolean;
  readonly interruptionMs: number;
  /** Operations succeed, and the interruption was over before those of the steady state began. */
  readonly isSettled: boolean;
}

export class Availability implements LoadObserver {
  private readonly outage: Pick<Outage, 'steadyMs' | 'tolerance'>;
  private readonly outcomes: Outcome[] = [];
  private failedNodes: readonly NodeId[] = [];
  private failedNs = Infinity;
  private healedNs = Infinity;

  constructor(outage: Pick<Outage, 'steadyMs' | 'tolerance'>) {
    this.outage = outage;
  }

  onOperation({ phase, ...outcome }: TimedOperation): void {
    if (phase === 'measured') this.outcomes.push(outcome);
  }

  onFailure(what: 'begin' | 'heal', nowNs: number, nodes: readonly NodeId[] = []): void {
    if (what === 'heal') this.healedNs = nowNs;
    else [this.failedNs, this.failedNodes] = [nowNs, nodes];
  }

  isSettled(untilNs: number): boolean {
    const during = this.during(untilNs);
    return kinds
      // A user's test may have only one kind.
      .filter((kind) => this.outcomes.some((outcome) => outcome.kind === kind))
      .filter((kind) => this.failedNodes.length <= (this.outage.tolerance?.[kind].failures ?? Infinity))
      .every((kind) => this.courseOf(kind, during).isSettled);
  }

  /** Whether most operations failed even before the failure, so that nothing can be blamed on it. */
  get wasFailing(): boolean {
    return isHalved(successRate(this.before()), 1);
  }

  results(failure: FailureResults['failure']): FailureResults {
    const during = this.during(this.healedNs);
    const [read, write] = [this.courseOf('read', during), this.courseOf('write', during)];
    const cutOff = during.filter((outcome) => this.wentToFailedNode(outcome));
    const served = [read, write].filter(({ isStopped }) => !isStopped);
    const steady: SteadyState = {
      ...sharesOf([...read.steady, ...write.steady]),
      stopped: [
        ...(read.isStopped ? (['reads'] as const) : []),
        ...(write.isStopped ? (['writes'] as const) : []),
      ],
      afterMs: Math.max(0, ...served.map(({ interruptionMs }) => interruptionMs)),
      watchedMs: ((during.at(-1)?.intendedNs ?? this.failedNs) - this.failedNs) / nsPerMs,
      ...(failure === 'minority-cut' &&
        cutOff.length > 0 && {
          cutOff: sharesOf(kinds.flatMap((kind) => this.steadyPart(ofKind(kind, cutOff)))),
        }),
    };
    const [baseline, all] = [successRate(this.before()), successRate(during)];
    const isServedEverywhere =
      all !== null && kinds.every((kind) => !isHalved(steady.cutOff?.[kind] ?? null, baseline));
    return {
      failure,
      // The offered rate is the same before and during the failure.
      goodput: all === null || baseline === null || baseline === 0 ? null : all / baseline,
      available: { ...sharesOf(during), all },
      recoveredMs: steady.stopped.length === 0 && isServedEverywhere ? steady.afterMs : null,
      steady,
    };
  }

  private before(): readonly Outcome[] {
    return this.outcomes.filter(({ endNs }) => endNs < this.failedNs);
  }

  /** In order of intended start. An operation succeeds only if it completed before the failure was healed. */
  private during(untilNs: number): readonly Outcome[] {
    return this.outcomes
      .filter(({ intendedNs }) => intendedNs >= this.failedNs && intendedNs < untilNs)
      .map((outcome) =>
        outcome.endNs <= this.healedNs ? outcome : ({ ...outcome, outcome: 'info' } as const),
      )
      .sort((a, b) => a.intendedNs - b.intendedNs);
  }

  private wentToFailedNode({ asked }: Outcome): boolean {
    return asked !== undefined && this.failedNodes.includes(asked);
  }

  /** Reaches further back if that is needed for enough samples. */
  private steadyPart(during: readonly Outcome[]): readonly Outcome[] {
    const fromNs = (during.at(-1)?.intendedNs ?? 0) - this.outage.steadyMs * nsPerMs;
    const recent = during.filter(({ intendedNs }) => intendedNs > fromNs);
    return during.slice(-Math.max(recent.length, samplesMin));
  }

  /** Ignores operations that were sent to a failed node: how many those are says nothing about the other nodes. */
  private courseOf(kind: Outcome['kind'], during: readonly Outcome[]): Course {
    const before = ofKind(kind, this.before());
    const offered = ofKind(kind, during);
    const counted = offered.filter((outcome) => !this.wentToFailedNode(outcome));
    // Clients may have no other node to go to.
    const outcomes = counted.length > 0 ? counted : offered;
    const steady = this.steadyPart(outcomes);
    const share = successRate(steady);
    if (share === null) return { steady, isStopped: false, interruptionMs: 0, isSettled: false };
    const isStopped = isWorse(steady, before);
    const heldUpNs = Math.max(heldUpMinMs * nsPerMs, heldUpFactor * Math.max(p99Ns(before), p99Ns(steady)));
    const interrupted = interruptionOf(outcomes, heldUpNs, share);
    // A failed operation shows only that the system was unavailable when it started.
    const endNs = interrupted.reduce(
      (latest, one) => Math.max(latest, isOk(one) ? one.endNs : one.intendedNs),
      this.failedNs,
    );
    return {
      steady,
      isStopped,
      interruptionMs: (endNs - this.failedNs) / nsPerMs,
      isSettled: !isStopped && !steady.some((outcome) => outcome === interrupted.at(-1)),
    };
  }
}

/**
 * Whether half of the operations that used to succeed now fail, or a tenth if that is too many to be chance. Losing a
 * tenth is what happens if a failure stops only some of the keys.
 */
function isWorse(now: readonly Outcome[], before: readonly Outcome[]): boolean {
  const [share, baseline] = [successRate(now), successRate(before)];
  if (isHalved(share, baseline)) return true;
  if (share === null || baseline === null || share >= 0.9 * baseline) return false;
  return (
    wilson(now.filter(isOk).length, now.length).high < wilson(before.filter(isOk).length, before.length).low
  );
}

/** Without a share from before the failure, whether most operations fail. */
function isHalved(share: number | null, baseline: number | null): boolean {
  return share !== null && (share === 0 || share < (baseline ?? 1) / 2);
}

/**
 * The operations that failed or were held up in the first stretch of the failure. The stretch ends where such
 * operations cease to be the rule, so that a stray error later on does not prolong it.
 */
function interruptionOf(
  outcomes: readonly Outcome[],
  heldUpNs: number,
  steadyShare: number,
): readonly Outcome[] {
  const isDisturbed = (one: Outcome): boolean => !isOk(one) || one.endNs - one.intendedNs > heldUpNs;
  // Halfway between the share of disturbed operations in the steady state, and all of them.
  const midway = 1 - steadyShare / 2;
  let [excess, excessMax, length] = [0, 0, 0];
  for (const [at, outcome] of outcomes.entries()) {
    excess += Number(isDisturbed(outcome)) - midway;
    if (excess > excessMax) [excessMax, length] = [excess, at + 1];
  }
  return outcomes.slice(0, length).filter(isDisturbed);
}

function isOk({ outcome }: Outcome): boolean {
  return outcome === 'ok';
}

function ofKind(kind: Outcome['kind'], outcomes: readonly Outcome[]): readonly Outcome[] {
  return outcomes.filter((outcome) => outcome.kind === kind);
}

function sharesOf(outcomes: readonly Outcome[]): Required<Shares> {
  const [reads, writes] = [ofKind('read', outcomes), ofKind('write', outcomes)];
  return {
    read: successRate(reads),
    write: successRate(writes),
    samples: { read: reads.length, write: writes.length },
  };
}

/** The p99 latency of the operations that succeeded. */
function p99Ns(outcomes: readonly Outcome[]): number {
  const times = outcomes.filter(isOk).map(({ intendedNs, endNs }) => endNs - intendedNs);
  return times.sort((a, b) => a - b)[Math.floor(times.length * 0.99)] ?? 0;
}

function successRate(outcomes: readonly Outcome[]): number | null {
  return shareOf(outcomes.filter(isOk).length, outcomes.length);
}
