/** Finds routes in a program's source code, and guesses which one implements an operation. Pure. */
import { isObserver, type ActionKind } from '../../contract/action.ts';
import type { OperationOverride } from '../../contract/submission.ts';
import type { WireMethod } from '../../contract/wire.ts';
import { isKeyName } from './guesses.ts';

export interface Route {
  /** Null if the method is not on the same line as the path. */
  readonly method: WireMethod | null;
  /** Variable segments are written as `{key}`. */
  readonly path: string;
  /** The query parameter that seems to hold the key, if any. */
  readonly keyParameter?: string;
}

/** A string literal that looks like a path. In Go it may start with the method. */
const quotedPath = /["'`](?:(GET|POST|PUT|PATCH|DELETE) )?(\/[\w\-./<>:{}]*)\??["'`]/g;
/** `request.args.get('key')`, `url.searchParams.get("key")`, `req.query.key`, `@RequestParam String key` */
const queryParameter =
  /(?:args|params|query)(?:\.get\(\s*|\[\s*)["'](\w+)["']|\bquery\.(?!get\b)(\w+)|@RequestParam\s+\w+\s+(\w+)/gi;
/** `@app.route(`, `app.post(`, `HandleFunc(`, `createContext(`, `@GetMapping(`, `self.path ==` … */
const routeDefinition = /route|path|handle|createContext|mapping|url|\.\s*(?:get|post|put|patch|delete)\b/i;
const outgoingRequest = /requests\.|fetch\(|axios|http\.request|urlopen|curl|f["']/i;
const method = /\b(GET|POST|PUT|PATCH|DELETE)(?:Mapping)?\b/i;

/** Runs in time linear in the size of the source. */
export function routesIn(source: string): readonly Route[] {
  const keyParameter = [...source.matchAll(queryParameter)]
    .map(([, named, property, declared]) => named ?? property ?? declared ?? '')
    .find(isKeyName);
  return source.split('\n').flatMap((line) => {
    if (line.length > 500 || !routeDefinition.test(line) || outgoingRequest.test(line)) return [];
    return [...line.matchAll(quotedPath)].map(([, own, path = '']) => ({
      method: ((own ?? method.exec(line)?.[1])?.toUpperCase() as WireMethod | undefined) ?? null,
      path: path.replaceAll(/<[^>]*>|\{[^}]*\}|:\w+/g, '{key}'),
      ...(keyParameter !== undefined && { keyParameter }),
    }));
  });
}

const reads = /get|read|leer|lectura|lee|obten|consult|val|dat|kv|key|clave|total|count|cont/i;
const writes = /put|write|set|escri|guard|store|save|actuali|update|add|agreg|incr|sum|kv|key|clave|val|dat/i;

/** The most likely route for an operation, judging by its name; null if none fits. */
export function routeFor(kind: ActionKind, routes: readonly Route[]): OperationOverride | null {
  const observes = isObserver(kind);
  const candidates = routes.filter(
    (route) =>
      (observes ? reads : writes).test(route.path) &&
      (route.method === null || (route.method === 'GET') === observes) &&
      !/repli|sync|sinc|heart|latido|health|peer|gossip|vote|voto|internal|leader|l[ií]der/i.test(route.path),
  );
  const [found] = candidates;
  if (found === undefined) return null;
  const path = kind === 'read' ? withKey(found) : found.path;
  return { method: found.method ?? (observes ? 'GET' : 'POST'), path };
}

/** Whether the key is passed in the query string. */
export function takesKeyInQuery({ path, keyParameter }: Route): boolean {
  return keyParameter !== undefined && !path.includes('{key}');
}

function withKey(route: Route): string {
  const { path, keyParameter } = route;
  if (path.includes('{key}')) return path;
  return takesKeyInQuery(route) ? `${path}?${keyParameter}={key}` : `${path.replace(/\/$/, '')}/{key}`;
}
