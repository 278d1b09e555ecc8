/** Sets a run's one breakpoint (contract/breakpoint.ts), and keeps the messages that pass it. */
import type { Breakpoint, ObservedMessage } from '../contract/breakpoint.ts';
import type { BreakpointReport } from '../contract/runtime.ts';
import type { RuntimePort } from './runtimePort.ts';

/** `hit` is always among `heard`, and `heard` is empty unless `isSet`. Only `set` forgets messages, so they can be read after `clear`. */
export class BreakpointWatch {
  /** Those of the latest breakpoint, in order, with the silence before each. */
  heard: { readonly message: ObservedMessage; readonly silenceNs: number }[] = [];
  private readonly port: RuntimePort;
  private breakpoint: Breakpoint | undefined;
  /** When it took effect, or the last message passed. Before that, a message may belong to an earlier breakpoint. */
  private lastNs: number | undefined;

  constructor(port: RuntimePort) {
    this.port = port;
  }

  get isSet(): boolean {
    return this.lastNs !== undefined;
  }

  /** The message after which the node's traffic is held, from when it has passed until `clear`. */
  get hit(): ObservedMessage | undefined {
    const { direction, count } = this.breakpoint?.after ?? {};
    return this.heard.find(({ message }) => message.direction === direction && message.count === count)
      ?.message;
  }

  get lastReceived(): ObservedMessage | undefined {
    return this.heard.findLast(({ message }) => message.direction === 'received')?.message;
  }

  set(breakpoint: Breakpoint): void {
    this.breakpoint = breakpoint;
    this.heard = [];
    this.lastNs = undefined;
    this.port.setBreakpoint(breakpoint);
  }

  /** Releases the messages that are held. */
  clear(): void {
    if (this.breakpoint !== undefined) this.port.setBreakpoint(null);
    this.breakpoint = undefined;
  }

  onReport(report: BreakpointReport): void {
    const { nowNs } = this.port;
    if (report.kind !== 'breakpoint-set') {
      if (this.lastNs === undefined) return;
      this.heard.push({ message: report.message, silenceNs: nowNs - this.lastNs });
    }
    this.lastNs = nowNs;
  }
}
