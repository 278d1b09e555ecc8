/** The interface for driving a run from its start until healing, in place of a generator and a fault schedule. */
import type { NodeId } from '../base/ids.ts';
import type { ConvergenceTiming } from '../contract/claim.ts';
import type { ClientPool } from '../client/clientPool.ts';
import type { Op } from '../contract/event.ts';
import type { Phrase } from '../contract/messages/index.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { FirstWrite } from '../contract/runtime.ts';
import type { ActiveFault } from '../contract/runView.ts';
import type { Invocation } from '../generator/generator.ts';
import type { Completion } from '../generator/interpreter.ts';
import type { BackgroundRequests } from './backgroundRequests.ts';
import type { BreakpointWatch } from './breakpointWatch.ts';
import type { LeaderWatch } from './leader/leaderWatch.ts';
import type { ProgressCheck } from './progress/progressCheck.ts';
import type { WatchingPart } from './watchingPart.ts';
import type { RuntimePort } from './runtimePort.ts';

/** When to dispatch again if nothing happens earlier, or `done` if there is no more work. */
export type Next = { readonly untilNs: number | null } | 'done';

export interface Director extends WatchingPart {
  /** Performs all work that is currently possible. */
  dispatch(nowNs: number): Next;
  /** Returns what to record for an operation that has completed. It may only say less than `completion` does. */
  amend?(invocation: Op, completion: Completion, nowNs: number): Completion;
  /** Called before healing, also if the time limit or an interrupt came before it was done. */
  onEnd?(isInterrupted: boolean): void;
  /** Called whenever the final reads are done. Returns any further ones. */
  furtherReads?(): readonly Invocation[];
  /** Describes what it could not cover. */
  readonly warnings: readonly Phrase[];
  /** Whether it performs all necessary reads itself. If so, final reads are skipped unless convergence is checked. */
  readonly readsAll?: boolean | undefined;
  /** Whether the run ends as soon as it is done, with its faults in place. */
  readonly skipsHealing?: boolean;
  /** As in `Run`. */
  readonly holdsThreads?: boolean;
}

/** The parts of a run that a `Director` controls. */
export interface DirectedRun {
  readonly port: RuntimePort;
  readonly clients: ClientPool;
  readonly faults: DirectedFaults;
  readonly progress: ProgressCheck;
  /** Requests outside the history. */
  readonly requests: BackgroundRequests;
  readonly breakpoint: BreakpointWatch;
  /** The nodes, without the proxies in front of them. */
  readonly members: readonly NodeId[];
  /** The nodes that clients connect to. */
  readonly entrances: readonly NodeId[];
  /** A write that no workload reads, if the system has one. */
  readonly firstWrite: FirstWrite | undefined;
  /** The replicas' synchronization timing, if convergence is checked. */
  readonly settling: ConvergenceTiming | undefined;
}

/** Injects faults on demand, outside any schedule. */
export interface DirectedFaults {
  /** Whether a cluster action is still in progress. No other may start until it completes. */
  readonly isBusy: boolean;
  /** Until when it is worth waiting for the nodes that are restarting; in the past if there is none. */
  readonly restartsDueNs: number;
  readonly active: readonly ActiveFault[];
  /** The nodes that failed to start. */
  readonly down: readonly NodeId[];
  /** The nodes that a fault may name now, including proxies. */
  readonly members: readonly NodeId[];
  readonly leaderWatch: LeaderWatch;
  /** Until this time, the nodes are asked more often who leads. */
  awaitLeaderUntil(untilNs: number): void;
  /** Starts a fault now. It lasts until `stop`. */
  inject(fault: string, params: ScheduleEntry['params']): void;
  /** Stops all active instances of a fault, only the oldest, or only those whose parameter `as` is `name`. */
  stop(fault: string, isFirst?: boolean, name?: string): void;
}
