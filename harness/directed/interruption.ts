/**
 * One operation with faults inside it. A breakpoint stops the traffic of the operation's node at a message boundary; the
 * faults are then injected like any others, so the history shows when they took effect.
 */
import { breakpointEvent, type Breakpoint, type BreakpointHit } from '../contract/breakpoint.ts';
import { record } from '../run/actions.ts';
import type { DirectedRun } from '../run/director.ts';
import { sleep, waitUntil, type Waits } from '../run/waits.ts';

/** If `after` is null, or if the operation completes first, the faults follow the response. */
export interface Interruption extends Breakpoint {
  readonly invoke: () => void;
  readonly hasCompleted: () => boolean;
  /** Starts or stops the faults. */
  readonly changes: Waits;
  /** Null if faults only end, which the history does not record as an interruption. */
  readonly operation: Pick<BreakpointHit, 'f' | 'key'> | null;
}

/** Time for late messages from the previous operation to arrive, so that they are not counted. */
const drainMs = 50;
/** Time for the receiver to act on the last message that was delivered. */
const reactionMs = 25;
/** Time for the program to give up and respond. After that, the operation is concurrent with the following steps. */
const responseMs = 2_000;

export function* playInterrupted(run: DirectedRun, interruption: Interruption): Waits {
  const { port, breakpoint } = run;
  const { node, after, invoke, hasCompleted, changes, operation } = interruption;
  yield* sleep(port, drainMs);
  breakpoint.set({ node, after });
  yield* waitUntil(port, () => breakpoint.isSet);
  invoke();
  yield* waitUntil(port, () => hasCompleted() || breakpoint.hit !== undefined);
  yield* waitUntil(port, hasCompleted, port.inMs(reactionMs));
  yield* changes;
  // The response to the client can overtake the report of the message, but the report of a fault cannot.
  const { hit } = breakpoint;
  if (hit !== undefined && operation !== null)
    record(run, { f: breakpointEvent, value: { ...hit, ...operation } });
  breakpoint.clear();
  yield* waitUntil(port, hasCompleted, port.inMs(responseMs));
}
