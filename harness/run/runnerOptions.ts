/** What a run is made of, and how long it waits for what. */
import type { NodeId } from '../../nodes/kernel/ids.ts';
import type { Claim, Front, MembershipRequests, System, OptionValues } from '../../nodes/kernel/model.ts';
import type { RunConfig } from '../contract/config.ts';
import type { Workload } from '../generator/workload.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { Lead, LedRun } from './lead.ts';

export interface RunnerOptions {
  readonly config: RunConfig;
  readonly workload: Workload;
  /** What the harness must know of the model. */
  readonly model: {
    readonly leaderless?: boolean;
    /** Whether a write may be sent again under its Request-Id. */
    readonly deduplicates: System['deduplicates'];
    /** Clients are such as the claim is made for; without one they roam. */
    claim?(options: OptionValues): Claim;
    /** Who stands in front of its nodes. */
    readonly front?: Front;
    /** How its members are changed, if they can be. */
    readonly membership?: MembershipRequests;
  };
  /** Who leads as long as no node tells. */
  readonly leader?: NodeId;
  /** The nodes that clients talk to, if not those that the model implies. */
  readonly entrances?: readonly NodeId[];
  /** How clients reach the service; the built-in key–value profile when absent. */
  readonly profile?: ApiProfile;
  readonly timings?: Partial<RunTimings>;
  /** Who leads the run until it is healed, in the place of the workload's generator and the schedule. */
  readonly lead?: (run: LedRun) => Lead;
}

export interface RunTimings {
  /** One attempt to ask a node. */
  readonly attemptTimeoutMs: number;
  /** One operation with all its attempts. */
  readonly operationTimeoutMs: number;
  /** How often nodes are asked who leads, apart from what faults want to know. */
  readonly leaderPollMs: number;
  /** One batch of actions; after that the run goes on as if they were performed, with a warning. */
  readonly performTimeoutMs: number;
  /** After everything is healed: until the cluster has its members back. */
  readonly membersTimeoutMs: number;
  readonly recoveryTimeoutMs: number;
  readonly finalReadsTimeoutMs: number;
}

/** Suits nodes whose elections take up to a second. */
export const timingsDefault: RunTimings = {
  attemptTimeoutMs: 1000,
  operationTimeoutMs: 3000,
  leaderPollMs: 200,
  performTimeoutMs: 5000,
  membersTimeoutMs: 10_000,
  recoveryTimeoutMs: 5000,
  finalReadsTimeoutMs: 10_000,
};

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
