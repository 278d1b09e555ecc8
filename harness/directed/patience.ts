/**
 * The time limits of one attempt at a directed test. A wait that ends with a success costs a correct program nothing, so it
 * is long. A wait without a visible end is scaled to the program's pace.
 */
import type { ConvergenceTiming } from '../contract/claim.ts';
import { slowestMsOf, stretchOf, type Pace } from '../contract/pace.ts';
import type { OperationStep, Wait } from './directedTest.ts';

/** Systems with a leader get extra time to detect its failure and elect a new one. */
const failoverTimeoutMs = 15_000;
const leaderlessTimeoutMs = 8_000;
/** For a program whose pace is unknown. With timeouts of up to 10 s, it allows for five split votes in a row. */
const unknownPaceMs = 60_000;
/** A measured time is a single sample, and a failover may take several elections. */
const paceMargin = 8;
const exchangeMsDefault = 500;
/** Data that is sent every interval arrives within two intervals. `lateMs` adds slack for busy machines. */
const exchanges = 2;
const lateMs = 1_000;
/** Two periods of a program that repairs only every thirty seconds, and does not say so. */
const repairMs = 61_000;
/** A failover lasts at least the shortest election timeout, and the longest is usually twice that. */
const electionTimer = { failovers: 2.5, minMs: 500, unmeasuredMs: 12_000, maxMs: 60_000 } as const;
/** After a test has disturbed their terms, nodes may need this many timeouts to agree on a leader. */
const electionsMax = 3;
/** The time that a test may spend on steps that only add volume: a second for each, which is half the test's time limit. */
const fillingMs = 300_000;

export interface PatienceOptions {
  readonly hasLeader: boolean;
  /** Undefined if unknown. */
  readonly pace: Pace | undefined;
  readonly settling: ConvergenceTiming | undefined;
  /** A request is retried at least this long, so that its failure can break a promise. */
  readonly retriesMs?: number | undefined;
}

export class Patience {
  /** See `stretchOf`. */
  readonly stretch: number;
  private readonly options: PatienceOptions;
  /** From the first failover only: a later operation may find a leader at once. */
  private measuredTimerMs: number | undefined;
  private filledMs = 0;
  private hasFailedToFill = false;
  private hasWaitedInVain = false;

  constructor(options: PatienceOptions) {
    this.options = options;
    this.stretch = stretchOf(options.pace);
  }

  /** For a system that should be available to serve an operation. */
  get availabilityMs(): number {
    const { pace } = this.options;
    if (this.hasWaitedInVain) return this.ordinaryMs;
    const scaledMs = pace === undefined ? unknownPaceMs : paceMargin * slowestMsOf(pace);
    // A node that missed many writes may take them one at a time, as slowly as they were made.
    return Math.max(this.ordinaryMs, scaledMs) + 2 * this.filledMs;
  }

  /** After one such step has failed, the test cannot pass, and hundreds more would only wait. */
  get mayFill(): boolean {
    return !this.hasFailedToFill && this.filledMs < fillingMs * this.stretch;
  }

  /** For a step, with all its retries. `mayBeDeposed`: it goes only to a supposed leader, which may never serve again. */
  limitMsOf({ until, expect = 'done' }: OperationStep, mayBeDeposed: boolean): number {
    const { availabilityMs } = this;
    if (expect === 'repair') return Math.max(repairMs, availabilityMs);
    if (expect === 'answer' || expect === 'result') return availabilityMs;
    if (until !== undefined) return this.exchangeMs;
    const limitMs = mayBeDeposed ? this.ordinaryMs : availabilityMs;
    return expect === 'eventually' ? Math.max(limitMs, electionsMax * this.electionTimerMs) : limitMs;
  }

  /** For any wait but `answers`. */
  durationMsOf({ wait, share = 1, isPaced }: Wait): number {
    if (typeof wait === 'number') return isPaced === true ? wait * this.stretch : wait;
    return wait === 'exchange' ? this.exchangeMs : Math.round(share * this.electionTimerMs);
  }

  /** Learns from a step that has ended. */
  onEnd(step: OperationStep, tookMs: number, hasSucceeded: boolean): void {
    const { failovers, minMs, maxMs } = electionTimer;
    // Waits for replicas do not count, or rare gossip would spare a program the later updates.
    if (step.isFiller === true && step.until === undefined) this.filledMs += tookMs;
    if (step.isFiller === true && !hasSucceeded) this.hasFailedToFill = true;
    if (!hasSucceeded && tookMs >= this.availabilityMs) this.hasWaitedInVain = true;
    if (hasSucceeded && step.expect === 'eventually' && step.at === 'others')
      this.measuredTimerMs ??= Math.min(maxMs, Math.max(minMs, Math.round(failovers * tookMs)));
  }

  /** The time within which a node that hears from no leader starts an election. */
  private get electionTimerMs(): number {
    return this.measuredTimerMs ?? electionTimer.unmeasuredMs;
  }

  private get ordinaryMs(): number {
    const { hasLeader, retriesMs = 0 } = this.options;
    return Math.max(retriesMs, hasLeader ? failoverTimeoutMs : leaderlessTimeoutMs);
  }

  private get exchangeMs(): number {
    const intervalMs = this.options.settling?.intervalMs ?? exchangeMsDefault * this.stretch;
    return exchanges * intervalMs + lateMs;
  }
}
