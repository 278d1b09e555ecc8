/** The HTTP mapping of the client API. */
import { assertNever } from '../../harness/base/assert.ts';
import type { JsonSchema, Route } from '../kernel/model.ts';
import { anyJson, key, objectOf } from '../kernel/schemas.ts';
import type { Vector } from '../kernel/vector.ts';
import { errorResponse, type WireResponse } from '../../harness/contract/wire.ts';
import type { Json } from '../../harness/base/json.ts';
import type { CausalProtocol, Request, Response } from './messages.ts';
import { textOfVector, vectorOf, vectorPattern } from './vector.ts';

const session: JsonSchema = { type: 'string', maxLength: 2200, pattern: vectorPattern };

/** Bodies have already been validated against their schema, so the cast is safe. */
function put(body: Json): Request {
  const { key, value, session = '' } = body as unknown as Body;
  return { type: 'put', key, value, session: vectorOf(session) };
}

interface Body {
  readonly key: string;
  readonly value: Json;
  readonly session?: string;
}

export const routes: readonly Route<CausalProtocol>[] = [
  {
    method: 'GET',
    path: '/get/:key',
    schema: objectOf({}, { session }),
    meaning: 'reads a key once this node has caught up with ?session=; 404 if absent',
    example: { path: '/get/k1' },
    toRequest: ({ params }) => ({
      type: 'get',
      key: params['key'] ?? '',
      session: vectorOf(params['session'] ?? ''),
    }),
  },
  {
    method: 'POST',
    path: '/put',
    schema: objectOf({ key, value: anyJson }, { session }),
    meaning: 'writes a key once this node has caught up with the session; null deletes it',
    example: { path: '/put', body: { key: 'k1', value: 1 } },
    toRequest: ({ body }) => put(body),
  },
  {
    method: 'POST',
    path: '/delete',
    schema: objectOf({ key }, { session }),
    meaning: 'deletes a key on this node',
    example: { path: '/delete', body: { key: 'k1' } },
    toRequest: ({ body }) => put({ ...(body as { readonly key: string }), value: null }),
  },
];

export function toWireResponse(response: Response): WireResponse {
  switch (response.type) {
    case 'read': {
      const { key, value } = response;
      const seen = sessionField(response.session);
      if (value === null) return errorResponse('key-does-not-exist', 'no such key', { key, ...seen });
      return { status: 200, body: { key, value, ...seen } };
    }
    case 'written': {
      const { key, value } = response;
      return { status: 200, body: { status: 'success', key, value, ...sessionField(response.session) } };
    }
    case 'refused':
      return errorResponse(response.error, response.why);
    default:
      return assertNever(response);
  }
}

/** The session token, which clients pass back unchanged. */
function sessionField(session: Vector | null): { readonly session?: string } {
  return session === null ? {} : { session: textOfVector(session) };
}
