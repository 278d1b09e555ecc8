/** Lists the requests that may be a program's write and read, from the routes in its sources, likeliest first. Pure. */
import { isObject, type Json } from '../base/json.ts';
import type { Candidates, Request } from '../contract/initTrial.ts';
import type { WireMethod } from '../contract/wire.ts';
import { isKeyName, isValueName } from '../run/preflight/guesses.ts';
import { fieldsIn, routesIn, type Route } from '../run/preflight/routes.ts';

const writesMax = 600;
const readsMax = 150;
const routesMax = 40;
const namesMax = 3;

/**
 * Routes for peers or for operators. A value written to one of them might be read back too, but past the program's
 * replication.
 */
export const notForClients =
  /repli|sync|sinc|heart|latido|health|ping|peer|gossip|vot[eo]|intern|local|raft|paxos|append|prepare|accept|commit|propag|forward|apply|receiv|backup|follow|secondar|merge|repair|hint|handoff|snapshot|debug|admin|metric|stat(us|s)|config|view|join|leave|regist|member|node|del|remov|clear|reset|flush|kill|crash|stop|shutdown|fail|partition|\bcas\b|txn|shard|incr|lock|watch|\/_|\.\w+$/i;
export const writeVerb = /(\b|_)(put|write|set(?!t)|escri|guard|save|update|upsert|insert|add(?!r)|create)/i;
export const readVerb = /(\b|_)(get|read|leer|obten|consult|fetch|retriev|lookup|query|find)/i;
const storeNoun = /kv|key|store|dat|val|cache|db|item|entr|record|object|client/i;
const causalMetadata = /^causal[-_]?(metadata|context|payload)$/i;

