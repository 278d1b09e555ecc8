/** Reassembles messages from the lines of messages.jsonl, and detects whether a message carries a given value. */
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import { traceEntriesMax, type SimTrace } from '../../harness/contract/trace.ts';
import { fieldsOf, isObject, type Json, type JsonObject } from '../../harness/base/json.ts';
import { isKey, isSameValue, keyFieldOf, partsOfRequest, valuesIn, valuesOfKey } from './payload.ts';

export interface Transit extends Pick<MessageRecord, 'from' | 'to' | 'sentNs' | 'message'> {
  /**
   * Arrival times: several if the message was duplicated, none if it was lost or arrived after the interval examined.
   */
  readonly arrivalsNs: readonly number[];
  /** When a fault stopped the message. */
  readonly stoppedNs: number | undefined;
}

/** The log entries between two times whose raw line passes the filter. */
export interface FindMessages {
  (fromNs: number, toNs: number, isWanted: (line: string) => boolean): readonly MessageRecord[];
  /**
   * Whether a search between these times finds everything that happened on the links, with its whole content. Absent
   * if the log does not record its gaps, as in a Maelstrom run.
   */
  readonly isComplete?: (fromNs: number, toNs: number) => boolean;
}

/** A search with this many results may have been cut short. */
export const resultsMax = 5000;

/** Searches a log that is in memory. */
export function findIn(records: readonly MessageRecord[]): FindMessages {
  return (fromNs, toNs, isWanted) =>
    records.filter((one) => one.timeNs >= fromNs && one.timeNs <= toNs && isWanted(JSON.stringify(one)));
}

/** The messages of a run of either kind; undefined if it has no log. */
export function finderOf({
  messages,
  trace,
}: {
  readonly messages?: FindMessages | undefined;
  readonly trace?: Pick<SimTrace, 'messages'> | undefined;
}): FindMessages | undefined {
  if (trace === undefined) return messages;
  const lastNs = trace.messages[traceEntriesMax - 1]?.timeNs ?? Infinity;
  return Object.assign(findIn(trace.messages), { isComplete: (_: number, toNs: number) => toNs < lastNs });
}

/** One transit per message, in send order. */
export function transitsOf(lines: readonly MessageRecord[]): readonly Transit[] {
  const byMessage = new Map<string, Transit>();
  for (const { from, to, sentNs, message, fate, timeNs } of lines) {
    // In virtual time, a node sends several messages at the same instant.
    const name = `${from} ${to} ${sentNs} ${JSON.stringify(message)}`;
    const known = byMessage.get(name) ?? { from, to, sentNs, message, arrivalsNs: [], stoppedNs: undefined };
    const update =
      fate === 'arrived'
        ? { arrivalsNs: [...known.arrivalsNs, timeNs] }
        : { stoppedNs: known.stoppedNs ?? timeNs };
    byMessage.set(name, { ...known, ...update });
  }
  return [...byMessage.values()].sort((a, b) => a.sentNs - b.sentNs);
}

export function isClient(name: string): boolean {
  return /^c\d+$/.test(name);
}

/** A filter on raw lines. Services count as nodes. */
export function isBetweenNodes(line: string): boolean {
  return !/"(from|to)":"c\d+"/.test(line.slice(0, line.indexOf('"message":')));
}

/** Whether any line from this time on passes the filter. Only the first is parsed. */
export function hasAny(find: FindMessages, fromNs: number, isWanted: (line: string) => boolean): boolean {
  let isFound = false;
  return find(fromNs, Infinity, (line) => !isFound && (isFound = isWanted(line))).length > 0;
}

export function bodyOf({ message }: Transit): { readonly [member: string]: Json | undefined } {
  return fieldsOf(fieldsOf(message)['body']);
}

/** The value being traced, and its key if messages include one. */
export interface TracedValue {
  readonly value: Json;
  readonly key: string | undefined;
  /** Whether the value is an element of a set or a list. */
  readonly isElement?: boolean;
}

/** Matches a value wherever it is not part of a longer word or number. */
function tokenOf(value: Json): RegExp {
  const text = typeof value === 'string' ? JSON.stringify(value).slice(1, -1) : JSON.stringify(value);
  const escaped = text.replaceAll(/[$()*+./?[\\\]^{|}]/g, String.raw`\$&`);
  return new RegExp(`(?<![\\w.-])${escaped}(?!\\w|\\.0*[1-9])`);
}

/** A cheap filter on raw lines, since a log can have millions. */
export function mayCarry({ value }: Pick<TracedValue, 'value'>): (line: string) => boolean {
  const token = tokenOf(value);
  return (line) => token.test(line.slice(line.indexOf('"message":')));
}

