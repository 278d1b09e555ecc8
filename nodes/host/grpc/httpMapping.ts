/**
 * Maps gRPC calls to a model's HTTP API, and its responses to kv.proto messages. A node thus has a single API and a
 * single set of checks for both transports.
 */
import { routeOf } from '../../../harness/contract/routing.ts';
import type { NodeModel } from '../../kernel/model.ts';
import type { ApiName } from '../../../harness/contract/system.ts';
import type { Rpc } from '../../../harness/contract/transport.ts';
import { errorResponse, type WireResponse } from '../../../harness/contract/wire.ts';
import type { Json } from '../../../harness/base/json.ts';
import type { Incoming } from '../clientApi.ts';
import { boundsProblem } from '../jsonBounds.ts';
import { messageOf, type Fields } from './messages.ts';
import { grpcErrorOf, type GrpcError } from './statuses.ts';

interface HttpMapping {
  readonly method: 'GET' | 'POST';
  /** `{key}` is filled in. */
  readonly path: string;
  /** Maps each proto field to its body field or query parameter. */
  readonly members: Readonly<Record<string, string>>;
}

const get = (path: string, members: HttpMapping['members'] = {}): HttpMapping => ({
  method: 'GET',
  path,
  members,
});
const post = (path: string, members: HttpMapping['members']): HttpMapping => ({
  method: 'POST',
  path,
  members,
});
const leader = get('/leader');

/** The response field that holds a key's causal context. */
const contextFields: Readonly<Partial<Record<ApiName, string>>> = {
  'key-value': 'vector_clock',
  crdt: 'context',
};

const mappings: Readonly<Partial<Record<ApiName, Readonly<Partial<Record<Rpc, HttpMapping>>>>>> = {
  'key-value': {
    Read: get('/get/{key}', { session: 'session' }),
    Write: post('/put', { key: 'key', value: 'value', context: 'vector_clock', session: 'session' }),
    Cas: post('/cas', { key: 'key', from: 'from', to: 'to' }),
    Delete: post('/delete', { key: 'key', context: 'vector_clock', session: 'session' }),
    Txn: post('/txn', { txn: 'txn' }),
    Leader: leader,
  },
  quorum: {
    Read: get('/client_read/{key}', { level: 'level' }),
    Write: post('/client_write', { key: 'key', value: 'value', level: 'level' }),
    Leader: leader,
  },
  crdt: {
    Read: get('/register/{key}'),
    Write: post('/register/{key}', { value: 'value', context: 'context' }),
    Leader: leader,
  },
};

type MappedModel = Pick<NodeModel, 'name' | 'api' | 'routes'>;

/** The equivalent HTTP request, or an error response if the call is invalid. */
export function requestOf(
  { name, api, routes }: MappedModel,
  rpc: Rpc,
  fields: Fields,
): Omit<Incoming, 'requestId'> | WireResponse {
  const mapping = mappings[api]?.[rpc];
  if (mapping === undefined || !isServed(routes, mapping))
    return errorResponse('not-supported', `model ${name} has no ${rpc}`);
  const problems = problemsOf(mapping, fields);
  if (problems.length > 0) return errorResponse('malformed-request', problems.join('; '));
  const { method } = mapping;
  const path = mapping.path.replace('{key}', encodeURIComponent(textOf(fields['key'])));
  const httpFields = Object.entries(mapping.members).flatMap(([field, httpName]): [string, Json][] => {
    const value = fields[field];
    if (value === undefined) return [];
    return [[httpName, field === 'context' ? (JSON.parse(textOf(value)) as Json) : value]];
  });
  if (method === 'POST') return { method, path, body: JSON.stringify(Object.fromEntries(httpFields)) };
  const query = httpFields.map(([httpName, value]) => `${httpName}=${encodeURIComponent(textOf(value))}`);
  return { method, path: query.length === 0 ? path : `${path}?${query.join('&')}`, body: '' };
}

function problemsOf({ path, members }: HttpMapping, fields: Fields): string[] {
  const takesKey = path.includes('{key}');
  const problems = takesKey && fields['key'] === undefined ? ['the message is missing "key"'] : [];
  for (const [field, value] of Object.entries(fields)) {
    const isSupported = Object.hasOwn(members, field) || (field === 'key' && takesKey);
    // Check before serializing again, which would fail for a value that is nested too deeply.
    const reason = isSupported ? boundsProblem(value) : 'this model does not support it';
    if (reason !== null) problems.push(`"${field}": ${reason}`);
  }
  if (fields['context'] !== undefined && !isJson(textOf(fields['context'])))
    problems.push('"context" must come from an earlier response');
  return problems;
}

/** Reads a field that kv.proto declares as a string. */
function textOf(value: Json | undefined): string {
  return typeof value === 'string' ? value : '';
}

function isJson(text: string): boolean {
  try {
    return boundsProblem(JSON.parse(text) as Json) === null;
  } catch {
    return false;
  }
}

/** Every host serves `GET /leader`. All other routes depend on the model. */
function isServed(routes: MappedModel['routes'], { method, path }: HttpMapping): boolean {
  return (
    path === leader.path || typeof routeOf(routes, { method, path: path.replace('{key}', 'k') }) === 'object'
  );
}

/** The response message on success, or else the error status. */
export function replyOf(
  api: ApiName,
  { status, body }: WireResponse,
): { readonly message: Readonly<Record<string, unknown>> } | { readonly refusal: GrpcError } {
  const fields = (body ?? {}) as { readonly [name: string]: Json | undefined };
  const tokens = tokensIn(api, fields);
  const success = fields['status'] ?? 'success';
  if (status !== 200 || success !== 'success') return { refusal: grpcErrorOf(body, tokens) };
  const results = ['value', 'values', 'txn', 'leader', 'term'].flatMap((name): [string, Json][] => {
    const value = fields[name];
    return value === undefined ? [] : [[name, value]];
  });
  return { message: messageOf({ ...Object.fromEntries(results), ...tokens }) };
}

/** Trailers must stay small, so longer contexts and session tokens are omitted. Forgetting them is sound. */
const tokenCharactersMax = 4096;

function tokensIn(
  api: ApiName,
  fields: { readonly [name: string]: Json | undefined },
): Record<string, string> {
  const context = fields[contextFields[api] ?? ''];
  const session = fields['session'];
  const tokens: Record<string, string> = {
    ...(context !== undefined && context !== null && { context: ascii(JSON.stringify(context)) }),
    ...(typeof session === 'string' && { session }),
  };
  return Object.fromEntries(Object.entries(tokens).filter(([, text]) => text.length <= tokenCharactersMax));
}

/** Escapes JSON text so that it is valid in a header. */
function ascii(text: string): string {
  return text.replace(
    /[^\x20-\x7e]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
