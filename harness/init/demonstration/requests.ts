/**
 * Turns a client's recorded requests into templates of a write and a read. The key is a word that a request shares with a
 * later one, and the value is a word that only the earlier one has. The trial decides between the readings. Pure.
 */
import { unescape } from 'node:querystring';
import { isObject, type Json } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import type { Conversation, Listener } from '../../contract/demonstration.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Candidates, Request } from '../../contract/initTrial.ts';
import type { WireMethod } from '../../contract/wire.ts';
import { headEnd, parseHead } from '../../wire/httpHead.ts';
import { readChunks } from '../../wire/responseParser.ts';
import { unique } from '../candidates.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';

export interface Usage {
  readonly candidates: Candidates;
  /** Where the likeliest write went. */
  readonly entrance: Listener;
  readonly notes: readonly Phrase[];
}

interface Exchange {
  readonly request: Request;
  readonly response: string;
  readonly to: Listener;
}

interface Reading {
  readonly write: Request;
  readonly read: Request;
  readonly entrance: Listener;
  /** By the word that each replaces. */
  readonly placeholders: ReadonlyMap<string, string>;
  /** The read returned the value. */
  readonly isConfirmed: boolean;
}

const exchangesMax = 40;
const wordsMax = 20;
const candidatesMax = 12;
const form = /^[\w-]+=\S*$/;
const expiry = /^(ttl|expir)/i;
const counterOrId =
  /^(ts|time_?stamp|nonce|seq(uence)?([-_]?(no|num|number|id))?|(req|request|op|msg|message)[-_]?id|idempotency[-_]?key)$/i;

/** Undefined if the client sent no write and read over HTTP. Throws UsageError if they are ambiguous. */
export function usageIn([first = [], second = []]: readonly (readonly Conversation[])[]): Usage | undefined {
  const [readings = [], repeated = []] = [readingsOf(first), readingsOf(second)].filter(
    (all) => all.length > 0,
  );
  const [best] = readings;
  if (best === undefined) return undefined;
  const generated = new Set<string>();
  const templates = (kind: 'write' | 'read'): readonly Request[] => {
    const again = repeated.map((reading) => reading[kind]);
    const all = unique(readings.map((reading) => reading[kind])).slice(0, candidatesMax);
    return unique(all.map((request) => withoutGenerated(request, again, generated)));
  };
  const candidates = { writes: templates('write'), reads: templates('read'), areDemonstrated: true };
  requireDistinctWords(best, [candidates.writes[0]!, candidates.reads[0]!]);
  const notes = generated.size > 0 ? [message('demo.generated', { names: [...generated].join(', ') })] : [];
  return { candidates, entrance: best.entrance, notes };
}

/** In `{"value": 2, "w": 2}`, either field may be the value. With a placeholder in both, the trial could still pass. */
function requireDistinctWords({ placeholders }: Reading, templates: readonly Request[]): void {
  for (const [word, placeholder] of placeholders) {
    const isRepeated = templates.some((template) => JSON.stringify(template).split(placeholder).length > 2);
    if (isRepeated && /^\d{1,3}$/.test(word))
      throw new UsageError(message('demo.sent-twice', { word, placeholder }));
  }
}

function exchangesIn({ host, port, sent, received }: Conversation): readonly Exchange[] {
  const bytes = Buffer.from(sent, 'latin1');
  const responses = Buffer.from(received, 'latin1')
    .toString()
    .split(/(?=HTTP\/1\.[01] \d{3})/);
  const exchanges: Exchange[] = [];
  for (let at = 0; sent.includes(headEnd, at);) {
    const head = sent.slice(at, sent.indexOf(headEnd, at));
    const { startLine, body: length } = parseHead(head);
    const [, method, path = ''] = /^(GET|POST|PUT|PATCH|DELETE) (\/\S*) HTTP\/1/.exec(startLine) ?? [];
    if (method === undefined || length === 'opaque') break;
    const start = at + head.length + headEnd.length;
    const end = start + (typeof length === 'number' ? length : 0);
    const content =
      length === 'chunked' ? readChunks(bytes, start) : { body: bytes.toString('utf8', start, end), end };
    if (content === null || 'malformed' in content) break;
    const request = requestOf(method as WireMethod, path, content.body);
    exchanges.push({ request, response: responses[exchanges.length] ?? '', to: { host, port } });
    at = content.end;
  }
  return exchanges;
}

/** A mapping cannot send a form, but many frameworks take its fields from the query too. */
function requestOf(method: WireMethod, path: string, text: string): Request {
  if (text === '') return { method, path };
  if (form.test(text)) return { method, path: `${path}${path.includes('?') ? '&' : '?'}${text}` };
  return { method, path, body: orElse(() => JSON.parse(text) as Json, text) };
}

/** Likeliest first. If the client reached a follower, none is confirmed. */
function readingsOf(conversations: readonly Conversation[]): readonly Reading[] {
  const exchanges = conversations
    .flatMap(exchangesIn)
    .filter(({ request }) => request.method !== 'DELETE')
    .slice(0, exchangesMax);
  const all = exchanges.flatMap((write, at) =>
    exchanges.slice(at + 1).flatMap((read) => readingsOfPair(write, read)),
  );
  return all.toSorted((one, other) => Number(other.isConfirmed) - Number(one.isConfirmed));
}