/** Fields that only hold message ids. */
const idFields: readonly string[] = ['msg_id', 'in_reply_to'];

/** The body without its message ids. */
export function contentOf(transit: Transit): JsonObject {
  return Object.fromEntries(
    Object.entries(bodyOf(transit)).filter(([name]) => !idFields.includes(name)),
  ) as JsonObject;
}

export function isMaelstrom({ message }: Transit): boolean {
  return fieldsOf(message)['dest'] !== undefined;
}

/** The values that a message recognisably holds for a key, or for the only object. */
function valuesOf(transit: Transit, { key, isElement = false }: Omit<TracedValue, 'value'>): readonly Json[] {
  const isNumbered = isMaelstrom(transit);
  const content = isNumbered ? contentOf(transit) : transit.message;
  if (typeof content === 'string') return [];
  if (key === undefined) return valuesIn(content, true);
  const search = { key, isCollection: isElement, isNumbered };
  const { type, request = type, body = {} } = fieldsOf(transit.message);
  const { path, query } = partsOfRequest(request);
  const isInUrl = path.includes(key) || keyFieldOf(query) === key;
  return isInUrl ? valuesIn([query, isObject(body) ? body : {}], isElement) : valuesOfKey(content, search);
}

/** Whether the value is in a position that shows it to be the traced one. Without a key, the text "1" may as well name a node. */
export function carries(transit: Transit, subject: TracedValue): boolean {
  const values = valuesOf(transit, subject);
  if (subject.key === undefined) return values.includes(subject.value);
  return values.some((each) => isSameValue(each, subject.value));
}

/** A cheap filter on raw lines for `isUndecoded`. */
export function mayBeUndecoded(line: string): boolean {
  return /"message":"|"body":"| bytes"|"omittedBytes":/.test(line);
}

/** Whether the log has only the size of the message, or part of its text. */
export function isUndecoded({ message }: Transit): boolean {
  const { type, body, omittedBytes } = fieldsOf(message);
  if (typeof message === 'string' || omittedBytes !== undefined) return true;
  if (typeof body === 'string') return body.length > plainTextMax || body.endsWith(' bytes');
  return body === undefined && typeof type === 'string' && type.endsWith(' bytes');
}

/** A longer body that is not JSON may be an encoding, such as base64. */
const plainTextMax = 40;

/** Whether the message may carry the value in a form that `carries` does not recognise. */
export function mayCarryUndetected(transit: Transit, subject: TracedValue): boolean {
  if (isUndecoded(transit)) return true;
  const { key, value } = subject;
  const text = JSON.stringify(isMaelstrom(transit) ? contentOf(transit) : transit.message);
  if (!tokenOf(value).test(text) || carries(transit, subject)) return false;
  if (key === undefined) return true;
  if (valuesOf(transit, subject).length > 0 && subject.isElement !== true) return false;
  // A response need not repeat the key of its request.
  return mentions(transit, key) || (isResponse(transit) && keyFieldOf(contentOf(transit)) === undefined);
}

/** Whether the key and the value both occur in the message, in any position. */
export function spellsOut(transit: Transit, subject: TracedValue): boolean {
  const { key, value } = subject;
  if (key === undefined) return carries(transit, subject);
  return mentions(transit, key) && tokenOf(value).test(JSON.stringify(transit.message));
}

/** Whether the key occurs anywhere in the message. */
export function mentions(transit: Transit, key: string): boolean {
  if (!isMaelstrom(transit)) return tokenOf(key).test(JSON.stringify(transit.message));
  const text = JSON.stringify(contentOf(transit));
  return tokenOf(key).test(text) || tokenOf(key.replace(/^\D+(?=\d)/, '')).test(text);
}

/** Whether the message names the key, and holds no value for it. */
export function isQuery(transit: Transit, key: string): boolean {
  const { type, body } = fieldsOf(transit.message);
  const { path, query } = partsOfRequest(type);
  const named = keyFieldOf(body ?? transit.message) ?? keyFieldOf(query);
  const isAboutKey = named === undefined ? path.includes(key) : isKey(named, key, true);
  return isAboutKey && !isResponse(transit) && valuesOf(transit, { key }).length === 0;
}

/** Whether the message is marked as a response. Those of the reference models are not. */
export function isResponse(transit: Transit): boolean {
  return typeof fieldsOf(transit.message)['request'] === 'string' || 'in_reply_to' in bodyOf(transit);
}
