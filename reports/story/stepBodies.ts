/** Adds to the steps of a simulated test what crossed the network: the bodies of its requests, and the messages about its key. */
import { fieldsOf, isObject, type Json } from '../../harness/base/json.ts';
import type { SimTrace } from '../../harness/contract/trace.ts';
import type { TimedOperation } from '../data/view.ts';
import { visible, visibleJson } from '../data/text.ts';
import { keyFieldOf } from '../messages/payload.ts';
import { isClient, transitsOf, type Transit } from '../messages/transit.ts';
import { observationsOf, type Witness } from './witness.ts';

export type Traffic = Pick<SimTrace, 'messages' | 'requests'>;

/** What the bodies of a request and its response held besides the key and the value, such as a vector clock. */
export interface Bodies {
  readonly sent?: string | undefined;
  readonly received?: string | undefined;
}

export interface MessageStep {
  readonly kind: 'message';
  readonly from: string;
  readonly to: string;
  readonly content: string;
}

type Arrival = readonly [timeNs: number, step: MessageStep];

const messagesMax = 8;
const bodyLengthMax = 140;

export function bodiesOf(
  { operation: { invocation, completion } }: TimedOperation,
  { requests = [] }: Traffic,
): Bodies {
  const endNs = completion?.timeNs ?? Infinity;
  // After a redirect, the last one counts.
  const request = requests.findLast(
    ({ process, sentNs, endNs: respondedNs }) =>
      process === invocation.process && sentNs >= invocation.timeNs && respondedNs <= endNs,
  );
  const told = (name: string, value: Json): boolean =>
    value === invocation.key || (/^val/i.test(name) && [invocation.value, completion?.value].includes(value));
  const rest = (body: Json | undefined): string | undefined => {
    const fields = Object.entries(fieldsOf(body)).filter(([name, value]) => !told(name, value));
    return fields.length === 0 ? undefined : visibleJson(Object.fromEntries(fields), bodyLengthMax);
  };
  return { sent: rest(request?.body), received: rest(request?.response) };
}

/**
 * The last messages about the witness's key that reached or left one of its nodes. Of those that say the same on one link, only the
 * first to arrive is listed, since programs repeat their whole state.
 */
export function messageSteps(witness: Witness, { messages }: Traffic): readonly Arrival[] {
  const observations = observationsOf(witness);
  const key = observations[0]?.operation.operation.invocation.key;
  if (key === undefined) return [];
  const nodes = new Set(observations.map(({ node }) => node));
  const endNs = Math.max(...observations.map(({ operation }) => operation.endNs));
  const relevant = messages.filter(
    ({ from, to, fate, timeNs }) =>
      fate === 'arrived' &&
      timeNs <= endNs &&
      (nodes.has(from) || nodes.has(to)) &&
      !isClient(from) &&
      !isClient(to),
  );
  const steps = new Map<string, Arrival>();
  for (const transit of transitsOf(relevant)) {
    const content = contentAbout(transit, key);
    const { from, to, arrivalsNs } = transit;
    const name = `${from} ${to} ${content}`;
    if (content !== undefined && !steps.has(name))
      steps.set(name, [arrivalsNs[0]!, { kind: 'message', from, to, content }]);
  }
  return [...steps.values()].slice(-messagesMax);
}

/** As in `POST /sync {"x":{"value":1}}`. Undefined if the message does not name the key. */
function contentAbout({ message }: Transit, key: string): string | undefined {
  const { type, body } = fieldsOf(message);
  const isInPath =
    typeof type === 'string' &&
    type
      .split(/[/?&=]/)
      .slice(1)
      .includes(key);
  const part = isInPath ? body : partAbout(body ?? message, key);
  if (!isInPath && part === undefined) return undefined;
  const words = [
    typeof type === 'string' && visible(type, 60),
    part !== undefined && visibleJson(part, bodyLengthMax),
  ];
  return words.filter((word) => word !== false).join(' ');
}

/** The last object whose field `key` names the key, or the last entry under that name. */
function partAbout(json: Json, key: string): Json | undefined {
  if (typeof json !== 'object' || json === null) return undefined;
  if (isObject(json) && keyFieldOf(json) === key) return json;
  if (isObject(json) && Object.hasOwn(json, key)) return { [key]: json[key]! };
  return Object.values(json)
    .map((child) => partAbout(child, key))
    .findLast((part) => part !== undefined);
}
