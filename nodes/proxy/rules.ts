/**
 * The proxy's decisions, each a small named function. The core makes these decisions only through the rules, so a
 * planted bug (bugs.ts) just overrides a rule.
 */
import type { ErrorName } from '../kernel/errors.ts';
import type { WireRequest } from '../kernel/wire.ts';
import type { Leading } from './messages.ts';

export interface Rules {
  /** A write with an unknown outcome may be retried only if the nodes deduplicate it by its Request-Id. */
  mayResend(request: WireRequest, resend: boolean): boolean;
  /** The request to forward. It keeps its Request-Id, so that nodes can deduplicate it. */
  passedOn(request: WireRequest): WireRequest;
  /** The error for a write that the proxy gives up on. It is definite only if no attempt can have taken effect. */
  errorOfWrite(isUnclear: boolean): ErrorName;
  /** Whether a reported leader supersedes the known one. The higher term wins, whichever node reported it. */
  isNews(said: Leading, known: Leading | null): boolean;
}

export const correctRules: Rules = {
  mayResend: ({ requestId }, resend) => resend && requestId !== undefined,
  passedOn: (request) => request,
  errorOfWrite: (isUnclear) => (isUnclear ? 'timeout' : 'temporarily-unavailable'),
  isNews: (said, known) => known === null || said.term > known.term,
};