function readingsOfPair(write: Exchange, read: Exchange): readonly Reading[] {
  const [written, asked] = [wordsIn(write.request), wordsIn(read.request)];
  // The end of a path is likelier to be the key than its start.
  const keys = asked.filter((word) => written.includes(word)).toReversed();
  const values = written.filter((word) => !asked.includes(word));
  const squeezed = (text: string): string => text.replaceAll(/[\s\\]/g, '');
  const returned = /^\S+ 2/.test(read.response) ? squeezed(read.response.split(headEnd)[1] ?? '') : '';
  // A read of the whole table names no key, but its response does.
  const listed = values.filter((word) => returned.includes(`"${word}":`));
  const readings = [...keys, ...listed].flatMap((key) =>
    values.map((value): Reading => {
      const placeholders = new Map([
        [key, '{key}'],
        [value, '{value}'],
      ]);
      const template = ({ request }: Exchange): Request =>
        replaceWords(request, (word) => placeholders.get(word));
      const isConfirmed = returned.includes(squeezed(value));
      return { write: template(write), read: template(read), entrance: write.to, placeholders, isConfirmed };
    }),
  );
  return readings.filter((reading) => {
    const text = JSON.stringify(reading.write);
    return text.includes('{key}') && /\{value\}(?!":)/.test(text);
  });
}

function wordsIn(request: Request): readonly string[] {
  const words = new Set<string>();
  replaceWords(request, (word) => void words.add(word));
  // A field is likelier to be the value than the body around it.
  const body = JSON.stringify(request.body);
  if (words.delete(body)) words.add(body);
  return [...words].filter((word) => word.trim() !== '').slice(0, wordsMax);
}

/**
 * Offers each part that may be a key or a value: segments of the path, values in the query, the body's values and names,
 * and the words of a command such as `SET a 1`. A whole comes before its parts.
 */
function replaceWords(
  { method, path, body }: Request,
  replacement: (word: string) => string | undefined,
): Request {
  const inText = (text: string): string =>
    replacement(text) ?? text.replaceAll(/[^\s=]+/g, (word) => replacement(word) ?? word);
  const inJson = (value: Json): Json => {
    if (value === null || typeof value === 'boolean') return value;
    if (typeof value === 'string') return inText(value);
    const whole = replacement(JSON.stringify(value));
    if (whole !== undefined || typeof value === 'number') return whole ?? value;
    if (!isObject(value)) return value.map(inJson);
    const fields = Object.entries(value);
    // Only in `{"pear": 1}` may a name be the key.
    const inName = (name: string): string =>
      fields.length === 1 && replacement(name) === '{key}' ? '{key}' : name;
    return Object.fromEntries(fields.map(([name, field]) => [inName(name), inJson(field)]));
  };
  return {
    method,
    path: path.replaceAll(/(?<=[/=])[^/?&=]+/g, (part) => replacement(unescape(part)) ?? part),
    ...(body !== undefined && { body: inJson(body) }),
  };
}

/**
 * Removes the fields and parameters that are for a single use, or that the client's second run changed, and adds their
 * names to `generated`. A fixed timestamp, request id or expiry time would make a correct program drop writes.
 */
function withoutGenerated(request: Request, again: readonly Request[], generated: Set<string>): Request {
  const twins = again.filter((other) => shapeOf(other) === shapeOf(request));
  const twin =
    twins.find((other) => JSON.stringify(other) === JSON.stringify(request)) ?? twins[0] ?? request;
  const stays = (name: string, value: Json, other: Json | undefined): boolean => {
    const text = JSON.stringify(value);
    const isConstant = text === JSON.stringify(other) && !isForSingleUse(name, text);
    if (isConstant || /\{(key|value)\}/.test(text)) return true;
    generated.add(name);
    return false;
  };
  const common = (value: Json, other: Json | undefined): Json => {
    if (!isObject(value) || !isObject(other)) return value;
    const kept = Object.entries(value).filter(([name, field]) => stays(name, field, other[name]));
    return Object.fromEntries(kept.map(([name, field]) => [name, common(field, other[name])]));
  };
  const [route = '', ...parameters] = request.path.split(/[?&]/);
  const others = twin.path.split(/[?&]/).slice(1);
  const query = parameters.filter((each, at) => stays(each.split('=', 1)[0]!, each, others[at]));
  return {
    method: request.method,
    path: query.length === 0 ? route : `${route}?${query.join('&')}`,
    ...(request.body !== undefined && { body: common(request.body, twin.body) }),
  };
}

/** A curl line spells such fields out, so they do not change. An expiry time of 0 or -1 usually means never. */
function isForSingleUse(name: string, text: string): boolean {
  return counterOrId.test(name) || (expiry.test(name) && /(?<![-\d])[1-9]/.test(text));
}

/** The route, and the names that have placeholders. */
function shapeOf(request: Request): string {
  const places = JSON.stringify(request).match(/[\w-]*\W{0,3}\{(key|value)\}/g) ?? [];
  return [request.method, request.path.split('?', 1)[0], ...places].join(' ');
}
