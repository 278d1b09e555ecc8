/**
 * The HTTP mapping of the client API and of `/sync` between replicas. The unnamed counter uses the course's protocol,
 * so that programs written for the course can join a cluster.
 */
import { assertNever } from '../../harness/base/assert.ts';
import { isTooDeep, tooDeep } from '../kernel/gossip.ts';
import type { JsonSchema, Route } from '../kernel/model.ts';
import { anyJson, objectOf } from '../kernel/schemas.ts';
import { errorResponse, type WireResponse, type WireRequest } from '../../harness/contract/wire.ts';
import type { Json } from '../../harness/base/json.ts';
import {
  elementSchema,
  replicasMax,
  vectorSchema,
  type Element,
  type Family,
  type Operation,
} from './dataType.ts';
import { dataTypeNamed, dataTypes } from './dataTypes.ts';
import { boundedCounter } from './boundedCounter.ts';
import {
  unnamed,
  type CrdtProtocol,
  type Entries,
  type Message,
  type Request,
  type Response,
} from './messages.ts';
import { maxOf, padded, type Vector } from './vector.ts';

/** The maximum amount of one operation. */
const amountMax = 1_000_000_000;
const anyAmount: JsonSchema = { type: 'integer', minimum: -amountMax, maximum: amountMax };
const positiveAmount: JsonSchema = { type: 'integer', minimum: 1, maximum: amountMax };

/** Bodies have already been validated against their schema, so the cast is safe. */
interface Fields {
  readonly amount?: number;
  readonly element: Element;
  readonly value: Json;
  readonly context?: Vector;
}
const fields = (value: Json): Fields => value as unknown as Fields;

/** The body of `/sync`: the unnamed counter's fields at the top level, and named objects under their type's name. */
const syncSchema: JsonSchema = {
  type: 'object',
  properties: {
    ...(boundedCounter.schema['properties'] as object),
    values: { ...vectorSchema, maxItems: replicasMax },
    ...Object.fromEntries(
      dataTypes.map(({ name, schema }) => [
        name,
        { type: 'object', propertyNames: { minLength: 1 }, additionalProperties: schema },
      ]),
    ),
  },
  anyOf: ['values', ...dataTypes.map(({ name }) => name)].map((name) => ({ required: [name] })),
};

const counters = dataTypes.filter(({ family }) => family === 'counter');

export function syncRequest(given: Json): Request {
  const body = given as Readonly<Record<string, Json>>;
  const states = new Map<string, Entries>();
  for (const { name } of dataTypes) {
    const objects = body[name];
    if (objects === undefined || objects === null) continue;
    states.set(name, Object.entries(objects));
  }
  let width = maxOf(
    dataTypes.flatMap((type) => (states.get(type.name) ?? []).map(([, state]) => type.width(state))),
  );
  if (body['values'] !== undefined) {
    const state = { ...boundedCounter.bottom, ...body };
    width = Math.max(width, boundedCounter.width(state));
    for (const { name, bottom, merge } of counters)
      states.set(name, [[unnamed, merge(bottom, state)], ...(states.get(name) ?? [])]);
  }
  return { type: 'sync', states: Object.fromEntries(states), width };
}

/** Sends `sync` as a standalone request. Other messages go in the host's batches. */
export function carried(message: Message): WireRequest | null {
  return message.type === 'sync' ? { method: 'POST', path: '/sync', body: syncBody(message) } : null;
}

function syncBody({ dataType, entries, size }: Extract<Message, { type: 'sync' }>): Json {
  const named = entries.filter(([key]) => key !== unnamed);
  const { family, bottom } = dataTypeNamed(dataType);
  const objects = named.length > 0 || family !== 'counter' ? { [dataType]: Object.fromEntries(named) } : {};
  if (family !== 'counter') return objects as unknown as Json;
  const single = new Map(entries).get(unnamed) ?? bottom;
  // Course programs expect one entry per node.
  const values = padded((single as { readonly values: Vector }).values, size);
  return { ...single, values, ...objects } as unknown as Json;
}

/** A sync without an explicit acknowledgement may or may not have arrived, and will be sent again. */
export function onResponse(message: Message, response: WireResponse | null): Message | null {
  if (message.type !== 'sync') return null;
  const body =
    response?.status === 200
      ? (response.body as { readonly status?: Json; readonly kept?: Json } | null)
      : null;
  const isKept = body?.kept === true;
  const receipt = body?.status !== 'sync_received' ? 'none' : isKept ? 'kept' : 'taken';
  return { type: 'synced', through: message.through, receipt };
}

