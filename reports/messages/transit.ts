/** Reassembles messages from the lines of messages.jsonl, and detects whether a message carries a given value. */
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import { fieldsOf, isObject, type Json, type JsonObject } from '../../harness/base/json.ts';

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

/** One transit per message, in send order. */
export function transitsOf(lines: readonly MessageRecord[]): readonly Transit[] {
  const byMessage = new Map<string, Transit>();
  for (const { from, to, sentNs, message, fate, timeNs } of lines) {
    const name = `${from} ${to} ${sentNs}`;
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

export function bodyOf({ message }: Transit): { readonly [member: string]: Json | undefined } {
  return fieldsOf(fieldsOf(message)['body']);
}

/** The value being traced, and its key if messages include one. */
export interface TracedValue {
  readonly value: Json;
  readonly key: string | undefined;
}

/** A log line starts with times and node names, so no message body starts before this column. */
const bodyAt = 60;

/** A cheap filter on raw lines, since a log can have millions. */
export function mayCarry({ value }: TracedValue): (line: string) => boolean {
  const text = JSON.stringify(value);
  const escaped = text.replaceAll(/[$()*+./?[\\\]^{|}]/g, String.raw`\$&`);
  const wholeToken = new RegExp(`(?<![\\w.-])${escaped}(?![\\w.])`);
  return (line) => line.includes(text, bodyAt) && wholeToken.test(line.slice(line.indexOf('"message":')));
}

/** Fields that only hold message ids. */
const idFields: readonly string[] = ['msg_id', 'in_reply_to'];

/** The body without its message ids. */
export function contentOf(transit: Transit): JsonObject {
  return Object.fromEntries(
    Object.entries(bodyOf(transit)).filter(([name]) => !idFields.includes(name)),
  ) as JsonObject;
}

/** Maximum depth of a value below its key, as in `{"key": 1, "value": {"is": 5, "since": 17}}`. */
const depthMax = 2;
/** Field names that denote a key and its value. Other fields hold terms, versions or lengths. */
const keyName = /^k(ey)?$/i;
const valueName = /^(v|val|value|to|new.*)$/i;

/** For a truncated message, only the two ends that were kept are searched. */
export function carries(transit: Transit, subject: TracedValue): boolean {
  const { message } = transit;
  if (typeof message === 'string')
    return subject.key === undefined && mayCarry(subject)(`"message":${message}`);
  const content = contentOf(transit);
  return subject.key === undefined
    ? contains(content, subject.value, Infinity)
    : containsUnderKey(content, subject.key, subject.value);
}

/** Whether the message may carry the value in an encoding that `carries` does not recognise. */
export function mayCarryUndetected(transit: Transit, subject: TracedValue): boolean {
  if (carries(transit, subject)) return false;
  const { key, value } = subject;
  if (typeof transit.message === 'string' || key === undefined) return true;
  const names = namesOf(key);
  const hasKey = (json: Json): boolean =>
    typeof json === 'object'
      ? childrenOf(json).some(
          ([name, child]) => (!Array.isArray(json) && names.includes(name)) || hasKey(child),
        )
      : names.includes(String(json));
  const content = contentOf(transit);
  return contains(content, value, Infinity) && hasKey(content);
}

/** Possible spellings of a key: many workloads send `k12` as 12. */
function namesOf(key: string): readonly string[] {
  return [key, key.replace(/^\D+/, '')];
}

function contains(json: Json | undefined, value: Json, depth: number): boolean {
  if (json === undefined) return false;
  if (json === value || (typeof value === 'object' && JSON.stringify(json) === JSON.stringify(value)))
    return true;
  return depth > 0 && childrenOf(json).some(([, child]) => contains(child, value, depth - 1));
}

/**
 * Whether the key is a sibling of the value, as in `{"key": 1, "value": 5}` and `["w", 1, 5]`, or its field name, as
 * in `{"1": 5}`.
 */
function containsUnderKey(json: Json, key: string, value: Json): boolean {
  const names = namesOf(key);
  const isList = Array.isArray(json);
  const children = childrenOf(json);
  const isKey = ([name, child]: readonly [string, Json]): boolean =>
    (isList || keyName.test(name)) &&
    (typeof child === 'string' || typeof child === 'number') &&
    names.includes(String(child));
  const isSibling = children.some(
    (one) =>
      isKey(one) &&
      children.some(
        (other) =>
          other !== one && (isList || valueName.test(other[0])) && contains(other[1], value, depthMax - 1),
      ),
  );
  const isFieldName = children.some(
    ([name, child]) => !isList && names.includes(name) && contains(child, value, depthMax),
  );
  return isSibling || isFieldName || children.some(([, child]) => containsUnderKey(child, key, value));
}

function childrenOf(json: Json): readonly (readonly [string, Json])[] {
  return Array.isArray(json) || isObject(json) ? (Object.entries(json) as [string, Json][]) : [];
}
