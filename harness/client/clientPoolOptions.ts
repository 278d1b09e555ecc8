/** What a run gives its client threads (clientPool.ts). */
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import type { ConvergenceTiming, Sessions } from '../contract/claim.ts';
import type { RunConfig } from '../contract/config.ts';
import type { Op } from '../contract/event.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { Completion } from '../generator/interpreter.ts';
import type { Workload } from '../generator/workload.ts';
import type { ClientPort, CommonOptions } from './client.ts';

export interface ClientPoolOptions extends CommonOptions, Pick<ClientPort, 'onWrite' | 'onResponse'> {
  readonly config: RunConfig;
  readonly workload: Workload;
  readonly sessions: Sessions;
  /** Whether the workload's operations are shared out so that every node gets each kind (coverage.ts). */
  readonly asksEveryNode?: boolean;
  /** The system's convergence claim, if any. */
  readonly converges?: ConvergenceTiming | undefined;
  /** Whether some keys that are written during each fault are then left alone until the final reads. */
  readonly sparesKeys?: boolean;
  /** Whether keys are also spared for writes that a failover may undo. */
  readonly mayRollBack?: boolean;
  readonly prng: Prng;
  readonly record: (op: Op) => void;
  /** Changes a completion before it is recorded. */
  readonly amend?: (invocation: Op, completion: Completion, nowNs: number) => Completion;
  /** Sends a request. Returns the id with which its outcome will be delivered. */
  readonly send: (node: NodeId, request: WireRequest, timeoutMs: number, process?: number) => number;
  /** Schedules `onTimer` for a thread. */
  readonly setTimer: (thread: number, atNs: number | null) => void;
}
