/**
 * The proxy forwards each request to a suitable node and relays the response. Writes go to the leader, and the
 * `reads` option routes reads. A rejected attempt is retried on another node. An attempt with an unknown outcome is
 * retried only if that is safe: always for reads, and for writes only with a Request-Id that the nodes deduplicate
 * (Ongaro §6.3). Every request eventually gets a response.
 *
 * Requests are forwarded as messages, so proxies run in the simulator, their links can be cut, and nodes need not
 * know about them.
 */
import { assert, assertNever } from '../../harness/base/assert.ts';
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import type { CoreInit } from '../kernel/model.ts';
import { Outbox } from '../kernel/outbox.ts';
import type { Effects, NodeEvent, Now, ProtocolCore } from '../kernel/protocol.ts';
import { errorResponse, type WireResponse, type WireRequest } from '../../harness/contract/wire.ts';
import { classifyResponse } from './responses.ts';
import { rulesOf } from './bugs.ts';
import { Lanes, nextId, type Lane } from './lanes.ts';
import type { Message, ProxyProtocol, Request, Status, Timer } from './messages.ts';
import { ClusterView } from './clusterView.ts';
import { parseOptions, type ProxyOptions } from './options.ts';
import type { Rules } from './rules.ts';

/** A pending client request. */
interface PendingRequest {
  readonly id: RequestId;
  readonly isRead: boolean;
  readonly request: WireRequest;
  readonly lane: Lane | null;
  readonly sinceMs: number;
  /** The current attempt, or null during backoff. */
  attempt: number | null;
  /** When the attempt times out or the backoff ends. */
  dueMs: number;
  /** The number of failed attempts. */
  failures: number;
  /** Whether any attempt was made. */
  wasSent: boolean;
  /** Whether any attempt ended without a definite response. */
  isUnclear: boolean;
  /** The leader named in the last rejection. */
  hint: NodeId | null;
}

/** The maximum number of pending requests. Further requests are rejected. */
const pendingMax = 256;
const backoffMinMs = 5;
const backoffMaxMs = 80;

export class ProxyCore implements ProtocolCore<ProxyProtocol> {
  private readonly self: NodeId;
  private readonly options: ProxyOptions;
  private readonly rules: Rules;
  private readonly nodes: readonly NodeId[];
  private readonly known: ClusterView;
  private readonly incarnation: number;
  /** Created on the `start` event, because it needs the time. */
  private lanes: Lanes | undefined;
  private readonly out = new Outbox<ProxyProtocol>();
  private readonly open = new Map<RequestId, PendingRequest>();
  /** Attempts in flight, including those of requests that have already completed. */
  private readonly attempts = new Map<number, { readonly node: NodeId; readonly id: RequestId }>();
  private readonly polled = new Set<NodeId>();
  private lastAttempt = 0;
  private nowMs = 0;
  /** When the sweep timer fires, or null if it is not set. */
  private sweepMs: number | null = null;

  constructor({ self, peers, options, bug, incarnation }: CoreInit<ProxyProtocol>) {
    assert(
      incarnation !== undefined,
      'a proxy needs an incarnation to keep request ids unique across restarts',
    );
    this.self = self;
    this.options = parseOptions(options);
    this.rules = rulesOf(bug);
    this.nodes = peers;
    this.known = new ClusterView(peers, this.rules);
    this.incarnation = incarnation;
  }

  step(event: NodeEvent<ProxyProtocol>, now: Now): Effects<ProxyProtocol> {
    this.nowMs = now.monotonicMs;
    switch (event.kind) {
      case 'start':
        this.lanes = new Lanes(this.self, this.incarnation, now.wallMs);
        this.poll();
        break;
      case 'message':
        this.onMessage(event.from, event.message);
        break;
      case 'request':
        this.onRequest(event.id, event.request);
        break;
      case 'timeout':
        this.onTimeout(event.timer);
        break;
      default:
        assertNever(event);
    }
    return this.out.drain();
  }

  status(): Status {
    const { leading, latestTerm } = this.known;
    return {
      role: 'proxy',
      leader: leading?.leader ?? null,
      term: leading?.term ?? 0,
      latestTerm,
      open: this.open.size,
    };
  }

  private onMessage(from: NodeId, message: Message): void {
    switch (message.type) {
      case 'answered':
        this.onResponse(message.attempt, message.answer);
        return;
      case 'leads':
        this.polled.delete(from);
        if (message.said !== null) this.known.onLeaderInfo(message.said);
        return;
      // These are sent to nodes as client requests, so a proxy never receives them as messages.
      case 'pass-on':
      case 'who-leads':
        return;
      default:
        assertNever(message);
    }
  }

  private onRequest(id: RequestId, incoming: Request): void {
    if (incoming.type === 'malformed') {
      this.out.reply(id, errorResponse('malformed-request', incoming.why, { problems: [incoming.why] }));
      return;
    }
    if (this.open.size >= pendingMax) {
      this.out.reply(id, errorResponse('temporarily-unavailable', 'too many pending requests'));
      return;
    }
    const { isRead, request } = incoming;
    const lane = isRead || request.requestId !== undefined ? null : (this.lanes?.take() ?? null);
    const open: PendingRequest = {
      id,
      isRead,
      request: lane === null ? request : { ...request, requestId: nextId(lane) },
      lane,
      sinceMs: this.nowMs,
      attempt: null,
      dueMs: this.nowMs,
      failures: 0,
      wasSent: false,
      isUnclear: false,
      hint: null,
    };
    this.open.set(id, open);
    this.sendAttempt(open);
  }

