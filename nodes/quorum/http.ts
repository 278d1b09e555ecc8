/** The HTTP mapping of the client API. */
import { assertNever } from '../../harness/base/assert.ts';
import { errorKind } from '../../harness/contract/errors.ts';
import type { JsonSchema, Route } from '../kernel/model.ts';
import { anyJson, key, objectOf, tuple } from '../kernel/schemas.ts';
import { errorResponse, type WireResponse } from '../../harness/contract/wire.ts';
import type { Json } from '../../harness/base/json.ts';
import {
  levels,
  type Consistency,
  type Level,
  type QuorumProtocol,
  type Response,
  type Timestamp,
} from './messages.ts';

const level: JsonSchema = { enum: levels };
/** A quorum size, as a parameter of the query and as a field of the body. */
const sizeText: JsonSchema = { type: 'string', pattern: '^[1-9][0-9]{0,3}$' };
const size: JsonSchema = { type: 'integer', minimum: 1 };
/** Well below the largest exact integer, so that a higher counter always exists. */
const counterMax = 2 ** 52;
const timestamp: JsonSchema = {
  anyOf: [
    { type: 'number', minimum: 0, maximum: counterMax },
    tuple(
      { type: 'integer', minimum: 0, maximum: counterMax },
      { type: 'integer', minimum: 1, maximum: counterMax },
    ),
  ],
};

/** Bodies have already been validated against their schema, so the cast is safe. */
interface Fields extends Consistency {
  readonly key: string;
  readonly value: Json;
  readonly timestamp?: Timestamp;
}
const fields = (value: Json): Fields => value as unknown as Fields;

function consistencyOf({
  level,
  r,
  w,
}: {
  level?: Level;
  r?: number | string;
  w?: number | string;
}): Consistency {
  return {
    ...(level !== undefined && { level }),
    ...(r !== undefined && { r: Number(r) }),
    ...(w !== undefined && { w: Number(w) }),
  };
}

const quorumRoutes: readonly Route<QuorumProtocol>[] = [
  {
    method: 'GET',
    path: '/client_read/:key',
    schema: objectOf({}, { level, r: sizeText, w: sizeText }),
    meaning: 'quorum read; ?level= or ?r= overrides r; 404 if absent',
    example: { path: '/client_read/k1?level=QUORUM' },
    toRequest: ({ params }) => ({ type: 'read', key: params['key'] ?? '', ...consistencyOf(params) }),
  },
  {
    method: 'POST',
    path: '/client_write',
    schema: objectOf({ key, value: anyJson }, { level, r: size, w: size }),
    meaning: 'quorum write; `level` or `w` overrides w; null deletes the key',
    example: { path: '/client_write', body: { key: 'k1', value: 1 } },
    toRequest: ({ body }) => {
      const { key, value } = fields(body);
      return { type: 'write', key, value, ...consistencyOf(fields(body)) };
    },
  },
];

const replicaRoutes: readonly Route<QuorumProtocol>[] = [
  {
    method: 'GET',
    path: '/read_request/:key',
    meaning: "reads this replica's version; 404 if absent",
    example: { path: '/read_request/k1' },
    toRequest: ({ params }) => ({ type: 'local-read', key: params['key'] ?? '' }),
  },
  {
    method: 'POST',
    path: '/write_request',
    schema: objectOf({ key, value: anyJson, timestamp }),
    meaning: 'stores a version, or responds "outdated" if this replica has a newer one',
    example: { path: '/write_request', body: { key: 'k1', value: 1, timestamp: [1, 1] } },
    toRequest: ({ body }) => {
      const { key, value, timestamp = 0 } = fields(body);
      return { type: 'replica-write', key, version: { value, timestamp } };
    },
  },
  {
    method: 'GET',
    path: '/get/:key',
    meaning: 'reads a key on this node only; 404 if absent',
    example: { path: '/get/k1' },
    toRequest: ({ params }) => ({ type: 'local-read', key: params['key'] ?? '' }),
  },
  {
    method: 'POST',
    path: '/put',
    schema: objectOf({ key, value: anyJson }, { timestamp }),
    meaning: 'writes a key on this node only; the newer timestamp wins, and an omitted one is generated',
    example: { path: '/put', body: { key: 'k1', value: 1 } },
    toRequest: ({ body }) => {
      const { key, value, timestamp } = fields(body);
      return { type: 'put', key, value, ...(timestamp !== undefined && { timestamp }) };
    },
  },
];

/** All routes of a quorum node. */
export const routes: readonly Route<QuorumProtocol>[] = [...quorumRoutes, ...replicaRoutes];

/** 200 with the result, 404 for a missing key, or 503 without a quorum. */
export function toWireResponse(response: Response): WireResponse {
  switch (response.type) {
    case 'value': {
      const { key, version } = response;
      if (version === null || version.value === null)
        return errorResponse('key-does-not-exist', 'no such key', { key });
      return { status: 200, body: { key, value: version.value, timestamp: version.timestamp } };
    }
    case 'written': {
      const { key, version, status } = response;
      return { status: 200, body: { status, key, value: version.value, timestamp: version.timestamp } };
    }
    case 'replica-written':
      return { status: 200, body: { status: response.status } };
    case 'no-quorum':
      // The status is always 503. The code distinguishes definite failures from unknown outcomes.
      return { status: 503, body: { error: response.why, code: errorKind(response.error).code } };
    default:
      return assertNever(response);
  }
}
