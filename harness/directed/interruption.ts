/**
 * One operation with faults inside it. A breakpoint stops the traffic of the operation's node at a message boundary; the
 * faults are then injected like any others, so the history shows when they took effect.
 */
import type { NodeId } from '../base/ids.ts';
import {
  breakpointEvent,
  type Boundary,
  type BreakpointHit,
  type ObservedMessage,
} from '../contract/breakpoint.ts';
import type { BreakpointReport } from '../contract/runtime.ts';
import type { DirectedRun, Next } from '../run/director.ts';
import type { RetryingOperation } from './retryingOperation.ts';
import { waitUntil, type Waits } from '../run/waits.ts';

export interface InterruptionOptions {
  readonly run: DirectedRun;
  /** The operation, not yet invoked. */
  readonly asking: RetryingOperation;
  /** Null if faults only end, which the history does not record as an interruption. */
  readonly operation: Pick<BreakpointHit, 'f' | 'key'> | null;
  readonly node: NodeId;
  /** If null, or if the operation completes first, the faults follow the response. */
  readonly after: Boundary | null;
  /** Each starts or stops one fault. */
  readonly faults: readonly (() => void)[];
}

/** Time for late messages from the previous operation to arrive, so that they are not counted. */
const drainMs = 50;
/** Time for the receiver to act on the last message that was delivered. */
const reactionMs = 25;
/** Time for the program to give up and respond. After that, the operation is concurrent with the following steps. */
const responseMs = 2_000;

export class Interruption {
  /** The messages that were delivered between the invocation and the faults. */
  readonly messages: ObservedMessage[] = [];
  readonly operation: RetryingOperation;
  private readonly options: InterruptionOptions;
  private readonly waits: Waits = this.steps();
  private isBreakpointSet = false;

  constructor(options: InterruptionOptions) {
    this.options = options;
    this.operation = options.asking;
  }

  get isRecording(): boolean {
    return this.options.after === null;
  }

  proceed(): Next {
    return this.waits.next().value ?? 'done';
  }

  onReport(report: BreakpointReport): void {
    if (report.kind === 'breakpoint-set') this.isBreakpointSet = true;
    else if (this.isBreakpointSet) this.messages.push(report.message);
  }

  private get hit(): ObservedMessage | undefined {
    const { after } = this.options;
    return this.messages.find(
      ({ direction, count }) => direction === after?.direction && count === after.count,
    );
  }

  private *steps(): Waits {
    const { run, asking, operation, node, after, faults } = this.options;
    const { port, clients } = run;
    yield* waitUntil(port, () => false, port.inMs(drainMs));
    port.setBreakpoint({ node, after });
    yield* waitUntil(port, () => this.isBreakpointSet);
    asking.proceed(port.nowNs);
    yield* waitUntil(port, () => asking.hasCompleted || this.hit !== undefined);
    yield* waitUntil(port, () => asking.hasCompleted, port.inMs(reactionMs));
    for (const change of faults) {
      change();
      yield* waitUntil(port, () => !run.faults.isBusy);
    }
    // The response to the client can overtake the report of the message, but the report of a fault cannot.
    const { hit } = this;
    if (hit !== undefined && operation !== null)
      clients.recordNemesis({ f: breakpointEvent, value: { ...hit, ...operation } }, port.nowNs);
    port.clearBreakpoint();
    yield* waitUntil(port, () => asking.hasCompleted, port.inMs(responseMs));
  }
}
