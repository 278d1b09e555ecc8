/** The options and timeouts of a run. */
import type { NodeId } from '../base/ids.ts';
import type { System } from '../contract/system.ts';
import type { RunConfig } from '../contract/config.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import type { SystemDescription } from '../contract/systemDescription.ts';
import type { Workload } from '../generator/workload.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { StateSource } from '../contract/state.ts';
import type { Director, DirectedRun } from './director.ts';
import type { StallSearch } from './progress/progressCheck.ts';

export interface RunnerOptions {
  readonly config: RunConfig;
  readonly workload: Workload;
  readonly description: SystemDescription;
  /** The ways to change its members, if it has any. */
  readonly membership?: System['membership'];
  readonly memberHooks?: System['memberHooks'];
  /** The node that the program is told to make its first leader. */
  readonly leader?: NodeId;
  /** Overrides the nodes that clients connect to. */
  readonly entrances?: readonly NodeId[];
  /** The service's API. Defaults to the built-in key–value profile. */
  readonly profile?: ApiProfile;
  readonly timings?: Partial<RunTimings>;
  /** How long the workload may go on past the time limit while some kind of operation has yet to succeed. */
  readonly overtimeMs?: number;
  /** How long the nodes get no request before the final reads. They are then not probed for their recovery. */
  readonly quietMs?: number;
  /** Where the nodes serve their state. It is sampled only if `sampling` is set too. */
  readonly state?: StateSource | undefined;
  /** Whether the run polls for samples, or the runtime reports them. */
  readonly sampling?: 'polled' | 'reported';
  /** Drives the run until healing, in place of the workload's generator and the schedule. */
  readonly lead?: (run: DirectedRun) => Director;
  /** The run starts as soon as the nodes listen, so that faults can come before any write (firstWrite.ts). */
  readonly skipsFirstWrite?: boolean | undefined;
  /** Whether every node has to catch up at the end, if the claim promises that. */
  readonly awaitsCatchUp?: boolean | undefined;
  /** Whether the workload's edge cases follow the final reads. Never in a graded run: no rubric's statement defines them. */
  readonly asksEdgeCases?: boolean | undefined;
  /** Set on real processes, where one run stands alone and waiting costs real time. */
  readonly isLive?: boolean;
  /** Set if the simulated network of a user's program delays no message for long, unless a fault does. */
  readonly hasSteadyNetwork?: boolean;
  /** Set only in virtual time. */
  readonly stalls?: StallSearch | undefined;
}

export interface RunTimings {
  /** For one request to one node. */
  readonly attemptTimeoutMs: number;
  /** For one operation, including retries. */
  readonly operationTimeoutMs: number;
  /** The interval between leader polls, not counting the extra polls before faults. */
  readonly leaderPollMs: number;
  /** For one batch of actions. After it, the run warns and continues as if they had been performed. */
  readonly performTimeoutMs: number;
  /** For restoring the cluster's membership after healing. */
  readonly membersTimeoutMs: number;
  readonly recoveryTimeoutMs: number;
  readonly finalReadsTimeoutMs: number;
}

/** Suitable for nodes whose elections take up to a second. */
export const timingsDefault: RunTimings = {
  attemptTimeoutMs: 1000,
  operationTimeoutMs: 3000,
  leaderPollMs: 200,
  performTimeoutMs: 5000,
  membersTimeoutMs: 10_000,
  recoveryTimeoutMs: 5000,
  finalReadsTimeoutMs: 10_000,
};

/** How long a write may take to succeed after the final reads. It leaves time for several slow elections. */
export function recoveryWriteMs({ recoveryTimeoutMs, finalReadsTimeoutMs }: RunTimings): number {
  return recoveryTimeoutMs + finalReadsTimeoutMs;
}

/** The clients' timings for a system that may take `timeoutMs` to respond. */
export function clientTimings(
  timeoutMs = timingsDefault.attemptTimeoutMs,
): Pick<RunTimings, 'attemptTimeoutMs' | 'operationTimeoutMs' | 'finalReadsTimeoutMs'> {
  const slowness = Math.max(1, timeoutMs / timingsDefault.attemptTimeoutMs);
  return {
    attemptTimeoutMs: timeoutMs,
    operationTimeoutMs: slowness * timingsDefault.operationTimeoutMs,
    finalReadsTimeoutMs: slowness * timingsDefault.finalReadsTimeoutMs,
  };
}

/** The requested level, or else those that the system claims. */
export function checkedLevels({
  config,
  description,
}: Pick<RunnerOptions, 'config' | 'description'>): readonly Guarantee[] {
  return config.guarantee === null ? description.claim.guarantees : [config.guarantee];
}
