/** Finds the key, the value and their lengths in a client's recorded requests. */
import type { Conversation } from '../../contract/demonstration.ts';
import type { Call, Calls, Entry, Part, Turn } from '../../contract/replay.ts';

/** One run of the client's commands, with the key and the value that it is supposed to have used. */
export interface Take extends Entry {
  readonly conversations: readonly Conversation[];
}

interface Request extends Turn {
  readonly before: readonly Turn[];
  readonly conversation: Conversation;
}

const wordPattern = /\w+(?:[.-]\w+)*/g;
const requestsMax = 20;
const requestBytesMax = 2000;
/** Outside Latin-1, so no recorded byte equals them. */
export const marks = { key: '\u{100}', value: '\u{101}' } as const;
/** With a fixed expiry or timestamp, a correct program would seem to lose writes. */
export const fixedTime = /\b(ttl|expir\w*|[ep]x|p?setex|ts|time_?stamp)[\s"':=$]+[1-9]/i;
const fieldName = /^(key|value|val|op|cmd|command|type|action|method|args|params|set|put|get|write|read)$/i;

export function isText(bytes: string): boolean {
  return /^[\t\r\n -~\u0100\u0101]*$/.test(bytes) || !/[^\P{Cc}\s]|\uFFFD/u.test(decoded(bytes));
}

function decoded(bytes: string): string {
  return Buffer.from(bytes.replaceAll(/[\u0100\u0101]/g, ''), 'latin1').toString();
}

export function isHttp(bytes: string): boolean {
  return /^[A-Z]+ \/\S* HTTP\/1/.test(bytes);
}

/** Without the headers that belong to one connection, which `fetch` sets by itself. */
export function withoutFraming(sent: string): string {
  const framing =
    /\r\n(host|content-length|connection|accept-encoding|user-agent|upgrade|http2-settings):.*/gi;
  return isHttp(sent) ? sent.replaceAll(framing, '') : sent;
}

function requestsIn(conversations: readonly Conversation[]): readonly Request[] {
  const all = conversations.flatMap((conversation) => {
    const turns = (conversation.turns ?? []).filter(
      ({ sent }) => sent !== '' && sent.replaceAll(/\0+/g, '\0').length < requestBytesMax,
    );
    return turns.map(({ sent, received }, at) => ({
      sent: withoutFraming(sent),
      received,
      before: isHttp(sent) ? [] : turns.slice(0, at),
      conversation,
    }));
  });
  if (all.length !== 1) return all.slice(0, requestsMax);
  // As in `printf 'SET a 1\nGET a\n' | nc`.
  const only = all[0]!;
  const lines = only.sent.split(only.sent.startsWith('*') ? /(?<=\n)(?=\*)/ : /(?<=\n)/);
  return lines.slice(0, requestsMax).map((sent) => ({ ...only, sent }));
}

export function wordsIn(text: string): readonly string[] {
  return [...new Set(text.match(wordPattern))];
}

/** In binary data, the byte beside a word may happen to be a letter. A short word may occur anywhere by chance. */
function has(bytes: string, word: string): boolean {
  const isLong = word.length > 2;
  return wordsIn(bytes).includes(word) || (isLong && !isText(bytes) && bytes.includes(word));
}

/** The words that may be the key and the value, likeliest first. A write shares only its key with a later read. */
export function entriesIn(
  conversations: readonly Conversation[],
  commands: readonly string[],
): readonly Entry[] {
  const typed = wordsIn(commands.join(' ').replaceAll(/\\[rn]/g, ' '));
  const scoreOf = (word: string): number => 2 * Number(typed.includes(word)) - Number(fieldName.test(word));
  const requests = requestsIn(conversations);
  const scored = requests.flatMap((write, at) =>
    requests.slice(at + 1).flatMap((read) => {
      const content = isHttp(write.sent) ? write.sent.replace(/ HTTP\/1[^]*?\r\n\r\n/, ' ') : write.sent;
      const words = wordsIn(content).toReversed();
      const keys = words.filter((word) => has(read.sent, word));
      const values = words.filter((word) => !keys.includes(word));
      return keys.flatMap((key) =>
        values.map((value) => {
          const score = scoreOf(key) + scoreOf(value) + Number(has(read.received, value));
          return { key, value, score };
        }),
      );
    }),
  );
  const ranked = scored.toSorted((one, other) => other.score - one.score);
  return [...new Map(ranked.map(({ key, value }) => [`${key} ${value}`, { key, value }])).values()];
}

/** The different requests that name the likeliest key, without the headers of HTTP. */
export function requestsAboutKey(
  conversations: readonly Conversation[],
  commands: readonly string[],
): readonly string[] {
  const [entry] = entriesIn(conversations, commands);
  const requests = requestsIn(conversations).map(({ sent }) => sent.replace(/ HTTP\/1[^]*?\r\n\r\n/, ' '));
  return [...new Set(requests.filter((sent) => entry !== undefined && has(sent, entry.key)))];
}

/** Whether a reply had a word that only an earlier request sent, as when a write was read back. */
export function returnsValue(conversations: readonly Conversation[]): boolean {
  const requests = requestsIn(conversations);
  return requests.some((read, at) => {
    const reply = isHttp(read.sent) ? (read.received.split('\r\n\r\n')[1] ?? '') : read.received;
    const earlier = requests.slice(0, at).flatMap(({ sent }) => wordsIn(sent));
    return earlier.some((word) => !fieldName.test(word) && !has(read.sent, word) && has(reply, word));
  });
}

/** The last write and the last read, since a client may have been redirected before. */
export function pairIn({ conversations, key, value }: Take): Record<keyof Calls, Request> | undefined {
  const requests = requestsIn(conversations).filter(({ sent }) => has(sent, key));
  // A cas has the value too, but is longer.
  const length = requests.find(({ sent }) => has(sent, value))?.sent.length;
  const at = requests.findLastIndex(({ sent }) => has(sent, value) && sent.length === length);
  const later = requests.slice(at + 1).filter(({ sent }) => !has(sent, value));
  const read = later.find(({ received }) => has(received, value)) ?? later[0];
  return at < 0 || read === undefined ? undefined : { write: requests[at]!, read };
}

/** Undefined if the takes are not text, have a fixed time, or differ, as in an id that only the client can make. */
export function callsOf(one: Take, other: Take): Calls | undefined {
  const [first, second] = [pairIn(one), pairIn(other)];
  if (first === undefined || second === undefined) return undefined;
  const [write, read] = (['write', 'read'] as const).map((kind): Call | undefined => {
    const { sent, before, conversation } = second[kind];
    if (!isHttp(sent) && !isText(conversation.sent + conversation.received)) return undefined;
    if (sent !== first[kind].sent || fixedTime.test(withMarks(sent, other))) return undefined;
    const opening = before.filter((turn) => !has(turn.sent, other.key));
    return { opening, request: partsOf(sent, other), halfCloses: conversation.halfCloses === true };
  });
  return write && read && { write, read };
}

function withMarks(bytes: string, { key, value }: Entry): string {
  return bytes.replaceAll(wordPattern, (word) =>
    word === key ? marks.key : word === value ? marks.value : word,
  );
}

function partsOf(bytes: string, entry: Entry): readonly Part[] {
  const tokens = withMarks(bytes, entry).match(/\d+|[^]/g) ?? [];
  const parts: Part[] = [];
  for (const [at, token] of tokens.entries()) {
    const part = partOf(token, tokens.slice(at + 1, at + 4).join(''), entry);
    const last = parts.at(-1);
    if (part.kind !== 'bytes' || last?.kind !== 'bytes') parts.push(part);
    else parts[parts.length - 1] = { kind: 'bytes', bytes: last.bytes + part.bytes };
  }
  return parts;
}

function partOf(token: string, following: string, entry: Entry): Part {
  for (const kind of ['key', 'value'] as const) {
    if (token === marks[kind]) return { kind };
    // RESP, memcached and netstrings put a length right before its field.
    const precedes = new RegExp(`^(\r?\n|:)${marks[kind]}`).test(following);
    if (precedes && token === String(entry[kind].length)) return { kind: 'length', of: kind };
  }
  return { kind: 'bytes', bytes: token };
}

export function bytesOf(parts: readonly Part[], entry: Entry): string {
  const fill = (part: Part): string => {
    if (part.kind === 'bytes') return part.bytes;
    return part.kind === 'length' ? String(entry[part.of].length) : entry[part.kind];
  };
  return parts.map(fill).join('');
}