  private onTimeout(timer: Timer): void {
    if (timer === 'poll') this.poll();
    else this.sweep();
  }

  /** Queries each node for the leader, unless a query to that node is still outstanding. */
  private poll(): void {
    for (const node of this.nodes) {
      if (this.polled.has(node)) continue;
      this.polled.add(node);
      this.out.send(node, { type: 'who-leads' });
    }
    this.out.setTimer('poll', this.options.pollMs);
  }

  /** Makes the next attempt, or waits until a node is free. */
  private sendAttempt(open: PendingRequest): void {
    const { known, options } = this;
    const node = open.hint ?? (open.isRead ? known.reader(options.reads, this.nowMs) : known.leader());
    open.hint = null;
    if (node === null || !known.isFree(node)) {
      this.backOff(open);
      return;
    }
    open.attempt = ++this.lastAttempt;
    open.wasSent = true;
    this.attempts.set(open.attempt, { node, id: open.id });
    known.sent(node, 1);
    this.out.send(node, {
      type: 'pass-on',
      attempt: open.attempt,
      request: this.rules.toForward(open.request),
    });
    this.wakeAt(open, this.nowMs + options.attemptMs);
  }

  private onResponse(number: number, response: WireResponse | null): void {
    const attempt = this.attempts.get(number);
    if (attempt === undefined) return;
    this.attempts.delete(number);
    const { node, id } = attempt;
    this.known.sent(node, -1);
    if (response === null) this.known.failed(node, this.nowMs);
    else this.known.onResponse(node);
    const open = this.open.get(id);
    if (open === undefined) return;
    const outcome = classifyResponse(response);
    // A late response to an earlier attempt is still a valid response to the request.
    if (outcome.kind === 'final') this.respond(open, outcome.answer);
    else if (open.attempt !== number) return;
    else if (outcome.kind === 'refused') this.onRejected(open, node, outcome.leader);
    else this.onUnknown(open);
  }

  private onRejected(open: PendingRequest, node: NodeId, leader: NodeId | null): void {
    open.failures += 1;
    const isRedirect = leader !== null && leader !== node && this.nodes.includes(leader);
    if (isRedirect) open.hint = leader;
    else this.known.failed(node, this.nowMs);
    // Follow only the first redirect immediately, so that two nodes naming each other cause no tight loop.
    if (isRedirect && open.failures === 1) this.sendAttempt(open);
    else this.backOff(open);
    this.poll();
  }

  /** Handles an attempt whose outcome is unknown. */
  private onUnknown(open: PendingRequest): void {
    open.failures += 1;
    open.isUnclear = true;
    this.poll();
    if (open.isRead || this.rules.mayResend(open.request, this.options.resend)) {
      this.out.probe('attempt-repeated');
      this.backOff(open);
    } else this.giveUp(open);
  }

  private backOff(open: PendingRequest): void {
    open.attempt = null;
    const backoffMs = Math.min(backoffMaxMs, backoffMinMs * 2 ** Math.min(10, open.failures));
    this.wakeAt(open, this.nowMs + backoffMs);
  }

  /** Schedules the request to be revisited at `atMs`, or at its deadline if that is earlier. */
  private wakeAt(open: PendingRequest, atMs: number): void {
    open.dueMs = Math.min(atMs, open.sinceMs + this.options.patienceMs);
    if (this.sweepMs !== null && this.sweepMs <= open.dueMs) return;
    this.sweepMs = open.dueMs;
    // Round up to whole milliseconds. A timer that fires slightly early would be set again forever.
    this.out.setTimer('sweep', Math.max(1, Math.ceil(open.dueMs - this.nowMs)));
  }

  private sweep(): void {
    this.sweepMs = null;
    for (const open of [...this.open.values()]) {
      if (open.dueMs > this.nowMs) this.wakeAt(open, open.dueMs);
      else this.onDue(open);
    }
  }

  /** Handles the end of a backoff, an attempt timeout or the request's deadline. */
  private onDue(open: PendingRequest): void {
    const isExpired = this.nowMs - open.sinceMs >= this.options.patienceMs;
    const awaited = open.attempt === null ? undefined : this.attempts.get(open.attempt);
    if (awaited !== undefined) {
      this.known.failed(awaited.node, this.nowMs);
      open.isUnclear = true;
    }
    if (isExpired) this.giveUp(open);
    else if (awaited === undefined) this.sendAttempt(open);
    else this.onUnknown(open);
  }

  private giveUp(open: PendingRequest): void {
    const name = open.isRead ? 'temporarily-unavailable' : this.rules.errorOfWrite(open.wasSent);
    this.respond(open, errorResponse(name, `${this.self} ${whyGivenUp(open)}`));
  }

  private respond(open: PendingRequest, answer: WireResponse): void {
    this.open.delete(open.id);
    if (open.lane !== null) this.lanes?.release(open.lane);
    this.out.reply(open.id, answer);
  }
}

function whyGivenUp({ isUnclear, isRead, wasSent }: PendingRequest): string {
  if (isUnclear) return 'timed out waiting for a definite response';
  if (wasSent && !isRead) return 'found no node that accepted the write, but a copy may still take effect';
  return 'found no node that could serve the request';
}
