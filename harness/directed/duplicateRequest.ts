/**
 * Sends a duplicate of a write, as a network or a retrying client would: the same request with the same Request-Id.
 * The duplicate is not recorded in the history, so the checkers catch a program that applies it again.
 */
import type { NodeId } from '../base/ids.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { Next } from '../run/director.ts';
import type { BackgroundRequests } from '../run/backgroundRequests.ts';

export interface DuplicateRequestOptions {
  readonly request: WireRequest;
  /** The target nodes, tried in turn until one acknowledges the request. */
  readonly nodes: readonly NodeId[];
  readonly deadlineNs: number;
  readonly requests: BackgroundRequests;
}

const purpose = 'repeat';
const pauseNs = 50e6;
const timeoutMs = 2_000;

export class DuplicateRequest {
  private readonly options: DuplicateRequestOptions;
  private attempts = 0;
  private nextNs = 0;
  private isAcknowledged = false;

  constructor(options: DuplicateRequestOptions) {
    this.options = options;
  }

  proceed(nowNs: number): Next {
    const { request, nodes, deadlineNs, requests } = this.options;
    if (this.isAcknowledged || nowNs >= deadlineNs) return 'done';
    if (requests.isOpen(purpose, nowNs)) return { untilNs: deadlineNs };
    if (nowNs < this.nextNs) return { untilNs: this.nextNs };
    const node = nodes[this.attempts++ % nodes.length];
    if (node === undefined) throw new RangeError('a retry needs at least one target node');
    this.nextNs = nowNs + pauseNs;
    const onOutcome: Parameters<BackgroundRequests['request']>[0]['onOutcome'] = (outcome) => {
      this.isAcknowledged = outcome.kind === 'answer' && outcome.status < 300;
    };
    requests.request({ purpose, node, request, timeoutMs, onOutcome }, nowNs);
    return { untilNs: deadlineNs };
  }
}
