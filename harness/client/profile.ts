/**
 * An API profile maps each operation to a service's HTTP API: method, path, body, and the location of the result in
 * the response. It is plain JSON, so a service with its own API can be tested without writing code. See template.ts
 * for the template syntax.
 */
import { isObject, type Json } from '../base/json.ts';
import type { WireRequest } from '../contract/wire.ts';
import { offsetOf, pageOf } from '../specs/offsets.ts';
import { withNumbers } from './foreignResponses.ts';
import { bodyTemplate, pathTemplate, type Fields, type Lookup, type Template } from './template.ts';
import { completedSteps } from './transactionResult.ts';
import type { Action, ActionKind, Service } from '../contract/action.ts';
import type { ApiOperation, ApiProfile } from '../contract/apiProfile.ts';
import { longValue, withShortValues } from './longValues.ts';

/** Marks a response that lacks the expected result. */
export const malformed = Symbol('malformed');

export function callsUserCode({ name }: ApiProfile): boolean {
  return name === 'operations' || name === 'adapter';
}

/** The capabilities that a profile offers to workloads: which actions it supports, and which of them take a key. */
export function serviceOf(profile: ApiProfile): Service {
  const { operations, onlyGrows = false, isTranslated } = profile;
  const mentions = (kind: ActionKind, text: string): boolean =>
    JSON.stringify(operations[kind] ?? null).includes(text);
  return {
    supports: (kind) => operations[kind] !== undefined,
    hasKeys: (kind) => mentions(kind, '{key}'),
    carries: (kind, field) =>
      isTranslated !== true && (mentions(kind, `{${field}}`) || mentions(kind, `{each ${field}}`)),
    // Maelstrom repeats the values of registers, but not messages or the elements of lists.
    takesRepeats: (kind) => isTranslated !== true || (kind === 'write' && !callsUserCode(profile)),
    sendsContext: (kind) => mentions(kind, '{context.'),
    onlyGrows,
  };
}

/**
 * Builds the request for an action. `contexts` holds the client's contexts by name. Throws if the profile lacks the
 * action, which means that the wrong workload was chosen.
 */
export function toWire(
  profile: ApiProfile,
  action: Action,
  requestId?: string,
  contexts: Fields = {},
): WireRequest {
  const operation = operationOf(profile, action.kind);
  const { path, body } = templatesOf(operation);
  const fields: Fields = profile.hasStringValues === true ? withStringValues(action, profile) : action;
  const lookup: Lookup = (name) => {
    if (name.startsWith('context.')) {
      const context = name.slice('context.'.length);
      return ownField(contexts, context) ?? profile.contexts?.[context]?.initial;
    }
    if (name.startsWith('option.')) return ownField(profile.options ?? {}, name.slice('option.'.length));
    return ownField(fields, name);
  };
  const request: { -readonly [name in keyof WireRequest]: WireRequest[name] } = {
    method: operation.method,
    path: path(lookup),
  };
  if (requestId !== undefined) request.requestId = requestId;
  if (body !== null) request.body = body(lookup);
  return request;
}

/** Removes a field from the body, and a parameter from the query. */
export function withoutField(request: WireRequest, name: string): WireRequest {
  const [route = '', query] = request.path.split('?', 2);
  const parameters = query?.split('&').filter((parameter) => !parameter.startsWith(`${name}=`)) ?? [];
  const path = parameters.length === 0 ? route : `${route}?${parameters.join('&')}`;
  if (request.body === undefined || !isObject(request.body)) return { ...request, path };
  const { [name]: _, ...body } = request.body;
  return { ...request, path, body };
}

/** Sets a field of the request's body or, if it has none, a parameter of its query. */
export function withField(request: WireRequest, name: string, value: string): WireRequest {
  const { path, body } = withoutField(request, name);
  if (body !== undefined && isObject(body)) return { ...request, path, body: { ...body, [name]: value } };
  return { ...request, path: `${path}${path.includes('?') ? '&' : '?'}${name}=${encodeURIComponent(value)}` };
}

/** The fields of actions that a program stores without interpreting them, unlike amounts and offsets. */
export const valueFields: readonly string[] = ['value', 'from', 'to', 'element', 'message', 'owner'];

function withStringValues(action: Fields, { valueBytes }: ApiProfile): Fields {
  const text = (value: number): string =>
    valueBytes === undefined ? String(value) : longValue(value, valueBytes);
  const quoted = ([name, value]: [string, Json]): [string, Json] => [
    name,
    typeof value === 'number' && valueFields.includes(name) ? text(value) : value,
  ];
  return Object.fromEntries(Object.entries(action).map(quoted));
}

function ownField(fields: Fields, name: string): Json | undefined {
  return Object.hasOwn(fields, name) ? fields[name] : undefined;
}

