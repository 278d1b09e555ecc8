/**
 * Delivers node messages that travel as requests (`carried` in nodes/kernel/model.ts), as the real host does. The
 * request crosses the link to the peer, which handles it like a client request, and the response crosses the link
 * back. Either may be lost, delayed or duplicated. Each message completes exactly once, with its response or with
 * null.
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { WireAnswer, WireRequest } from '../../../nodes/kernel/wire.ts';
import type { Leg } from '../../contract/latency.ts';
import type { WireOutcome } from '../../contract/world.ts';
import type { SimHost } from './host.ts';
import type { SimNetwork } from './network.ts';
import type { Scheduler } from './scheduler.ts';

export interface CarrierParts {
  readonly network: SimNetwork;
  readonly legOf: (from: SimHost, message: unknown) => Leg;
  readonly scheduler: Scheduler;
  /** Undefined if the node does not exist. */
  readonly hostOf: (node: NodeId) => SimHost | undefined;
  /** Delivers a request to a node as if it came from a client. Calls `back` at most once. */
  readonly arrive: (host: SimHost, request: WireRequest, back: (outcome: WireOutcome) => void) => void;
}

/** The same timeout as in the real host. */
const timeoutUs = 1_000_000;

export class SimCarrier {
  private readonly parts: CarrierParts;

  constructor(parts: CarrierParts) {
    this.parts = parts;
  }

  /** Sends the message as a request if the model says so. Returns false for an ordinary message. */
  takes(from: SimHost, to: NodeId, message: unknown): boolean {
    const request = from.model.carried?.(message) ?? null;
    if (request !== null) this.ask(from, to, message, request);
    return request !== null;
  }

  private ask(from: SimHost, to: NodeId, message: unknown, request: WireRequest): void {
    const { network, legOf, scheduler, hostOf, arrive } = this.parts;
    const end = this.endOf(from, to, message);
    const back = (answer: WireAnswer | null): void => {
      network.dispatch(to, from.id, answer, () => end(answer));
    };
    scheduler.after(timeoutUs, () => end(null));
    const onArrival = (): void => {
      const host = hostOf(to);
      if (host !== undefined) arrive(host, request, (outcome) => back(answerOf(outcome)));
    };
    network.dispatch(from.id, to, request, onArrival, legOf(from, message));
  }

  /** Returns a callback that reports the outcome to the sending core: only once, and never to a later incarnation. */
  private endOf(sender: SimHost, to: NodeId, message: unknown): (answer: WireAnswer | null) => void {
    const { model, incarnation } = sender;
    let isOver = false;
    return (answer) => {
      if (isOver) return;
      isOver = true;
      if (sender.incarnation !== incarnation) return;
      const told = model.answered?.(message, answer) ?? null;
      if (told !== null) sender.message(to, told);
    };
  }
}

/** A refused or broken connection becomes null, which travels back over the link like a response. */
function answerOf(outcome: WireOutcome): WireAnswer | null {
  if (outcome.kind !== 'answer' || outcome.body === undefined) return null;
  return { status: outcome.status, body: outcome.body };
}
