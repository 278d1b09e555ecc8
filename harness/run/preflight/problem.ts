/**
 * Describes API mismatches, as text and as data, and suggests the fields of submission.json that would fix
 * them.
 */
import { isObject, type Json, type JsonObject } from '../../base/json.ts';
import { namedProfiles } from '../../client/profiles/index.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import { joined, message, phrase, phraseOf, withCoded, type Phrase } from '../../contract/messages/index.ts';
import type { Exchange, Problem } from '../../contract/results.ts';
import type { Manifest, OperationOverride } from '../../contract/submission.ts';
import { exchangeOf } from './exchange.ts';
import type { Mismatch } from './preflight.ts';
import { bodyWithFields } from './guesses.ts';
import { takesKeyInQuery, routeFor, type Route } from './routes.ts';

export interface ProblemContext {
  readonly manifest: Manifest;
  /** The API that clients used. */
  readonly profile: ApiProfile;
  /** The routes found in its source code. */
  readonly routes: readonly Route[];
  /** A node's address; null for gRPC. */
  readonly urlOf: (node: string) => string | null;
}

const routesShownMax = 12;
const slowStartHint = message('slow-start');

export function apiProblem(
  mismatches: readonly Mismatch[],
  { manifest, profile, routes, urlOf }: ProblemContext,
): Problem {
  const isNamed = (kind: string): boolean =>
    routes.some(({ path }) => path.replace('{key}', '') === triedPath(profile, kind).replace('{key}', ''));
  const isRouteMissing = mismatches.some(
    ({ isCertain, reading }) => isCertain && reading.kind === 'no-route',
  );
  const all = mismatches.map((each) => ({
    ...each,
    kind: each.action.kind,
    fix: fixFor(each, profile, routes),
  }));
  // A missing key is not worth reporting, unless the route may be wrong or there is nothing else to show.
  const notable = all.filter(
    ({ kind, isCertain, fix }) => isCertain || (!isNamed(kind) && (isRouteMissing || fix !== null)),
  );
  const found = notable.length > 0 ? notable : all;
  const exchanges = found.map((each) => exchangeOf(each, urlOf(each.node)));
  const operations = found.flatMap(({ kind, fix }) => (fix === null ? [] : [[kind, fix] as const]));
  const transport = found.find(({ reading }) => reading.transport !== undefined)?.reading.transport;
  const wantsStrings = found.some(({ reading }) => reading.mayWantStrings);
  const api = { ...overridesIn(manifest.api), ...(wantsStrings && { values: 'string' }) };
  const suggestion = {
    ...(transport !== undefined && { transport }),
    ...(wantsStrings && { api }),
    ...(operations.length > 0 && { api: withOperations(api, operations) }),
  };
  const hasSuggestion = Object.keys(suggestion).length > 0;
  const unrouted = found.filter(({ reading, fix }) => reading.kind === 'no-route' && fix === null);
  return withCoded({
    kind: 'api',
    explanation: joined(
      [
        message('wrong-api', {
          name: manifest.name,
          operations: message('and', { parts: found.map(({ kind }) => kind) }),
        }),
        ...exchanges.flatMap(exchangeLines),
        ...(hasSuggestion ? suggestionLines(suggestion) : []),
        ...(found.some(({ reading }) => reading.mayBeStarting) ? [slowStartHint] : []),
        ...unrouted.flatMap(({ kind }) => routeLines(kind, routes)),
      ],
      '\n',
    ),
    exchanges,
    ...(hasSuggestion && { suggestion }),
  });
}

/** The requested path, as it would appear in source code. */
function triedPath({ operations }: ApiProfile, kind: string): string {
  const { path = '' } = operations[kind as keyof typeof operations] ?? {};
  return path.split('?', 1)[0] ?? '';
}

function fixFor(
  { action: { kind }, reading }: Mismatch,
  profile: ApiProfile,
  routes: readonly Route[],
): OperationOverride | null {
  if (reading.kind !== 'no-route') return reading.fix ?? null;
  const tried = triedPath(profile, kind);
  const others = routes.filter(
    (route) => !tried.startsWith(route.path) || (kind === 'read' && takesKeyInQuery(route)),
  );
  const route = routeFor(kind, others);
  // If the route belongs to a named profile, its body is known too.
  const known = Object.values(namedProfiles)
    .map(({ operations }) => operations[kind])
    .find((operation) => operation?.path.split('?', 1)[0] === route?.path);
  const body = known?.body === undefined ? undefined : bodyWithFields(known.body, []);
  return route && { ...route, ...(body !== undefined && { body }) };
}

function overridesIn(api: unknown): JsonObject {
  return typeof api === 'string' ? { profile: api } : isObject(api) ? api : {};
}

/** Merges these operations into the manifest's existing `api` overrides. */
export function withOperations(
  api: unknown,
  operations: readonly (readonly [string, OperationOverride])[],
): JsonObject {
  const given = overridesIn(api);
  const existing = isObject(given['operations']) ? given['operations'] : {};
  const changed = operations.map(([kind, fix]) => {
    const before = existing[kind];
    return [kind, { ...(isObject(before) ? before : {}), ...fix }] as const;
  });
  return { ...given, operations: { ...existing, ...(Object.fromEntries(changed) as JsonObject) } };
}

function exchangeLines(exchange: Exchange): readonly Phrase[] {
  const { operation, node, request, curl } = exchange;
  const answer = phraseOf(exchange, exchange.answer);
  const why = phraseOf(exchange, exchange.why);
  return [
    `  ${operation}: ${request}`,
    phrase`    ${message('node-returned', { node, answer })}`,
    phrase`    ${why}`,
    ...(curl === undefined ? [] : [phrase`    ${message('reproduce-with-curl', { curl })}`]),
  ];
}

export function suggestionLines(suggestion: JsonObject): readonly Phrase[] {
  const fields = Object.entries(suggestion).map(
    ([name, value]) => `${JSON.stringify(name)}: ${formatJson(value)}`,
  );
  return [message('suggested-fix'), ...indented(fields.join(',\n'))];
}

function routeLines(kind: string, routes: readonly Route[]): readonly Phrase[] {
  const paths = [...new Set(routes.map(({ path }) => path))].slice(0, routesShownMax);
  const named = paths.length === 0 ? '' : message('source-mentions', { paths: paths.join(', ') });
  return [
    message('no-other-route', { kind, where: named }),
    `  "api": { "operations": { "${kind}": { "path": "/…" } } }`,
    message('add-route'),
  ];
}

function indented(text: string): readonly string[] {
  return text.split('\n').map((line) => `  ${line}`);
}

const lineLengthMax = 90;

/** Formats JSON, keeping short values on one line. */
export function formatJson(value: Json): string {
  // Strings have no raw line breaks, so they stay as they are.
  const short = JSON.stringify(value, null, 1)
    .replace(/\[\n *|\n *\]/g, (found) => found.trim())
    .replace(/\n */g, ' ');
  if (short.length < lineLengthMax) return short;
  if (Array.isArray(value) && value.every(isObject))
    return `[\n${indented(value.map(formatJson).join(',\n')).join('\n')}\n]`;
  if (!isObject(value)) return short;
  const fields = Object.entries(value).map(
    ([name, field]) => `${JSON.stringify(name)}: ${formatJson(field)}`,
  );
  return `{\n${indented(fields.join(',\n')).join('\n')}\n}`;
}
