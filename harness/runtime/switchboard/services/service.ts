/** A Maelstrom service: a state machine without I/O. */
import type { Prng } from '../../../base/prng.ts';
import type { JsonObject } from '../../../base/json.ts';
import { errorKind, type ErrorName } from '../../../contract/errors.ts';

export interface Service {
  /** Returns the response body, without `in_reply_to`. */
  respond(client: string, request: JsonObject): JsonObject;
}

export type MakeService = (prng: Prng) => Service;

export function errorBody(name: ErrorName, text: string): JsonObject {
  return { type: 'error', code: errorKind(name).code, text };
}
