/** What a load consists of, and what comes out of it. Plain data. */
import type { FailureResults } from '../../contract/bench.ts';
import type { KeyChoice } from './keys.ts';

export interface LoadPlan {
  readonly keys: number;
  /** Separates this load's keys from those of earlier loads on the same cluster. */
  readonly keyPrefix?: string;
  readonly keyChoice: KeyChoice;
  /** Share of reads. */
  readonly readShare: number;
  /** Null: there is nothing but probes. */
  readonly pace: Pace | null;
  /** Until throughput and latency are steady, but at least and at most so long. */
  readonly warmUp: { readonly atLeastMs: number; readonly atMostMs: number };
  /** How long it is measured after that. */
  readonly lastsMs: number;
  readonly probes?: ProbePlan;
  readonly failure?: FailurePlan;
  /** How long one operation may take. */
  readonly timeoutMs: number;
}

export type Pace =
  /** Operations begin when a Poisson process says so; those that would be more than `openMax` at a time are dropped. */
  | { readonly kind: 'open'; readonly perSecond: number; readonly openMax: number }
  /** So many clients, each asking again as soon as it is answered. */
  | { readonly kind: 'closed'; readonly clients: number };

/** How long after the acknowledgement of their writes reads are probed, in every benchmark. */
export const probedAfterMs: readonly number[] = [0, 1, 10, 100];

/** Probes of staleness, on top of the load and at the same time. */
export interface ProbePlan {
  readonly perSecond: number;
  /** How long after the acknowledgement of its write a read begins; taken in turn. */
  readonly afterMs: readonly number[];
}

/** One failure, while it is measured. */
export interface FailurePlan {
  readonly failure: FailureResults['failure'];
  /** Since measuring began. */
  readonly atMs: number;
  readonly lastsMs: number;
}

/** An operation of the load that has ended, or never began. Times since the start of the run. */
export interface TimedOperation {
  readonly kind: 'read' | 'write';
  readonly phase: 'warm-up' | 'measured';
  /** When it was to begin; in a closed loop it began then. */
  readonly intendedNs: number;
  readonly startNs: number;
  readonly endNs: number;
  /** As in a history; `dropped`: never begun, since too many were open. */
  readonly outcome: 'ok' | 'fail' | 'info' | 'dropped';
}

/** A read that began so long after the acknowledgement of a write, the only one of its key. */
export interface Probe {
  readonly afterMs: number;
  /** How much later than `afterMs` it really started. */
  readonly lateMs: number;
  /** It returned what had been written. */
  readonly isFresh: boolean;
}

/** What a run tells while it goes on. Nothing of it is kept by the run. */
export interface LoadObserver {
  onOperation(operation: TimedOperation): void;
  onProbe?(probe: Probe): void;
  /** Measuring begins, and ends. */
  onMeasured?(what: 'begin' | 'end', nowNs: number): void;
  /** The failure begins, and is healed from now on. */
  onFailure?(what: 'begin' | 'heal', nowNs: number): void;
}
