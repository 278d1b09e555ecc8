/**
 * On-demand transfer of rights (Balegas et al. 2015, §4.2). A decrement that exceeds the local rights waits while the
 * replica requests more from its peers. Each peer transfers as much of the shortfall as it can, and returns its state
 * of the counter. A lost message loses no rights, because the transfer is part of the sender's state, which
 * anti-entropy also delivers.
 */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import { nodeNumber } from '../../harness/base/ids.ts';
import type { Outbox } from '../kernel/outbox.ts';
import {
  boundedCounter,
  grantRights,
  insufficientRights,
  rightsOf,
  type BoundedCounterState,
} from './boundedCounter.ts';
import type { CrdtProtocol, Message } from './messages.ts';
import type { Objects } from './objects.ts';
import { netOf } from './pnCounter.ts';
import type { Rejection } from './dataType.ts';
import type { Rules } from './rules.ts';

/** How long a decrement waits for rights. Shorter than the clients' request timeout. */
const rightsTimeoutMs = 250;
/** The maximum number of waiting decrements. Further requests are rejected. */
const waitingMax = 1000;

interface Waiting {
  readonly key: string;
  readonly amount: number;
  readonly deadlineMs: number;
  /** The peers that have not responded yet. */
  readonly asked: Set<NodeId>;
}

export interface EscrowParts {
  readonly self: number;
  readonly peers: readonly NodeId[];
  readonly objects: Objects;
  readonly rules: Rules;
  readonly out: Outbox<CrdtProtocol>;
  /** Retries the decrement. Responds and returns true if the rights now suffice. */
  retry(id: RequestId, key: string, amount: number): boolean;
}

export class Escrow {
  private readonly parts: EscrowParts;
  /** In the order of their deadlines. */
  private readonly waiting = new Map<RequestId, Waiting>();

  constructor(parts: EscrowParts) {
    this.parts = parts;
  }

  get size(): number {
    return this.waiting.size;
  }

  /** Queues a decrement and requests rights from all peers. It takes effect only if enough rights arrive. */
  park(id: RequestId, key: string, amount: number, nowMs: number): void {
    const { peers, out } = this.parts;
    if (this.waiting.size >= waitingMax || peers.length === 0) {
      out.reply(id, { type: 'refused', ...this.rejectionOf(key, amount) });
      return;
    }
    if (this.waiting.size === 0) out.setTimer('patience', rightsTimeoutMs);
    this.waiting.set(id, { key, amount, deadlineMs: nowMs + rightsTimeoutMs, asked: new Set(peers) });
    for (const peer of peers)
      out.send(peer, { type: 'rights-wanted', key, amount, state: this.stateOf(key) });
    out.probe('rights-asked');
  }

  /** Transfers up to the requester's shortfall, and always responds with the counter's state. */
  onRightsRequest(from: NodeId, { key, amount, state }: Extract<Message, { type: 'rights-wanted' }>): void {
    const { self, objects, rules, out } = this.parts;
    objects.absorb([[key, state]]);
    const known = this.stateOf(key);
    const recipient = nodeNumber(from) - 1;
    const transfer = grantRights(known, self, recipient, amount - rightsOf(known, recipient));
    if (transfer === null) {
      out.send(from, { type: 'rights', key, state: known });
      return;
    }
    const after = boundedCounter.merge(known, transfer);
    if (rules.recordsTransfers) objects.take(key, after, transfer);
    out.send(from, { type: 'rights', key, state: after });
    out.probe('rights-given');
    out.log(`gave ${from} rights to ${key}`);
  }

  onRights(from: NodeId, { key, state }: Extract<Message, { type: 'rights' }>): void {
    this.parts.objects.absorb([[key, state]]);
    for (const [id, waiting] of this.waiting) {
      if (waiting.key !== key) continue;
      waiting.asked.delete(from);
      if (this.parts.retry(id, key, waiting.amount)) this.waiting.delete(id);
      else if (waiting.asked.size === 0) this.reject(id, waiting);
    }
  }

  /** Retries each decrement that has reached its deadline, and rejects it if rights are still lacking. */
  onDeadline(nowMs: number): void {
    for (const [id, waiting] of this.waiting) {
      if (waiting.deadlineMs > nowMs) {
        this.parts.out.setTimer('patience', Math.ceil(waiting.deadlineMs - nowMs));
        return;
      }
      if (this.parts.retry(id, waiting.key, waiting.amount)) this.waiting.delete(id);
      else this.reject(id, waiting);
    }
  }

  private reject(id: RequestId, { key, amount }: Waiting): void {
    this.waiting.delete(id);
    this.parts.out.reply(id, { type: 'refused', ...this.rejectionOf(key, amount) });
  }

  private rejectionOf(key: string, amount: number): Rejection {
    const left = netOf(this.stateOf(key));
    if (left >= amount) return insufficientRights;
    return {
      error: 'precondition-failed',
      why: `the amount exceeds the counter's value (${left}) on this replica`,
    };
  }

  /** The cast is safe, because escrow is used only for bounded counters. */
  private stateOf(key: string): BoundedCounterState {
    return this.parts.objects.stateOf(key) as BoundedCounterState;
  }
}
