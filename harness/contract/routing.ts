/** Matches a request against a system's routes. */
import type { RouteAddress } from './system.ts';
import type { WireRequest } from './wire.ts';

/** A request after routing: the route, and its decoded parameters. */
export interface Routed<R extends RouteAddress> {
  readonly route: R;
  readonly params: Readonly<Record<string, string>>;
}

/** The matching route, or the reason why there is none. */
export type Routing<R extends RouteAddress> = Routed<R> | 'not-found' | 'wrong-method' | 'malformed';

/** Routes a request. Segments match literally, except that `:name` captures one non-empty, decoded segment. */
export function routeOf<R extends RouteAddress>(
  routes: readonly R[],
  request: Pick<WireRequest, 'method' | 'path'>,
): Routing<R> {
  const { path } = request;
  const queryAt = path.indexOf('?');
  const pathname = queryAt < 0 ? path : path.slice(0, queryAt);
  const query = queryAt < 0 ? '' : path.slice(queryAt + 1);
  let found: Routing<R> = 'not-found';
  for (const route of routes) {
    const params = matchPath(route.path, pathname);
    if (params === null) continue;
    if (params === 'malformed') return 'malformed';
    if (route.method !== request.method) {
      found = 'wrong-method';
      continue;
    }
    return {
      route,
      params: query === '' ? params : { ...Object.fromEntries(new URLSearchParams(query)), ...params },
    };
  }
  return found;
}

/**
 * Returns the parameters if the path matches. Scans between parameters, which is faster than splitting both paths.
 */
function matchPath(pattern: string, pathname: string): Record<string, string> | 'malformed' | null {
  const params: Record<string, string> = {};
  let [from, at] = [0, 0];
  for (;;) {
    const nameAt = pattern.indexOf(':', from);
    if (nameAt < 0) return pattern.slice(from) === pathname.slice(at) ? decoded(params) : null;
    const literal = pattern.slice(from, nameAt);
    if (!pathname.startsWith(literal, at)) return null;
    const segmentAt = at + literal.length;
    [from, at] = [endOfSegment(pattern, nameAt), endOfSegment(pathname, segmentAt)];
    if (at === segmentAt) return null;
    params[pattern.slice(nameAt + 1, from)] = pathname.slice(segmentAt, at);
  }
}

function endOfSegment(path: string, from: number): number {
  const end = path.indexOf('/', from);
  return end < 0 ? path.length : end;
}

function decoded(params: Record<string, string>): Record<string, string> | 'malformed' {
  try {
    for (const name in params) {
      const value = params[name] ?? '';
      // Fast path: most values have no escapes.
      if (value.includes('%')) params[name] = decodeURIComponent(value);
    }
    return params;
  } catch {
    return 'malformed';
  }
}