interface Templates {
  readonly path: Template<string>;
  readonly body: Template<Json> | null;
}

/** Cache of compiled templates: each operation of a profile is sent thousands of times. */
const templates = new WeakMap<ApiOperation, Templates>();

function templatesOf(operation: ApiOperation): Templates {
  let found = templates.get(operation);
  if (found === undefined) {
    const { path, body } = operation;
    found = { path: pathTemplate(path), body: body === undefined ? null : bodyTemplate(body) };
    templates.set(operation, found);
  }
  return found;
}

/** Extracts the result from a successful response. An action without a result yields null, or true for a sale. */
export function resultOf(profile: ApiProfile, action: Action, sent: Json): Json | typeof malformed {
  const { result, siblings } = operationOf(profile, action.kind);
  const body = profile.valueBytes === undefined ? sent : withShortValues(sent, profile.valueBytes);
  if (result === undefined) return action.kind === 'sell' ? true : null;
  const found = at(body, result, keyOf(action));
  const numbered = (value: Json): Json =>
    profile.isForeign === true ? withNumbers(action.kind, value) : value;
  if (found !== undefined && !(siblings === result && Array.isArray(found)))
    return shaped(action, numbered(found));
  const values = siblings === undefined ? undefined : numbered(at(body, siblings) ?? null);
  if (!Array.isArray(values)) return malformed;
  const [first = null] = values as readonly Json[];
  return values.length > 1 ? { values } : first;
}

export function keyOf(action: Action): string | undefined {
  return 'key' in action ? action.key : undefined;
}

const none: Fields = {};

/** The profile's contexts that are present in a response, by name. */
export function contextsIn({ contexts = {} }: ApiProfile, body: Json): Fields {
  const found: [string, Json][] = [];
  for (const name in contexts) {
    const value = at(body, contexts[name]?.field ?? '');
    if (value !== undefined && value !== null) found.push([name, value]);
  }
  return found.length === 0 ? none : Object.fromEntries(found);
}

function operationOf(profile: ApiProfile, kind: ActionKind): ApiOperation {
  const operation = profile.operations[kind];
  if (operation === undefined) throw new Error(`the API profile ${profile.name} has no ${kind}`);
  return operation;
}

/** The value at a dotted path of field names and array indexes, or undefined. A step `{key}` stands for `key`. */
export function at(body: Json, path: string, key?: string): Json | undefined {
  if (path === '') return body;
  let found: Json = body;
  // Fast path: most paths are a single name.
  for (const name of path.includes('.') ? path.split('.') : [path]) {
    const step = name === '{key}' ? (key ?? name) : name;
    if (found === null || typeof found !== 'object' || !Object.hasOwn(found, step)) return undefined;
    const next: Json | undefined = (found as { readonly [key: string]: Json })[step];
    if (next === undefined) return undefined;
    found = next;
  }
  return found;
}

/** Converts a result to the shape that workloads expect for this kind of action. */
function shaped(action: Action, result: Json): Json | typeof malformed {
  switch (action.kind) {
    case 'txn':
      if (!Array.isArray(result)) return malformed;
      return completedSteps(action.txn, result) ?? malformed;
    case 'elements':
      return result === null || Array.isArray(result) ? result : malformed;
    case 'count':
    case 'stock':
      return result === null || typeof result === 'number' ? result : malformed;
    case 'balances':
      return balancesOf(action.accounts, result);
    case 'send':
      return offsetOf(result) === undefined ? malformed : result;
    case 'committed':
      return result === null || offsetOf(result) !== undefined ? result : malformed;
    case 'poll':
      return pageOf(result) === undefined ? malformed : (result ?? []);
    default:
      return result;
  }
}

/** Balances by account, from an object, a transaction's reads or table rows. An account without a row is null. */
function balancesOf(accounts: readonly string[], result: Json): Json | typeof malformed {
  if (result === null || typeof result !== 'object') return malformed;
  if (!Array.isArray(result)) return result;
  const reads = result as readonly Json[];
  const isRow = (row: Json): boolean => Array.isArray(row) && row.length === 2 && typeof row[0] === 'string';
  if (reads.length > 0 && reads.every(isRow)) {
    const found = Object.fromEntries(reads as readonly (readonly [string, Json])[]);
    return { ...Object.fromEntries(accounts.map((account) => [account, null])), ...found };
  }
  const isRead = (micro: Json | undefined, account: string): boolean =>
    Array.isArray(micro) && micro[0] === 'r' && micro[1] === account && micro.length === 3;
  if (!accounts.every((account, position) => isRead(reads[position], account))) return malformed;
  return Object.fromEntries(
    accounts.map((account, position) => [account, at(reads, `${position}.2`) ?? null]),
  );
}
