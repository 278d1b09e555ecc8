/** Who says what happens between the start of a run and its healing, in the place of a generator and a schedule. */
import type { NodeId } from '../../nodes/kernel/ids.ts';
import type { Settling } from '../../nodes/kernel/model.ts';
import type { ClientPool } from '../client/clientPool.ts';
import type { Op } from '../contract/event.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { BreakpointReport } from '../contract/world.ts';
import type { BackgroundRequests } from './backgroundRequests.ts';
import type { WorldPort } from './worldPort.ts';

/** When to ask again, if nothing happens before; or that there is nothing more to come. */
export type Next = { readonly untilNs: number | null } | 'done';

export interface Lead {
  /** Does all that can be done now. */
  dispatch(nowNs: number): Next;
  /** An event of the history, as it is recorded. */
  hear(op: Op): void;
  onBreakpoint(report: BreakpointReport): void;
  /** What it could not cover. */
  readonly warnings: readonly string[];
  /** Whether it has read all that matters by itself: then nobody reads in the end, unless replicas have to agree. */
  readonly readsAll?: boolean | undefined;
}

/** What it leads. */
export interface LedRun {
  readonly port: WorldPort;
  readonly clients: ClientPool;
  readonly faults: LedFaults;
  /** What is asked beside the clients. */
  readonly requests: BackgroundRequests;
  /** The nodes, without the proxies in front of them. */
  readonly members: readonly NodeId[];
  /** Whom clients can ask. */
  readonly entrances: readonly NodeId[];
  /** How often replicas exchange what they have, if that is judged. */
  readonly settling: Settling | undefined;
}

/** Faults of which no schedule knows. */
export interface LedFaults {
  /** Whether something is being done to the cluster that has not taken effect; nothing else may begin then. */
  readonly isBusy: boolean;
  /** Who leads, as far as is known. */
  readonly leader: NodeId | null;
  /** Whether nodes answer, and do not tell who leads. */
  readonly isLeaderUntold: boolean;
  /** Starts a fault now. It lasts until `stop`. */
  begin(fault: string, params: ScheduleEntry['params']): void;
  /** Ends all that is active of a fault, or only what began first. */
  stop(fault: string, isFirst?: boolean): void;
}