function operate(family: Family, key: string, operation: Operation): Request {
  return { type: 'operate', family, key, operation };
}

const keyOf = (params: Readonly<Record<string, string>>): string => params['key'] ?? unnamed;

function readRoute(family: Family, path: string, meaning: string): Route<CrdtProtocol> {
  return {
    method: 'GET',
    path,
    meaning,
    example: { path: path.replace(':key', 'k1') },
    toRequest: ({ params }) => ({ type: 'read', family, key: keyOf(params) }),
  };
}

function counterRoute(path: string, kind: 'increment' | 'take', meaning: string): Route<CrdtProtocol> {
  return {
    method: 'POST',
    path,
    schema: objectOf({}, { amount: kind === 'take' ? positiveAmount : anyAmount }),
    meaning,
    example: { path: path.replace(':key', 'k1'), body: { amount: 1 } },
    toRequest: ({ params, body: given }) =>
      operate('counter', keyOf(params), { kind, amount: fields(given).amount ?? 1 }),
  };
}

function setRoute(kind: 'add' | 'remove', meaning: string): Route<CrdtProtocol> {
  return {
    method: 'POST',
    path: `/set/:key/${kind}`,
    schema: objectOf({ element: elementSchema }),
    meaning,
    example: { path: `/set/k1/${kind}`, body: { element: 'a' } },
    toRequest: ({ params, body: given }) =>
      operate('set', keyOf(params), { kind, element: fields(given).element }),
  };
}

function writeRequest(key: string, { value, context = [] }: Fields): Request {
  return isTooDeep(value) ? tooDeep : operate('register', key, { kind: 'write', value, context });
}

export const routes: readonly Route<CrdtProtocol>[] = [
  counterRoute('/increment', 'increment', 'adds to the default counter; a negative amount subtracts'),
  readRoute('counter', '/value', "reads the default counter and each replica's share"),
  counterRoute('/counter/:key/increment', 'increment', 'adds to a counter; a negative amount subtracts'),
  counterRoute(
    '/counter/:key/decrement',
    'take',
    "subtracts; fails if the amount exceeds the value on this replica, or this replica's share of a bounded counter",
  ),
  readRoute('counter', '/counter/:key', "reads a counter and each replica's share"),
  setRoute('add', 'adds an element (a string or a number)'),
  setRoute('remove', 'removes an element, if this replica has it'),
  readRoute('set', '/set/:key', 'reads a set'),
  {
    method: 'POST',
    path: '/register/:key',
    schema: objectOf({ value: anyJson }, { context: vectorSchema }),
    meaning: 'writes a register; to replace values you have read, pass the `context` from that read',
    example: { path: '/register/k1', body: { value: 1 } },
    toRequest: ({ params, body: given }) => writeRequest(keyOf(params), fields(given)),
  },
  readRoute('register', '/register/:key', "reads a register's value, or its concurrent values"),
  {
    method: 'POST',
    path: '/sync',
    fromPeers: true,
    schema: syncSchema,
    meaning: "merges another replica's state into this one",
    example: { path: '/sync', body: { values: [1] } },
    toRequest: ({ body: given }) => syncRequest(given),
  },
];

/** The routes that apply to this data type. Grow-only types have no decrement or remove. */
export function routesOf(type: string): readonly Route<CrdtProtocol>[] {
  const { family } = dataTypeNamed(type);
  const paths = pathsByFamily[family];
  const growsOnly = type === 'g-counter' || type === 'g-set';
  return routes.filter(({ path }) => paths.test(path) && !(growsOnly && /\/(decrement|remove)$/.test(path)));
}

const pathsByFamily: Readonly<Record<Family, RegExp>> = {
  counter: /^\/(increment$|value$|counter\/|sync$)/,
  set: /^\/(set\/|sync$)/,
  register: /^\/(register\/|sync$)/,
};

export function toWireResponse(response: Response): WireResponse {
  switch (response.type) {
    case 'view':
      return { status: 200, body: response.body };
    case 'done':
      return { status: 200, body: { status: 'success', ...response.body } };
    case 'sync-received':
      return { status: 200, body: { status: 'sync_received', kept: response.kept } };
    case 'refused':
      return errorResponse(response.error, response.why);
    default:
      return assertNever(response);
  }
}
