/**
 * Requests from sessions that have seen more than this node has applied. They are served once the node catches up, or
 * fail with a definite error after a timeout. All have the same timeout, so the oldest expires first.
 */
import type { RequestId } from '../../harness/base/ids.ts';
import type { Outbox } from '../kernel/outbox.ts';
import type { CausalProtocol, Request } from './messages.ts';

interface Waiter {
  readonly id: RequestId;
  readonly request: Request;
  readonly deadlineMs: number;
}

/** Hosts round times, so a timer may fire slightly early. It must not be set again with a zero delay. */
const delayMsMin = 1;
/** The maximum number of waiting requests. Further requests are rejected. */
const waitingMax = 1000;

export class Waiting {
  private waiters: readonly Waiter[] = [];
  private readonly timeoutMs: number;
  private readonly out: Outbox<CausalProtocol>;

  constructor(timeoutMs: number, out: Outbox<CausalProtocol>) {
    this.timeoutMs = timeoutMs;
    this.out = out;
  }

  get size(): number {
    return this.waiters.length;
  }

  add(id: RequestId, request: Request, nowMs: number): void {
    if (this.size >= waitingMax || this.timeoutMs === 0) {
      this.reject(id);
      return;
    }
    if (this.size === 0) this.out.setTimer('wait', this.timeoutMs);
    this.waiters = [...this.waiters, { id, request, deadlineMs: nowMs + this.timeoutMs }];
    this.out.probe('session-waits');
  }

  /** Removes and returns the requests that can now be served. O(waiting). */
  take(isReady: (request: Request) => boolean): readonly Waiter[] {
    const ready = this.waiters.filter(({ request }) => isReady(request));
    if (ready.length > 0) this.waiters = this.waiters.filter((waiter) => !ready.includes(waiter));
    return ready;
  }

  /** Rejects expired requests. There may be none, if the timer was set for a request that has since been served. */
  giveUp(nowMs: number): void {
    for (const { id, deadlineMs } of this.waiters) if (deadlineMs <= nowMs) this.reject(id);
    this.waiters = this.waiters.filter(({ deadlineMs }) => deadlineMs > nowMs);
    const [oldest] = this.waiters;
    if (oldest !== undefined) this.out.setTimer('wait', Math.max(delayMsMin, oldest.deadlineMs - nowMs));
  }

  private reject(id: RequestId): void {
    this.out.probe('session-refused');
    const why = 'this node has not caught up with the session';
    this.out.log(`refused a request: ${why}`);
    this.out.reply(id, { type: 'refused', error: 'temporarily-unavailable', why });
  }
}
