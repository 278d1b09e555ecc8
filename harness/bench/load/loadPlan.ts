/** The plan of a load and its observations, as plain data. */
import type { NodeId } from '../../base/ids.ts';
import type { FailureResults } from '../../contract/bench.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import type { KeyChoice } from './keys.ts';
import { clientTimeoutMs, roundTripOf } from '../../latency/timeouts.ts';

export interface LoadPlan {
  readonly keys: number;
  /** Separates this load's keys from those of earlier loads on the same cluster. */
  readonly keyPrefix?: string;
  readonly keyChoice: KeyChoice;
  /** Share of reads. */
  readonly readShare: number;
  /** Null to run only probes. */
  readonly pace: Pace | null;
  /** The warm-up lasts until throughput and latency are steady, within these bounds. */
  readonly warmUp: { readonly atLeastMs: number; readonly atMostMs: number };
  /** The length of the measurement after the warm-up. */
  readonly lastsMs: number;
  /** If it says where the clients are, operations come from there. */
  readonly network?: NetworkLatency;
  /** The measurement goes on for up to this long, until the observer says that the system has settled. */
  readonly lastsMsMax?: number;
  readonly probes?: ProbePlan;
  readonly failure?: FailurePlan;
  /** Per operation. */
  readonly timeoutMs: number;
}

/** Per operation, unless the network needs more. */
export const usualTimeoutMs = 2000;

/** Lengthens the plan's timeout if it is too short for the network. */
export function withTimeoutFor(network: NetworkLatency, plan: LoadPlan): LoadPlan {
  return { ...plan, timeoutMs: clientTimeoutMs(roundTripOf(network), plan.timeoutMs) };
}

/** How long the first election and the initial writes may take. */
export function preloadTimeoutMs({ timeoutMs }: LoadPlan): number {
  return Math.max(60_000, 10 * timeoutMs);
}

/** A run that takes longer has hung. Pending operations and healing get as long as the preload. */
export function deadlineMsOf(plan: LoadPlan): number {
  return plan.warmUp.atMostMs + (plan.lastsMsMax ?? plan.lastsMs) + 2 * preloadTimeoutMs(plan);
}

export type Pace =
  /** Poisson arrivals. An operation is dropped if `openMax` are already in flight. */
  | { readonly kind: 'open'; readonly perSecond: number; readonly openMax: number }
  /** A fixed number of clients, each sending its next request as soon as it has a response. */
  | { readonly kind: 'closed'; readonly clients: number };

/** Delays between the acknowledgement of a write and its probing read. The same in every benchmark. */
export const probedAfterMs: readonly number[] = [0, 1, 10, 100];

/** Staleness probes, which run concurrently with the load. */
export interface ProbePlan {
  readonly perSecond: number;
  /** Delays between the acknowledgement of a write and the start of its read, used round-robin. */
  readonly afterMs: readonly number[];
}

/** One failure during the measurement. */
export interface FailurePlan {
  readonly failure: FailureResults['failure'];
  /** Relative to the start of the measurement. */
  readonly atMs: number;
  /** Default: until the last operation has completed, so that healing helps none of them. */
  readonly lastsMs?: number;
}

/** An operation that has completed or was dropped. Times are relative to the start of the run. */
export interface TimedOperation {
  readonly kind: 'read' | 'write';
  readonly phase: 'warm-up' | 'measured';
  /** The scheduled start. In a closed loop it equals `startNs`. */
  readonly intendedNs: number;
  readonly startNs: number;
  readonly endNs: number;
  /** As in a history. `dropped`: never started, because too many operations were in flight. */
  readonly outcome: 'ok' | 'fail' | 'info' | 'dropped';
  /** The node that was asked last. */
  readonly node?: NodeId;
  /** Any client would have sent it to that node. */
  readonly isAtLeader?: boolean;
  /** The round trip between the client's region and the node's. `endNs` does not include it. */
  readonly travelMs?: number;
  /** The node to which it was sent first. */
  readonly asked?: NodeId;
}

/** A read that started `afterMs` after the only write to its key was acknowledged. */
export interface Probe {
  readonly afterMs: number;
  /** How much later than `afterMs` it really started. */
  readonly lateMs: number;
  /** The read returned the written value. */
  readonly isFresh: boolean;
}

/** Receives the events of a run as they happen. The run itself stores none of them. */
export interface LoadObserver {
  onOperation(operation: TimedOperation): void;
  onProbe?(probe: Probe): void;
  /** The measurement starts or ends. */
  onMeasured?(what: 'begin' | 'end', nowNs: number): void;
  /** The failure of `nodes` starts, or its healing starts. */
  onFailure?(what: 'begin' | 'heal', nowNs: number, nodes?: readonly NodeId[]): void;
  /** Whether the operations that started before `untilNs` show that there is no need to go on measuring. */
  isSettled?(untilNs: number): boolean;
}
