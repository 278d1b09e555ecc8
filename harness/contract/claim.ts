/** What a system promises its clients. */
import type { Guarantee } from './guarantee.ts';
import type { Coded } from './messages/message.ts';

/** The guarantees that a model gives clients under given options, and the parameters needed to check them. */
export interface Claim extends Coded {
  readonly guarantees: readonly Guarantee[];
  /** A one-sentence justification, shown in reports. */
  readonly because: string;
  /** A test named the guarantee for its workload, so weaker checks do not stand in for it. */
  readonly isStated?: true;
  /** How clients must choose nodes for the claim to hold. Default: `roaming`. */
  readonly sessions?: Sessions;
  /** How soon replicas converge after writes stop. Absent if reads return the same result at every node. */
  readonly converges?: ConvergenceTiming;
  /** Once the faults are over, every member gets every committed write, whether or not it serves reads. */
  readonly catchesUp?: true;
  /**
   * A node's responses always reflect the writes that it has acknowledged, whatever the state of other nodes. With `eventually`,
   * they need do so only by the deadline of `converges`, as for a user's program, which may apply its updates in batches.
   */
  readonly showsOwn?: true | 'eventually';
  /**
   * Concurrent writes are kept as siblings. A write replaces the values that its client had seen, as identified by
   * the context that the client passes back.
   */
  readonly siblings?: true;
  /** Decides which writes `no-lost-writes` counts as lost. If absent, a single node implies `log`, and a named leader only suggests it. */
  readonly writeOrder?: WriteOrder;
}

/**
 * `log`: all writes pass through one leader or log, so a write replaces every write that ended before it started.
 * `log-with-retries`: the same, but a slow write may have been retried, and its first attempt may still reach the log.
 * `merged`: any replica accepts writes, and either of two writes may win unless one causally follows the other.
 */
export type WriteOrder = 'log' | 'log-with-retries' | 'merged';

/**
 * At the end of a run, all nodes are read repeatedly until they agree. Responses that differ and stay unchanged for
 * five intervals count as divergence. If they are still changing after `deadlineMs`, the result is unknown.
 */
export interface ConvergenceTiming {
  /** How often replicas exchange state. */
  readonly intervalMs: number;
  readonly deadlineMs: number;
  /** The interval is only that of a reference model. It paces the reads, which then go on until the deadline. */
  readonly isIntervalAssumed?: true;
}

/**
 * How client processes choose nodes. `roaming`: each operation goes to any node. `one-node`: one node serves all
 * operations of a process. `reads-at-one-node`: one node serves all its reads, and writes go to any node.
 */
export type Sessions = 'roaming' | 'one-node' | 'reads-at-one-node';
