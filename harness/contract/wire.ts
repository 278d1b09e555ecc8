/**
 * Client requests and responses as plain data. Real hosts send them over HTTP and the simulator passes them directly,
 * so both runtimes share each model's API mapping.
 */
import type { Json } from '../base/json.ts';
import { errorKind, type ErrorName } from './errors.ts';

/** Reference nodes use only the first two; external services may use the others. */
export type WireMethod = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

export interface WireRequest {
  readonly method: WireMethod | 'OPTIONS';
  /** Path with percent-encoded segments and an optional query: `/get/k%2F1`. */
  readonly path: string;
  /** `<client>/<n>`. All attempts of an operation carry the same id. */
  readonly requestId?: string;
  /** A read that asks what the node itself holds, so that a follower's log file may answer it. The mark is not sent. */
  readonly isOfOwnCopy?: true;
  /** A read that asks what the node has logged, which it need not show to clients yet. The mark is not sent. */
  readonly isOfLog?: true;
  readonly body?: Json;
}

export interface WireResponse {
  readonly status: number;
  readonly body: Json;
}

/** The response to a rejected or failed request: `{error, code}`, plus any details in `more`. */
export function errorResponse(
  name: ErrorName,
  error: string,
  more: { [key: string]: Json } = {},
): WireResponse {
  const { code, status } = errorKind(name);
  const problems = name === 'malformed-request' ? { problems: [error] } : {};
  return { status, body: { error, code, ...problems, ...more } };
}
