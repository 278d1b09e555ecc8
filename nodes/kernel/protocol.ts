/**
 * A protocol core is a state machine without I/O: it takes an event and returns effects. It has no clock, randomness
 * or sockets of its own; the time and a seeded PRNG are injected. A host (a real process or the simulator) runs the
 * core and obeys the five host laws:
 *
 * 1. Serial execution: one step runs at a time, to completion.
 * 2. Output commit: the sends and replies of batch n are released only once the records of all batches ≤ n are
 *    durable. Many batches may share one fsync (group commit).
 * 3. Timers: a timer has a name, is replaced when set again, and does not outlive the incarnation.
 * 4. Network: there are no delivery guarantees or retries. Messages may be lost, delayed, duplicated or reordered.
 * 5. Crash: the core is discarded. The next core is built from a prefix of the journal that contains at least all
 *    fsynced records. Open requests end with a broken connection.
 *
 * Because of law 2, a core may count its own vote or append immediately: no output is released before the record is
 * durable. For the same reason, invariants and status pages use the last *released* status, never a core's memory.
 */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';

/** The types that define a protocol, all plain JSON. Each model declares them in its messages.ts. */
export interface Protocol {
  /** A message between nodes. */
  message: unknown;
  /** A client request, after the host has validated and mapped the HTTP request. */
  request: unknown;
  /** A response to a client, before the host maps it to HTTP. */
  response: unknown;
  /** The names of the timers. */
  timer: string;
  /** A journal record. */
  record: unknown;
  /** The state that a node exposes to invariants, GET /status and reports. */
  status: unknown;
}

/** An input to a core. `start` is the first event of every incarnation. */
export type NodeEvent<P extends Protocol> =
  | { readonly kind: 'start' }
  | { readonly kind: 'message'; readonly from: NodeId; readonly message: P['message'] }
  | { readonly kind: 'request'; readonly id: RequestId; readonly request: P['request'] }
  | { readonly kind: 'timeout'; readonly timer: P['timer'] };

/** The time of a step, read once after its event is dequeued (the node may have been paused since it arrived). */
export interface Now {
  /** Milliseconds since an arbitrary origin; never goes back within an incarnation. */
  readonly monotonicMs: number;
  /** Milliseconds since the epoch; a fault may move it. */
  readonly wallMs: number;
}

/** The effects of one step. Order within a batch is not significant; the host laws define the ordering. */
export interface Effects<P extends Protocol> {
  /** Records to append. They are durable before any output of this or a later batch is released. */
  readonly journal: readonly P['record'][];
  /** If present, atomically replaces the whole journal before this batch's `journal` is appended. */
  readonly compacted?: readonly P['record'][];
  readonly sends: readonly { readonly to: NodeId; readonly message: P['message'] }[];
  readonly replies: readonly { readonly id: RequestId; readonly response: P['response'] }[];
  /** Setting a timer replaces the pending one of that name; `null` cancels it. */
  readonly timers: readonly { readonly timer: P['timer']; readonly delayMs: number | null }[];
  /** Names of notable events in this step (an election, a truncation, …), counted by the host. */
  readonly probes: readonly string[];
  /** The decisions of this step, one short line each, for the node's log. Absent if there are none. */
  readonly decisions?: readonly string[];
}

export interface ProtocolCore<P extends Protocol> {
  step(event: NodeEvent<P>, now: Now): Effects<P>;
  /**
   * An immutable view of the state after the last step. Hosts hold it until the step is released while the core keeps
   * running, so nothing that it references may change. Must be cheap, because the simulator calls it after every
   * step. Returning the same object as before signals that nothing has changed.
   */
  status(): P['status'];
}
