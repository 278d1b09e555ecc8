/**
 * The HTTP mapping of the key–value machine's requests, and of every machine's results. Shared by all models that
 * replicate a state machine.
 */
import { assertNever } from '../../harness/base/assert.ts';
import { errorKind } from '../../harness/contract/errors.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import type { JsonSchema } from '../kernel/model.ts';
import { anyJson, key, objectOf, tuple } from '../kernel/schemas.ts';
import { errorResponse, type WireResponse } from '../../harness/contract/wire.ts';
import type { Json } from '../../harness/base/json.ts';
import { isReadOnly, type Operation } from './keyValue.ts';
import type { MachineResult, MicroOperation } from './machine.ts';
import { operationRequest, type MachineRequest, type MachineRoute } from './requests.ts';

const microOperation: JsonSchema = {
  anyOf: [
    tuple({ const: 'r' }, key, { type: 'null' }),
    tuple({ const: 'w' }, key, anyJson),
    tuple({ const: 'append' }, key, anyJson),
    tuple({ const: 'cas' }, key, tuple(anyJson, anyJson)),
    tuple({ const: 'add' }, key, { type: 'number' }, { type: 'number' }),
    tuple({ const: 'pop' }, key, { type: 'null' }),
  ],
};

/** Bodies have already been validated against their schema, so the cast is safe. */
interface Fields {
  readonly key: string;
  readonly value: Json;
  readonly from: Json;
  readonly to: Json;
  readonly txn: readonly MicroOperation[];
}
const fields = (value: Json): Fields => value as unknown as Fields;

const put = ({ key, value }: Fields): Operation => ({ type: 'put', key, value });
const cas = ({ key, from, to }: Fields): Operation => ({ type: 'cas', key, from, to });

/** A read-only transaction is a query, so it can bypass the log. */
function transactionRequest(txn: readonly MicroOperation[], requestId: string | undefined): MachineRequest {
  if (isReadOnly(txn)) return { type: 'query', query: { type: 'txn', txn } };
  return operationRequest({ type: 'txn', txn }, requestId);
}

export const keyValueRoutes: readonly MachineRoute[] = [
  {
    method: 'GET',
    path: '/get/:key',
    meaning: 'reads a key; 404 if absent',
    example: { path: '/get/k1' },
    toRequest: ({ params }) => ({ type: 'query', query: { type: 'get', key: params['key'] ?? '' } }),
  },
  {
    method: 'POST',
    path: '/put',
    schema: objectOf({ key, value: anyJson }),
    meaning: 'writes a key; null deletes it',
    example: { path: '/put', body: { key: 'k1', value: 1 } },
    toRequest: ({ body, requestId }) => operationRequest(put(fields(body)), requestId),
  },
  {
    method: 'POST',
    path: '/delete',
    schema: objectOf({ key }),
    meaning: 'deletes a key',
    example: { path: '/delete', body: { key: 'k1' } },
    toRequest: (input) => operationRequest({ type: 'delete', key: fields(input.body).key }, input.requestId),
  },
  {
    method: 'POST',
    path: '/cas',
    schema: objectOf({ key, from: anyJson, to: anyJson }),
    meaning: 'compare-and-set; `from` null means absent; 409 on a mismatch',
    example: { path: '/cas', body: { key: 'k1', from: 1, to: 2 } },
    toRequest: ({ body, requestId }) => operationRequest(cas(fields(body)), requestId),
  },
  {
    method: 'POST',
    path: '/txn',
    schema: objectOf({ txn: { type: 'array', items: microOperation } }),
    meaning: 'runs micro-operations atomically; 409 if the transaction aborts',
    example: {
      path: '/txn',
      body: {
        txn: [
          ['r', 'k1', null],
          ['append', 'k2', 1],
        ],
      },
    },
    toRequest: ({ body, requestId }) => transactionRequest(fields(body).txn, requestId),
  },
];

/** 200 with the result, or the status of the error. */
export function responseOfResult(result: MachineResult): WireResponse {
  switch (result.type) {
    case 'value':
      if (result.value === null)
        return errorResponse('key-does-not-exist', 'no such key', { key: result.key });
      return { status: 200, body: { key: result.key, value: result.value } };
    case 'written':
      return { status: 200, body: { status: 'success', key: result.key, value: result.value } };
    case 'txn':
      return { status: 200, body: { status: 'success', txn: result.txn } };
    case 'sql': {
      const [first] = result.results;
      // A single statement gets its result inline, and several get an array.
      const fields = result.isSingle && first !== undefined ? { ...first } : { results: result.results };
      return { status: 200, body: { status: 'success', ...fields } as unknown as Json };
    }
    case 'refused':
      return errorResponse(result.error, result.why, {
        ...(result.key !== undefined && { key: result.key }),
        ...(result.error === 'malformed-request' && { problems: [result.why] }),
      });
    default:
      return assertNever(result);
  }
}

/** A definite error: the request was not started. Status 421 redirects the client to the leader. */
export function redirectResponse(leader: NodeId): WireResponse {
  const { code } = errorKind('temporarily-unavailable');
  return { status: 421, body: { error: 'not the leader', code, leader } };
}
