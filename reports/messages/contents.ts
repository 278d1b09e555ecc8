/** Reads message bodies without knowing the protocol: what they say about a key, and which request they answer. */
import { withShortBase64 } from '../../harness/base/base64.ts';
import { fieldsOf, isObject, type Json } from '../../harness/base/json.ts';
import { truncated } from '../data/text.ts';
import { entriesOf, oneLine } from '../state/fields.tsx';
import { isCounter, type Delivery } from './causalPast.ts';

const depthMax = 8;
const labelLengthMax = 140;

/**
 * The part of a message that is about a key: the field of that name, or the object or list that names the key. Of
 * several parts, the last, which is usually the newest.
 */
export function partAbout(json: Json, key: string, depth: number = depthMax): Json | undefined {
  // Many workloads send `k12` as 12, which is recognisable only in a field called `key`.
  const names = ([name, child]: readonly [string, Json]): boolean =>
    typeof child === 'string' && child.includes(key)
      ? child.split(/[\s/?&=]/).includes(key)
      : name === 'key' && typeof child !== 'object' && String(child) === key.replace(/^\D+/, '');
  const entries = entriesOf(json);
  if (entries.some(names)) return json;
  for (const [name, child] of entries.toReversed()) {
    if (name === key && isObject(json)) return { [key]: child };
    const part = depth > 0 ? partAbout(child, key, depth - 1) : undefined;
    if (part !== undefined) return part;
  }
  return undefined;
}

/** A label such as `POST /sync k1: {value: 5}`. Of a message about several keys, it shows only the given one. */
export function labelOf(
  { content, label }: Pick<Delivery, 'content' | 'label'>,
  key: string | undefined,
): string {
  if (label !== undefined) return truncated(label, labelLengthMax);
  if (!isObject(content))
    return truncated(typeof content === 'string' ? content : oneLine(content), labelLengthMax);
  const { type = 'message', request: _request, headers: _headers, body, ...own } = fieldsOf(content);
  const fields = { ...own, ...(isObject(body) ? body : body !== undefined && { body }) };
  const part = (key === undefined ? undefined : partAbout(fields, key)) ?? fields;
  const texts = isObject(part)
    ? entriesOf(part)
        .filter(([name, value]) => !isCounter(name, value) && !(name === 'type' && value === type))
        .sort(([a], [b]) => Number(/^(key|value)$/.test(b)) - Number(/^(key|value)$/.test(a)))
        .map(([name, value]) => `${name}: ${oneLine(withShortBase64(value), 110)}`)
    : [oneLine(part)];
  return truncated(
    `${typeof type === 'string' ? type : oneLine(type)} ${texts.join(', ')}`.trim(),
    labelLengthMax,
  );
}

/** Maps each reply to the latest unanswered request that it fits. `deliveries` are in order of arrival. */
export function requestsOf(deliveries: readonly Delivery[]): ReadonlyMap<Delivery, Delivery> {
  const open = new Map<string, Delivery[]>();
  const requests = new Map<Delivery, Delivery>();
  for (const delivery of deliveries) {
    const { from, to, sentNs, content, hasArrived } = delivery;
    const { type, request, msg_id: asked, in_reply_to: answered, id, ticket, round } = fieldsOf(content);
    const shared = id ?? ticket ?? round;
    const waiting = open.get(JSON.stringify([to, from, answered ?? request ?? shared ?? null])) ?? [];
    const at = waiting.findLastIndex((one) => one.timeNs <= sentNs && fieldsOf(one.content)['type'] !== type);
    const [found] = at < 0 ? [] : waiting.splice(at, 1);
    if (found !== undefined) requests.set(delivery, found);
    else if (hasArrived) {
      const name = JSON.stringify([from, to, asked ?? shared ?? type ?? '']);
      open.set(name, [...(open.get(name) ?? []).slice(-8), delivery]);
    }
  }
  return requests;
}
