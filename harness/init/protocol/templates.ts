/** Finds the key, the value and their lengths in a client's recorded requests. */
import { isDeepStrictEqual } from 'node:util';
import type { Conversation, Turn } from '../../contract/demonstration.ts';
import type { Entry, Protocol } from '../../contract/protocol.ts';
import { isHttp } from '../../targets/submission/protocol/socket.ts';
import { literal } from './proposals.ts';

interface Request extends Turn {
  readonly before: readonly Turn[];
  readonly conversation: Conversation;
}

/** A word, or an escape of printf that must not join the word after it. */
const token = /(\\[rnt]|\w+(?:[.-]\w+)*)/;
const requestsMax = 20;
const requestBytesMax = 2000;
const fieldName = /^(key|value|val|op|cmd|command|type|action|method|args|params|set|put|get|write|read)$/i;
/** With a fixed expiry or timestamp, a correct program would seem to lose writes. */
const fixedTime = /\b(ttl|expir\w*|[ep]x|p?setex|ts|time_?stamp)[\s"':=$]+[1-9]/i;
/** A program may drop a write that repeats such a field. It counts for each client, whose name is therefore replaced too. */
const numbering =
  /\b((req(uest)?|op|msg|message)[-_]?id|idempotency[-_]?key|nonce|seq(uence)?([-_]?(no|num|number|id))?)\b/i;
const idField =
  /\b((?:(?:client|req|request|op|msg|message)[-_]?id|idempotency[-_]?key|nonce)[ "':=\\]+)\w[\w.-]*/gi;
const bulkKey = /\$\d+\r\n[\w:]*\{key\}[\w:]*(?=\r\n)/g;

function isText(bytes: string): boolean {
  return !/[^\P{Cc}\s]|\uFFFD/u.test(Buffer.from(bytes, 'latin1').toString());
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
  return [...new Set(text.split(token).filter((piece) => /^\w/.test(piece)))];
}

/** In binary data, the byte beside a word may happen to be a letter. A short word may occur anywhere by chance. */
function has(bytes: string, word: string): boolean {
  const isLong = word.length > 2;
  return wordsIn(bytes).includes(word) || (isLong && !isText(bytes) && bytes.includes(word));
}

/** The words that may be the key and the value, likeliest first. A later read shares the key, which the value usually follows. */
export function entriesIn(
  conversations: readonly Conversation[],
  commands: readonly string[],
): readonly Entry[] {
  const typed = wordsIn(commands.join(' '));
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
          return { key, value, score, distance: Math.abs(words.indexOf(key) - 1 - words.indexOf(value)) };
        }),
      );
    }),
  );
  const ranked = scored.toSorted((one, other) => other.score - one.score || one.distance - other.distance);
  return [...new Map(ranked.map(({ key, value }) => [`${key} ${value}`, { key, value }])).values()];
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
export function pairIn(
  take: readonly Conversation[],
  { key, value }: Entry,
): Record<'write' | 'read', Request> | undefined {
  const requests = requestsIn(take).filter(({ sent }) => has(sent, key));
  // A cas has the value too, but is longer.
  const length = requests.find(({ sent }) => has(sent, value))?.sent.length;
  const at = requests.findLastIndex(({ sent }) => has(sent, value) && sent.length === length);
  const later = requests.slice(at + 1).filter(({ sent }) => !has(sent, value));
  const read = later.find(({ received }) => has(received, value)) ?? later[0];
  return at < 0 || read === undefined ? undefined : { write: requests[at]!, read };
}

/** Undefined if the two takes are not text, have a fixed time, or differ, as in a signature. */
export function requestsOf(takes: readonly (readonly Conversation[])[], entry: Entry): Protocol | undefined {
  const [first, second] = takes.map((take) => pairIn(take, entry));
  if (first === undefined || second === undefined) return undefined;
  const [write, read] = (['write', 'read'] as const).map((kind) => {
    const { sent, before, conversation } = second[kind];
    if (!isHttp(sent) && !isText(conversation.sent + conversation.received)) return undefined;
    const template = templateOf(sent, entry);
    if (template !== templateOf(first[kind].sent, entry) || fixedTime.test(template)) return undefined;
    const steps = before.filter((turn) => !has(turn.sent, entry.key));
    return { template, opening: steps.map((turn) => ({ send: turn.sent, until: endOf(turn.received) })) };
  });
  if (!write || !read || !isDeepStrictEqual(write.opening, read.opening)) return undefined;
  return {
    write: write.template,
    read: read.template,
    ...(write.opening.length > 0 && { opening: write.opening }),
    ...(second.write.conversation.halfCloses === true && { halfCloses: true }),
    ...(/^\d+$/.test(entry.key) && { numberedKeys: true }),
  };
}

function templateOf(text: string, { key, value }: Entry): string {
  const pieces = text
    .split(token)
    .map((word) => (word === key ? '{key}' : word === value ? '{value}' : word));
  // In RESP, a key such as `user:1` is replaced whole, since its length precedes it.
  const template = pieces.join('').replaceAll(bulkKey, '$${keyLength}\r\n{key}');
  const renewed = numbering.test(template) ? template.replaceAll(idField, '$1{id}') : template;
  // RESP, memcached and netstrings put a length right before its field.
  return renewed.replaceAll(/\d+(?=(?:\r?\n|:)\{(key|value)\})/g, (length, field: keyof Entry) =>
    Number(length) === { key, value }[field].length ? `{${field}Length}` : length,
  );
}

/** Where a greeting, or the reply to a login, ends. Its text may differ between nodes. */
export function endOf(reply: string): string {
  const lines = reply.split('\n');
  return `^(?:[^\\n]*\\n){${lines.length - 1}}.*${literal(lines.at(-1)!.slice(-2))}`;
}
