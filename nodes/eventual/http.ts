/** The HTTP mapping of the client API and of `/sync` between replicas, as defined by the course. */
import { assertNever } from '../../harness/base/assert.ts';
import { isTooDeep, tooDeep } from '../kernel/gossip.ts';
import type { JsonSchema, Route } from '../kernel/model.ts';
import { anyJson, key, objectOf } from '../kernel/schemas.ts';
import { counterOf } from '../kernel/vector.ts';
import { errorResponse, type WireResponse, type WireRequest } from '../../harness/contract/wire.ts';
import type { Json } from '../../harness/base/json.ts';
import { counterMax, entriesMax, nodeNumberPattern, sizeOf, type Clock } from './clock.ts';
import type { Entries, EventualProtocol, Message, Request, Response } from './messages.ts';
import { clockOf, type Version, type Versions } from './versions.ts';

const counter: JsonSchema = { type: 'integer', minimum: 0, maximum: counterMax };
const anyClock: JsonSchema = {
  type: 'object',
  propertyNames: { pattern: nodeNumberPattern },
  additionalProperties: counter,
};
const clock: JsonSchema = { ...anyClock, maxProperties: entriesMax.written };

const versionFields = { value: anyJson, vector_clock: anyClock, by: { type: 'string' }, since: counter };
/** Unknown fields are allowed, because other implementations may send more. */
const version: JsonSchema = {
  type: 'object',
  properties: versionFields,
  required: ['value', 'vector_clock'],
};
const entry: JsonSchema = {
  ...version,
  properties: { ...versionFields, versions: { type: 'array', minItems: 1, items: version } },
};

/** A version on the wire. An entry with siblings has the winner's value, the merged clock, and all in `versions`. */
type WireVersion = {
  readonly value: Json;
  readonly vector_clock: Clock;
  readonly by?: string;
  readonly since?: number;
};
type WireEntry = WireVersion & { readonly versions?: readonly WireVersion[] };

/** Bodies have already been validated against their schema, so the cast is safe. */
interface Fields {
  readonly key: string;
  readonly value: Json;
  readonly vector_clock?: Clock;
}
const fields = (value: Json): Fields => value as unknown as Fields;

const tooManyEntries: Request = {
  type: 'malformed',
  why: `the clock of a version has more than ${entriesMax.synced} entries`,
};

function putRequest({ key, value, vector_clock: context }: Fields): Request {
  return isTooDeep(value) ? tooDeep : { type: 'put', key, value, context: context ?? null };
}

export function syncRequest(body: Json): Request {
  const entries = Object.entries(body as unknown as Readonly<Record<string, WireEntry>>).map(
    ([key, { versions, ...single }]) => [key, (versions ?? [single]).map(fromWire)] as const,
  );
  const all = entries.flatMap(([, versions]) => versions);
  if (all.some(({ value }) => isTooDeep(value))) return tooDeep;
  // The limit is per version. An entry's merged clock may be larger.
  if (all.some((version) => sizeOf(version.clock) > entriesMax.synced)) return tooManyEntries;
  return { type: 'sync', entries };
}

/** Drops an invalid dot. The version then represents everything that its clock covers. */
function fromWire({ value, vector_clock: clock, by, since }: WireVersion): Version {
  const hasDot = by !== undefined && since !== undefined && counterOf(clock, by) > since;
  return hasDot ? { value, clock, by, since } : { value, clock };
}

function toWire({ value, clock, by, since }: Version): WireVersion {
  return {
    value,
    vector_clock: clock,
    ...(by !== undefined && { by }),
    ...(since !== undefined && { since }),
  };
}

function toWireEntry(versions: Versions): WireEntry {
  const [winner] = versions;
  if (winner === undefined) return { value: null, vector_clock: {} };
  if (versions.length === 1) return toWire(winner);
  return { value: winner.value, vector_clock: clockOf(versions), versions: versions.map(toWire) };
}

/** Sends `sync` as a standalone request. Other messages go in the host's batches. */
export function carried(message: Message): WireRequest | null {
  return message.type === 'sync' ? { method: 'POST', path: '/sync', body: syncBody(message.entries) } : null;
}

export function syncBody(entries: Entries): Json {
  return Object.fromEntries(entries.map(([key, versions]) => [key, toWireEntry(versions)]));
}

/** A sync without an explicit acknowledgement may or may not have arrived, and will be sent again. */
export function onResponse(message: Message, response: WireResponse | null): Message | null {
  if (message.type !== 'sync') return null;
  const body = response?.status === 200 ? (response.body as { readonly status?: Json } | null) : null;
  return { type: 'synced', taken: body?.status === 'sync_received' };
}

export const routes: readonly Route<EventualProtocol>[] = [
  {
    method: 'GET',
    path: '/get/:key',
    meaning: "reads a key's value or siblings on this node; 404 if absent",
    example: { path: '/get/k1' },
    toRequest: ({ params }) => ({ type: 'get', key: params['key'] ?? '' }),
  },
  {
    method: 'POST',
    path: '/put',
    schema: objectOf({ key, value: anyJson }, { vector_clock: clock }),
    meaning: 'writes a key on this node; null deletes it; `vector_clock` comes from an earlier response',
    example: { path: '/put', body: { key: 'k1', value: 1 } },
    toRequest: ({ body }) => putRequest(fields(body)),
  },
  {
    method: 'POST',
    path: '/delete',
    schema: objectOf({ key }, { vector_clock: clock }),
    meaning: 'deletes a key on this node',
    example: { path: '/delete', body: { key: 'k1' } },
    toRequest: ({ body }) => putRequest({ ...fields(body), value: null }),
  },
  {
    method: 'POST',
    path: '/sync',
    fromPeers: true,
    schema: { type: 'object', propertyNames: { minLength: 1 }, additionalProperties: entry },
    meaning: "merges another node's state into this one",
    example: { path: '/sync', body: { k1: { value: 2, vector_clock: { '2': 1 } } } },
    toRequest: ({ body }) => syncRequest(body),
  },
];

export function toWireResponse(response: Response): WireResponse {
  switch (response.type) {
    case 'read':
      return readResponse(response);
    case 'written': {
      const { key, value, clock, siblings } = response;
      const siblingFields = siblings.length > 0 ? { values: siblings } : {};
      return { status: 200, body: { status: 'success', key, value, vector_clock: clock, ...siblingFields } };
    }
    case 'sync-received':
      return { status: 200, body: { status: 'sync_received' } };
    case 'refused':
      return errorResponse(response.error, response.why);
    default:
      return assertNever(response);
  }
}

/** A deleted key also returns its clock, so that the next write can supersede the delete. */
function readResponse({ key, values, clock }: Extract<Response, { type: 'read' }>): WireResponse {
  const seen = clock === null ? {} : { vector_clock: clock };
  const [value] = values;
  if (value === undefined) return errorResponse('key-does-not-exist', 'no such key', { key, ...seen });
  return { status: 200, body: values.length > 1 ? { key, values, ...seen } : { key, value, ...seen } };
}
