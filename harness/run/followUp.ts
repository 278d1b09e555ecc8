/** The interface of the work that follows the final reads (followUps.ts). */
import type { NodeId } from '../base/ids.ts';
import type { ClientPool } from '../client/clientPool.ts';
import type { Op } from '../contract/event.ts';
import type { Workload } from '../generator/workload.ts';
import type { Next } from './director.ts';
import type { RunTimings } from './runnerOptions.ts';
import type { RuntimePort } from './runtimePort.ts';

/** A run whose faults are healed and whose final reads are over. */
export interface FinishedRun {
  readonly port: RuntimePort;
  readonly clients: ClientPool;
  readonly workload: Workload;
  readonly timings: RunTimings;
  /** Grows as events are recorded. */
  readonly history: readonly Op[];
  /** Whether no node could be restarted. */
  readonly isAllDown: boolean;
}

/** Lasts until `dispatch` returns `done`, but at most until `endNs`. */
export interface Step {
  readonly endNs: number;
  dispatch(nowNs: number): Next;
  /** Takes the place of the exit's event, which would make the final reads count as made before the last fault. */
  onExited?(node: NodeId, why: string): void;
}

/** Is resumed whenever the step that it yielded is over. */
export type FollowUp = (run: FinishedRun) => Iterable<Step>;
