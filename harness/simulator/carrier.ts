/**
 * Delivers node messages that travel as requests (`carried` in nodes/kernel/model.ts), as the real host does. The
 * request crosses the link to the peer, which handles it like a client request, and the response crosses the link
 * back. Either may be lost, delayed or duplicated. Each message completes exactly once, with its response or with
 * null.
 */
import type { NodeId } from '../base/ids.ts';
import type { WireResponse, WireRequest } from '../contract/wire.ts';
import type { Leg } from '../contract/latency.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import type { SimHost } from './host.ts';
import type { SimNetwork } from './network.ts';
import type { Scheduler } from './scheduler.ts';

export interface CarrierParts {
  readonly network: SimNetwork;
  readonly legOf: (from: SimHost, message: unknown) => Leg;
  readonly scheduler: Scheduler;
  /** Undefined if the node does not exist. */
  readonly hostOf: (node: NodeId) => SimHost | undefined;
  /** Delivers a request to a node as if it came from a client. Calls `respond` at most once. */
  readonly arrive: (host: SimHost, request: WireRequest, respond: (outcome: WireOutcome) => void) => void;
}

/** The same as in the real host. */
const timeoutMinMs = 1000;

export class SimCarrier {
  private readonly parts: CarrierParts;

  constructor(parts: CarrierParts) {
    this.parts = parts;
  }

  /** Sends the message as a request if the model says so. Returns false for an ordinary message. */
  trySend(from: SimHost, to: NodeId, message: unknown): boolean {
    const request = from.model.carried?.(message) ?? null;
    if (request !== null) this.send(from, to, message, request);
    return request !== null;
  }

  private send(from: SimHost, to: NodeId, message: unknown, request: WireRequest): void {
    const { network, legOf, scheduler, hostOf, arrive } = this.parts;
    const complete = this.completionOf(from, to, message);
    const respond = (response: WireResponse | null): void => {
      network.dispatch(to, from.id, response, () => complete(response));
    };
    scheduler.after(1000 * Math.max(timeoutMinMs, from.carriedTimeoutMs), () => complete(null));
    const onArrival = (): void => {
      const host = hostOf(to);
      if (host !== undefined) arrive(host, request, (outcome) => respond(responseOf(outcome)));
    };
    network.dispatch(from.id, to, request, onArrival, legOf(from, message));
  }

  /** Returns a callback that reports the outcome to the sending core: only once, and never to a later incarnation. */
  private completionOf(
    sender: SimHost,
    to: NodeId,
    message: unknown,
  ): (response: WireResponse | null) => void {
    const { model, incarnation } = sender;
    let isDone = false;
    return (response) => {
      if (isDone) return;
      isDone = true;
      if (sender.incarnation !== incarnation) return;
      const result = model.onResponse?.(message, response) ?? null;
      if (result !== null) sender.message(to, result);
    };
  }
}

/** A refused or broken connection becomes null, which travels back over the link like a response. */
function responseOf(outcome: WireOutcome): WireResponse | null {
  if (outcome.kind !== 'answer' || outcome.body === undefined) return null;
  return { status: outcome.status, body: outcome.body };
}
