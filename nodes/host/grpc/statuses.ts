/**
 * Maps error responses to and from gRPC statuses. The kernel's error code is sent in the `code` trailer, because a
 * status alone does not show whether the call took effect, and gRPC libraries generate some statuses themselves.
 */
import { errorKinds, type ErrorName } from '../../../harness/contract/errors.ts';
import type { Json } from '../../../harness/base/json.ts';
import type { WireResponse } from '../../../harness/contract/wire.ts';

export const statuses = {
  OK: 0,
  CANCELLED: 1,
  UNKNOWN: 2,
  INVALID_ARGUMENT: 3,
  DEADLINE_EXCEEDED: 4,
  NOT_FOUND: 5,
  ALREADY_EXISTS: 6,
  PERMISSION_DENIED: 7,
  RESOURCE_EXHAUSTED: 8,
  FAILED_PRECONDITION: 9,
  ABORTED: 10,
  OUT_OF_RANGE: 11,
  UNIMPLEMENTED: 12,
  INTERNAL: 13,
  UNAVAILABLE: 14,
  DATA_LOSS: 15,
  UNAUTHENTICATED: 16,
} as const;
export type StatusName = keyof typeof statuses;

/** The status and trailers of a failed call. */
export interface GrpcError {
  readonly status: number;
  readonly message: string;
  /** Keyed by name: `code`, `leader`, `context`, `session`. */
  readonly trailers: Readonly<Record<string, string>>;
}

const statusOfError: Readonly<Record<ErrorName, StatusName>> = {
  timeout: 'DEADLINE_EXCEEDED',
  'node-not-found': 'NOT_FOUND',
  'not-supported': 'UNIMPLEMENTED',
  'temporarily-unavailable': 'UNAVAILABLE',
  'malformed-request': 'INVALID_ARGUMENT',
  crash: 'INTERNAL',
  abort: 'ABORTED',
  'key-does-not-exist': 'NOT_FOUND',
  'key-already-exists': 'ALREADY_EXISTS',
  'precondition-failed': 'FAILED_PRECONDITION',
  'txn-conflict': 'ABORTED',
};

/**
 * The equivalent HTTP status for classifying outcomes (harness/client/outcome.ts). Statuses that libraries generate
 * when a connection breaks, a message is too large or a handler throws must stay indefinite, like a 5xx.
 */
const httpStatusOf: Readonly<Record<StatusName, number>> = {
  OK: 200,
  CANCELLED: 500,
  UNKNOWN: 500,
  INVALID_ARGUMENT: 400,
  DEADLINE_EXCEEDED: 504,
  NOT_FOUND: 404,
  ALREADY_EXISTS: 409,
  PERMISSION_DENIED: 403,
  RESOURCE_EXHAUSTED: 429,
  FAILED_PRECONDITION: 409,
  ABORTED: 409,
  OUT_OF_RANGE: 400,
  UNIMPLEMENTED: 405,
  INTERNAL: 500,
  UNAVAILABLE: 503,
  DATA_LOSS: 500,
  UNAUTHENTICATED: 401,
};

const names = new Map<number, StatusName>(
  Object.entries(statuses).map(([name, status]) => [status, name as StatusName]),
);
const errorByCode = new Map<number, ErrorName>(errorKinds.map(({ code, name }) => [code, name]));

/** Converts an error response to a failed call. `tokens` holds the tokens that the client must pass back. */
export function grpcErrorOf(body: Json, tokens: Readonly<Record<string, string>>): GrpcError {
  const { error, code, leader } = (body ?? {}) as { readonly [name: string]: Json | undefined };
  const name = typeof code === 'number' ? errorByCode.get(code) : undefined;
  return {
    status: statuses[name === undefined ? 'UNKNOWN' : statusOfError[name]],
    message: wellFormed(typeof error === 'string' ? error : JSON.stringify(body)),
    trailers: {
      ...(typeof code === 'number' && { code: String(code) }),
      ...(typeof leader === 'string' && { leader }),
      ...tokens,
    },
  };
}

/** JSON allows lone surrogates, but encoding one in a header would throw. */
function wellFormed(text: string): string {
  return text.replace(/\p{Surrogate}/gu, '\ufffd');
}

/** Converts a failed call to the equivalent HTTP response. */
export function httpResponseOf({ status, message, trailers }: GrpcError): WireResponse {
  const { code, leader, context, session } = trailers;
  const name = names.get(status) ?? 'UNKNOWN';
  // Without a code, UNAVAILABLE is definite only if it names a leader, which libraries never do.
  const http = name === 'UNAVAILABLE' && leader !== undefined ? 421 : httpStatusOf[name];
  return {
    status: http,
    body: {
      error: message === '' ? name : `${name}: ${message}`,
      ...(code !== undefined && /^\d{1,9}$/.test(code) && { code: Number(code) }),
      ...(leader !== undefined && { leader }),
      ...(context !== undefined && { context }),
      ...(session !== undefined && { session }),
    },
  };
}
