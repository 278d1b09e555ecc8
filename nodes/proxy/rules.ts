/**
 * The proxy's decisions, each a small named function. The core makes these decisions only through the rules, so a
 * planted bug (bugs.ts) just overrides a rule.
 */
import type { ErrorName } from '../../harness/contract/errors.ts';
import type { WireRequest } from '../../harness/contract/wire.ts';
import type { LeaderInfo } from './messages.ts';

export interface Rules {
  /** A write with an unknown outcome may be retried only if the nodes deduplicate it by its Request-Id. */
  mayResend(request: WireRequest, resend: boolean): boolean;
  /** The request to forward. It keeps its Request-Id, so that nodes can deduplicate it. */
  toForward(request: WireRequest): WireRequest;
  /**
   * The error for a write that the proxy gives up on. It is definite only if the write was never sent. Even if every attempt
   * was rejected, the network may have duplicated one, and the copy may arrive once its node has become the leader.
   */
  errorOfWrite(wasSent: boolean): ErrorName;
  /** Whether a reported leader supersedes the known one. The higher term wins, whichever node reported it. */
  supersedes(reported: LeaderInfo, known: LeaderInfo | null): boolean;
}

export const correctRules: Rules = {
  mayResend: ({ requestId }, resend) => resend && requestId !== undefined,
  toForward: (request) => request,
  errorOfWrite: (wasSent) => (wasSent ? 'timeout' : 'temporarily-unavailable'),
  supersedes: (reported, known) => known === null || reported.term > known.term,
};