/** Where a group of routes is mounted. */
const prefixUse =
  /(?:prefix\s*=\s*|\.use\(\s*|(?:Group|PathPrefix|StripPrefix|Route|Mount|RequestMapping)\(\s*)["'](\/[\w/-]+?)\/?["']/g;

export function candidatesIn(sources: readonly string[]): Candidates {
  const prefixes = unique(
    sources.flatMap((source) => [...source.matchAll(prefixUse)].map(([, prefix = '']) => prefix)),
  )
    .filter((prefix) => !notForClients.test(prefix))
    .slice(0, 4);
  const nested = prefixes.flatMap((outer) =>
    prefixes.filter((inner) => inner !== outer).map((inner) => outer + inner),
  );
  const fields = unique(sources.flatMap(fieldsIn));
  const routes = sources.flatMap(routesIn).filter(({ path }) => !notForClients.test(path));
  const mounted = (verb: RegExp, other: RegExp): readonly Route[] => {
    const rank = ({ path, method }: Route): number =>
      (verb.test(path) ? 4 : storeNoun.test(path) ? 3 : 0) +
      (path.includes('{key}') ? 2 : 0) +
      (method === null ? 0 : 1);
    const best = routes
      .filter(({ path }) => verb.test(path) || !other.test(path))
      .toSorted((one, another) => rank(another) - rank(one))
      .slice(0, routesMax);
    const under = (prefix: string, route: Route): Route => ({ ...route, path: prefix + route.path });
    return [
      ...best.flatMap((route) => [...prefixes, ''].map((prefix) => under(prefix, route))),
      ...nested.flatMap((prefix) => best.map((route) => under(prefix, route))),
    ].filter(({ path }) => path !== '');
  };
  const writes = unique(mounted(writeVerb, readVerb).flatMap((route) => writesTo(route, fields)));
  const reads = unique(mounted(readVerb, writeVerb).flatMap((route) => readsFrom(route, fields)));
  const metadata = fields.find((name) => causalMetadata.test(name));
  return {
    writes: alsoWith(metadata, writes).slice(0, writesMax),
    reads: alsoWith(metadata, reads).slice(0, readsMax),
  };
}

/** A program may insist on this field, even in a read. Null is what a client sends that has seen nothing yet. */
function alsoWith(metadata: string | undefined, requests: readonly Request[]): readonly Request[] {
  if (metadata === undefined) return requests;
  return requests.flatMap((request) => {
    const { method, body = method === 'GET' ? {} : null } = request;
    return isObject(body) && !(metadata in body)
      ? [request, { ...request, body: { ...body, [metadata]: null } }]
      : [request];
  });
}

export function unique<T>(items: readonly T[]): readonly T[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}

/** The handler may be far from its route, so the names in all sources count too. */
function namesFor(
  usual: string,
  isLike: (name: string) => boolean,
  near: readonly string[],
  all: readonly string[],
): readonly string[] {
  const shortest = all.filter(isLike).toSorted((one, other) => one.length - other.length);
  const plain = (names: readonly string[]): readonly string[] =>
    names.filter((name) => name.toLowerCase() === usual);
  const names = [...plain(near), ...near.filter(isLike).slice(0, 2), ...plain(all), ...shortest];
  return unique([...unique(names).slice(0, namesMax), usual]);
}

function keyedPath(path: string): string {
  return `${path.replace(/\/$/, '')}/{key}`;
}

function writesTo({ method, path, fields }: Route, all: readonly string[]): readonly Request[] {
  const isGet = method === 'GET' || method === null;
  if (method === 'DELETE' || (method === 'GET' && !writeVerb.test(path))) return [];
  const methods: readonly WireMethod[] = isGet ? ['PUT', 'POST'] : [method];
  const keys = namesFor('key', isKeyName, fields, all);
  const values = unique([
    ...namesFor('value', isValueName, fields, all),
    ...fields.filter((name) => !isKeyName(name)).slice(0, 2),
  ]);
  const pairs = keys.flatMap((key) => values.map((value) => [key, value] as const));
  type Shape = readonly [path: string, body?: Json];
  const inPath = (keyed: string): readonly Shape[] => [
    ...values.slice(0, 1).map((value): Shape => [keyed, { [value]: '{value}' }]),
    [keyed, '{value}'],
    ...values.slice(1).map((value): Shape => [keyed, { [value]: '{value}' }]),
    ...pairs.slice(0, 1).map(([key, value]): Shape => [keyed, { [key]: '{key}', [value]: '{value}' }]),
    ...values.slice(0, 2).map((value): Shape => [`${keyed}?${value}={value}`]),
  ];
  const named = (some: typeof pairs): readonly Shape[] =>
    some.flatMap(([key, value]): Shape[] => [
      [path, { [key]: '{key}', [value]: '{value}' }],
      [`${path}?${key}={key}&${value}={value}`],
    ]);
  const others: readonly Shape[] = [
    ...named(pairs.slice(0, 1)),
    ...keys.slice(0, 1).flatMap((key) => inPath(`${path}?${key}={key}`).slice(0, 2)),
    ...named(pairs.slice(1)),
    [path, { '{key}': '{value}' }],
  ];
  const variables = path.split('{key}').length - 1;
  const shapes: readonly Shape[] =
    variables > 1
      ? [[path.replace(/\{key\}(?!.*\{key\})/, '{value}')]]
      : variables === 1
        ? inPath(path)
        : path.endsWith('/')
          ? [...inPath(keyedPath(path)), ...others]
          : [...others, ...inPath(keyedPath(path)), [`${keyedPath(path)}/{value}`]];
  return shapes.flatMap(([to, body]) =>
    [...methods, ...(isGet && body === undefined && writeVerb.test(path) ? (['GET'] as const) : [])].map(
      (each) => ({
        ...{ method: each, path: to },
        ...(body !== undefined && { body }),
      }),
    ),
  );
}

function readsFrom({ method, path, fields }: Route, all: readonly string[]): readonly Request[] {
  const mayGet = method === null || method === 'GET';
  const mayPost = readVerb.test(path) && (method === null || method === 'POST');
  if (path.includes('{key}'))
    return mayGet && path.split('{key}').length === 2 ? [{ method: 'GET', path }] : [];
  const keys = namesFor('key', isKeyName, fields, all);
  const withBody = (each: WireMethod): readonly Request[] =>
    keys.map((key) => ({ method: each, path, body: { [key]: '{key}' } }));
  const paths = [keyedPath(path), ...keys.map((key) => `${path}?${key}={key}`)];
  return [
    ...(mayGet ? paths.map((each): Request => ({ method: 'GET', path: each })) : []),
    ...(mayPost ? withBody('POST') : []),
    ...(mayGet && readVerb.test(path) ? withBody('GET').slice(0, 1) : []),
  ];
}
