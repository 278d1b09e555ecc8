/**
 * Requests that the run itself sends alongside client traffic: leader polls, recovery probes and membership changes.
 * At most one request per purpose is in flight, and long-overdue requests are abandoned. They are not part of the
 * history.
 */
import type { NodeId } from '../base/ids.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { WireOutcome } from '../contract/runtime.ts';

/** Sends a request and returns the id under which its outcome is reported. */
export type Send = (node: NodeId, request: WireRequest, timeoutMs: number) => number;

export interface BackgroundRequest {
  /** No other request with the same purpose is sent while this one is in flight. */
  readonly purpose: string;
  readonly node: NodeId;
  readonly request: WireRequest;
  readonly timeoutMs: number;
  readonly onOutcome: (outcome: WireOutcome) => void;
}

export class BackgroundRequests {
  private readonly send: Send;
  private readonly inFlight = new Map<number, BackgroundRequest>();
  /** The in-flight request for each purpose. */
  private readonly purposes = new Map<string, { readonly id: number; readonly overdueNs: number }>();

  constructor(send: Send) {
    this.send = send;
  }

  isOpen(purpose: string, nowNs: number): boolean {
    const latest = this.purposes.get(purpose);
    if (latest === undefined) return false;
    if (nowNs <= latest.overdueNs) return true;
    this.close(latest.id);
    return false;
  }

  /** Sends the request, unless one with the same purpose is in flight. */
  request(pending: BackgroundRequest, nowNs: number): void {
    if (this.isOpen(pending.purpose, nowNs)) return;
    const id = this.send(pending.node, pending.request, pending.timeoutMs);
    this.inFlight.set(id, pending);
    this.purposes.set(pending.purpose, { id, overdueNs: nowNs + 2 * pending.timeoutMs * 1e6 });
  }

  /** Delivers an outcome. Outcomes of abandoned or unknown requests are ignored. */
  onOutcome(id: number, outcome: WireOutcome): void {
    this.close(id)?.onOutcome(outcome);
  }

  private close(id: number): BackgroundRequest | undefined {
    const pending = this.inFlight.get(id);
    if (pending === undefined) return undefined;
    this.inFlight.delete(id);
    this.purposes.delete(pending.purpose);
    return pending;
  }
}
