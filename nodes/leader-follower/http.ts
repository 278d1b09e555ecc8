/**
 * The HTTP mapping of the client API: the state machine's routes, plus the legacy course routes with their original
 * names, bodies and statuses.
 */
import { errorKind } from '../../harness/contract/errors.ts';
import type { JsonSchema, Route } from '../kernel/model.ts';
import { key } from '../kernel/schemas.ts';
import { errorResponse, type WireResponse } from '../../harness/contract/wire.ts';
import type { Json } from '../../harness/base/json.ts';
import { responseOfResult, redirectResponse } from '../machines/http.ts';
import { machineRoutes, routesOfMachine, type MachineName } from '../machines/index.ts';
import type { KeyValues } from '../machines/keyValue.ts';
import { operationRequest } from '../machines/requests.ts';
import type { LeaderFollowerProtocol, RequestOutcome, Request, Response } from './messages.ts';

/** `{<key>: <value>, …}`. */
const keysWithValues: JsonSchema = { type: 'object', minProperties: 1, propertyNames: key };

function valuesOf(body: Json): KeyValues {
  return Object.entries(body as { readonly [key: string]: Json });
}

/** Writes all keys atomically. */
function writeAllRequest(values: KeyValues, requestId: string | undefined): Request {
  const txn = values.map(([key, value]) => ['w', key, value] as const);
  const request = operationRequest({ type: 'txn', txn }, requestId);
  return request.type === 'operation' ? { ...request, type: 'write-all' } : request;
}

const courseRoutes: readonly Route<LeaderFollowerProtocol>[] = [
  {
    method: 'POST',
    path: '/escribir',
    schema: keysWithValues,
    meaning: 'writes all keys in the body; 403 on a follower, 500 if too few followers confirm',
    example: { path: '/escribir', body: { k1: 1 } },
    toRequest: ({ body, requestId }) => writeAllRequest(valuesOf(body), requestId),
  },
  {
    method: 'POST',
    path: '/replicar',
    schema: keysWithValues,
    meaning: 'receives writes from a third-party leader that does not use epochs; 403 on the leader',
    example: { path: '/replicar', body: { k1: 1 } },
    toRequest: ({ body }) => ({ type: 'replicate', values: valuesOf(body) }),
  },
  {
    method: 'GET',
    path: '/heartbeat',
    meaning: 'liveness check',
    example: { path: '/heartbeat' },
    toRequest: () => ({ type: 'heartbeat' }),
  },
  {
    method: 'GET',
    path: '/',
    meaning: "shows this node's role, its leader and the live nodes",
    example: { path: '/' },
    toRequest: () => ({ type: 'about' }),
  },
];

/** All routes of a leader–follower node. */
export const routes: readonly Route<LeaderFollowerProtocol>[] = [...machineRoutes, ...courseRoutes];

/**
 * The routes that apply to this state machine. The course's POST routes write keys, so they need the `kv` machine.
 */
export function servedRoutes(machine: MachineName): readonly Route<LeaderFollowerProtocol>[] {
  const others = machine === 'kv' ? courseRoutes : courseRoutes.filter(({ method }) => method === 'GET');
  return [...routesOfMachine(machine), ...others];
}

/** 200 with the result, or the status of the error. */
export function toWireResponse(response: Response): WireResponse {
  switch (response.type) {
    case 'course':
      return courseResponse(response.outcome);
    case 'replicated':
      return { status: 200, body: { success: 'stored on this follower' } };
    case 'leads-itself':
      return forbidden('this node is the leader and does not accept replicated writes');
    case 'about':
      return { status: 200, body: response.about };
    case 'not-leader':
      return redirectResponse(response.leader);
    default:
      return responseOfResult(response);
  }
}

function courseResponse(outcome: RequestOutcome): WireResponse {
  switch (outcome.type) {
    case 'not-leader':
      return forbidden('this node is not the leader', { leader: outcome.leader });
    case 'refused': {
      if (outcome.error !== 'timeout') return responseOfResult(outcome);
      // The write is in the leader's log and may still take effect, so the error must be indefinite.
      const { body } = errorResponse('timeout', outcome.why);
      return { status: 500, body };
    }
    default:
      return { status: 200, body: { success: 'written, and confirmed by enough followers' } };
  }
}

/** A definite error: the request was not started. */
function forbidden(error: string, more: { readonly [name: string]: Json } = {}): WireResponse {
  const { code } = errorKind('temporarily-unavailable');
  return { status: 403, body: { error, code, ...more } };
}
