/**
 * Validates HTTP requests and maps them to a model's protocol requests. An invalid request is rejected with a list of
 * all its problems, and never reaches the core.
 */
import { routeOf } from '../../harness/contract/routing.ts';
import type { NodeModel, Route } from '../kernel/model.ts';
import type { Protocol } from '../kernel/protocol.ts';
import { errorResponse, type WireResponse } from '../../harness/contract/wire.ts';
import type { Json } from '../../harness/base/json.ts';
import { boundsProblem } from './jsonBounds.ts';
import { validatorsOf, type Validate } from './validation.ts';

/** A raw HTTP request. */
export interface Incoming {
  readonly method: string;
  /** Path and query. */
  readonly path: string;
  readonly requestId: string | undefined;
  /** The text of the body; empty for GET. */
  readonly body: string;
}

export interface HttpReply {
  readonly response: WireResponse;
  /** The methods that this path accepts, for the `Allow` header of a 405. */
  readonly allow?: readonly string[];
}

export type ParsedRequest<P extends Protocol> = { readonly request: P['request'] } | HttpReply;

export class ClientApi<P extends Protocol> {
  private readonly routes: readonly Route<P>[];
  private readonly validators: ReadonlyMap<Route<P>, Validate>;

  constructor(model: NodeModel<P>) {
    this.routes = model.routes;
    this.validators = validatorsOf(model);
  }

  /** Null when the model has no route with this path. */
  parseRequest(incoming: Incoming): ParsedRequest<P> | null {
    const { method, path } = incoming;
    const routing = routeOf(this.routes, { method: method as Route<P>['method'], path });
    if (routing === 'not-found') return null;
    if (routing === 'wrong-method') return wrongMethod(method, path, this.methodsOf(path));
    if (routing === 'malformed') return malformed(['the path is not properly percent-encoded']);
    const { route, params } = routing;
    const body = route.method === 'GET' ? null : parse(incoming.body);
    if (body === undefined) return malformed([bodyProblem(incoming.body)]);
    const reason = boundsProblem(body);
    if (reason !== null) return malformed([reason]);
    const problems = this.problems(route, queryOf(path), body);
    if (problems.length > 0) return malformed(problems);
    return { request: route.toRequest({ params, body, requestId: incoming.requestId }) };
  }

  /** Routes without a query schema reject all query parameters, so that a typo is not silently ignored. */
  private problems(route: Route<P>, query: Readonly<Record<string, string>>, body: Json): readonly string[] {
    const validate = this.validators.get(route);
    if (route.method === 'GET' && validate !== undefined) return validate(query);
    const unknown = Object.keys(query).map(
      (name) => `the query has an unknown field ${JSON.stringify(name)}`,
    );
    return [...unknown, ...(validate?.(body) ?? [])];
  }

  private methodsOf(path: string): readonly string[] {
    const found = new Set<string>();
    for (const { method } of this.routes) {
      if (typeof routeOf(this.routes, { method, path }) === 'object') found.add(method);
    }
    return [...found];
  }
}

/** The rejection of a malformed request. */
export function malformed(problems: readonly string[], status = 400): HttpReply {
  const { body } = errorResponse('malformed-request', problems.join('; '), { problems });
  return { response: { status, body } };
}

export function wrongMethod(method: string, path: string, allow: readonly string[]): HttpReply {
  return {
    response: errorResponse('not-supported', `${path} takes ${allow.join(', ')}, not ${method}`),
    allow,
  };
}

/** A 404 whose error code is `not-supported`, so that clients cannot mistake it for "no such key". */
export function unknownPath(path: string, routes: readonly { method: string; path: string }[]): WireResponse {
  const available = routes.map((route) => `${route.method} ${route.path}`).join(', ');
  const { body } = errorResponse('not-supported', `unknown route ${path}; available routes: ${available}`);
  return { status: 404, body };
}

/** Parses JSON. Returns undefined if the text is invalid. */
export function parse(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return undefined;
  }
}

export function bodyProblem(text: string): string {
  return text === '' ? 'the body is empty; it must be JSON' : 'the body is not JSON';
}

function queryOf(path: string): Record<string, string> {
  const at = path.indexOf('?');
  return at < 0 ? {} : Object.fromEntries(new URLSearchParams(path.slice(at + 1)));
}
