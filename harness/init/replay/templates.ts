/** Finds the key, the value and their lengths in a client's recorded requests. */
import type { Conversation } from '../../contract/demonstration.ts';
import type { Call, Calls, Entry, Part, Turn } from '../../contract/replay.ts';

interface Request extends Turn {
  readonly before: readonly Turn[];
  readonly conversation: Conversation;
}

/** A word, or an escape of printf that must not join the word after it. */
const token = /(\\[rnt]|\w+(?:[.-]\w+)*)/;
const requestsMax = 20;
const requestBytesMax = 2000;
const fieldName = /^(key|value|val|op|cmd|command|type|action|method|args|params|set|put|get|write|read)$/i;

function isText(bytes: string): boolean {
  return !/[^\P{Cc}\s]|\uFFFD/u.test(Buffer.from(bytes, 'latin1').toString());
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
): Record<keyof Calls, Request> | undefined {
  const requests = requestsIn(take).filter(({ sent }) => has(sent, key));
  // A cas has the value too, but is longer.
  const length = requests.find(({ sent }) => has(sent, value))?.sent.length;
  const at = requests.findLastIndex(({ sent }) => has(sent, value) && sent.length === length);
  const later = requests.slice(at + 1).filter(({ sent }) => !has(sent, value));
  const read = later.find(({ received }) => has(received, value)) ?? later[0];
  return at < 0 || read === undefined ? undefined : { write: requests[at]!, read };
}

/** Undefined if the two takes are not text, have a fixed time, or differ, as in an id that only the client can make. */
export function callsOf(takes: readonly (readonly Conversation[])[], entry: Entry): Calls | undefined {
  const [first, second] = takes.map((take) => pairIn(take, entry));
  if (first === undefined || second === undefined) return undefined;
  const [write, read] = (['write', 'read'] as const).map((kind): Call | undefined => {
    const { sent, before, conversation } = second[kind];
    if (!isHttp(sent) && !isText(conversation.sent + conversation.received)) return undefined;
    const request = partsOf(sent, entry);
    if (sent !== first[kind].sent || hasFixedTime(request)) return undefined;
    const opening = before.filter((turn) => !has(turn.sent, entry.key));
    return { opening, request, halfCloses: conversation.halfCloses === true };
  });
  return write && read && { write, read };
}

/** With a fixed expiry or timestamp, a correct program would seem to lose writes. */
function hasFixedTime(parts: readonly Part[]): boolean {
  const fixedTime = /\b(ttl|expir\w*|[ep]x|p?setex|ts|time_?stamp)[\s"':=$]+[1-9]/i;
  return parts.some((part) => part.kind === 'bytes' && fixedTime.test(part.bytes));
}

/** Splits a request or a command at its key and its value. */
function partsOf(text: string, entry: Entry): readonly Part[] {
  const parts: Part[] = [];
  let bytes = '';
  for (const piece of text.split(token)) {
    const kind = (['key', 'value'] as const).find((field) => entry[field] === piece);
    if (kind !== undefined) {
      // RESP, memcached and netstrings put a length right before its field.
      const length = new RegExp(`(?<!\\d)${piece.length}(\r?\n|:)$`).exec(bytes);
      if (length)
        parts.push({ kind: 'bytes', bytes: bytes.slice(0, length.index) }, { kind: 'length', of: kind });
      parts.push({ kind: 'bytes', bytes: length?.[1] ?? bytes }, { kind });
    }
    bytes = kind === undefined ? bytes + piece : '';
  }
  return [...parts, { kind: 'bytes', bytes }];
}

export function bytesOf(parts: readonly Part[], entry: Entry): string {
  const fill = (part: Part): string => {
    if (part.kind === 'bytes') return part.bytes;
    return part.kind === 'length' ? String(entry[part.of].length) : entry[part.kind];
  };
  return parts.map(fill).join('');
}
