/**
 * Finds the messages that were sent in the causal past of a violation (Lamport 1978), and collapses repeated
 * heartbeats and gossip.
 */
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import { isClient } from './transit.ts';

export interface Delivery extends Pick<MessageRecord, 'from' | 'to' | 'sentNs' | 'label' | 'message'> {
  /** When the message arrived, or was stopped by a fault. */
  readonly timeNs: number;
  readonly hasArrived: boolean;
  readonly content: Json;
  /** Number of later identical messages folded into this one. */
  readonly repeats: number;
}

/** For each node, the latest time at which it could have influenced the violation. */
export type Horizons = ReadonlyMap<string, number>;

/**
 * Messages between nodes and services, ordered by `timeNs`. A message that was held and later delivered counts once.
 */
export function deliveriesOf(messages: readonly MessageRecord[]): readonly Delivery[] {
  const idOf = ({ from, to, sentNs, message }: MessageRecord): string =>
    JSON.stringify([from, to, sentNs, message]);
  const between = messages.filter(({ from, to }) => !isClient(from) && !isClient(to));
  const hasHeld = between.some(({ fate }) => fate === 'held');
  const released = new Set(between.filter(({ fate }) => hasHeld && fate !== 'held').map(idOf));
  return between
    .filter((one) => one.fate !== 'held' || !released.has(idOf(one)))
    .map(({ fate, message, ...delivery }) => {
      // Unwrap the envelope of Maelstrom messages.
      const { dest, body = null } = fieldsOf(message);
      return {
        ...delivery,
        message,
        hasArrived: fate === 'arrived',
        content: dest === undefined ? message : body,
        repeats: 0,
      };
    });
}

/** A single backward pass over the deliveries is enough, because a message arrives after it is sent. */
export function horizonsOf(
  deliveries: readonly Delivery[],
  ends: Iterable<readonly [string, number]>,
): Horizons {
  const horizons = new Map<string, number>();
  const raise = (node: string, timeNs: number): unknown =>
    horizons.set(node, Math.max(timeNs, horizons.get(node) ?? -1));
  for (const [node, timeNs] of ends) raise(node, timeNs);
  for (const { from, to, sentNs, timeNs, hasArrived } of deliveries.toReversed())
    if (hasArrived && timeNs <= (horizons.get(to) ?? -1)) raise(from, sentNs);
  return horizons;
}

/** A message is late if it took this long, and four times as long as the median. */
const lateNsMin = 20e6;

/** Whether a field only holds a sequence number. */
export function isCounter(name: string, value: Json): boolean {
  return (
    /^(msg_id|in_reply_to|id|round|ticket)$/.test(name) || (name === 'operation' && typeof value === 'number')
  );
}

/**
 * Folds each message into the previous message of the same type on the same link, if they differ only in counters and
 * had the same fate. Folding restarts at each client request or fault (`breaksNs`), so that the resulting messages
 * are shown. A message that was held, or a late copy, is folded only with those that arrived along with it, because when it
 * arrived is what matters. Only the parts that `partOf` returns are compared.
 */
export function foldRepeats(
  deliveries: readonly Delivery[],
  breaksNs: readonly number[],
  partOf: (content: Json) => Json = (content) => content,
): readonly Delivery[] {
  const delaysNs = deliveries.map(({ sentNs, timeNs }) => timeNs - sentNs).sort((a, b) => a - b);
  const lateNs = Math.max(lateNsMin, 4 * (delaysNs[delaysNs.length >> 1] ?? 0));
  const kept: Delivery[] = [];
  const last = new Map<string, { readonly at: number; readonly text: string }>();
  for (const delivery of deliveries.toSorted((a, b) => a.sentNs - b.sentNs)) {
    const { from, to, sentNs, timeNs: endNs, hasArrived, content } = delivery;
    const lateAt = endNs - sentNs > lateNs ? Math.floor(endNs / lateNs) : null;
    const epoch = breaksNs.filter((timeNs) => timeNs <= sentNs).length;
    const kind = JSON.stringify([from, to, fieldsOf(content)['type']]);
    const text = JSON.stringify([epoch, lateAt, hasArrived, partOf(content)], (name, value: Json) =>
      isCounter(name, value) ? undefined : value,
    );
    const previous = last.get(kind);
    const first = previous?.text === text ? kept[previous.at] : undefined;
    if (previous === undefined || first === undefined) last.set(kind, { at: kept.push(delivery) - 1, text });
    else kept[previous.at] = { ...first, repeats: first.repeats + 1 };
  }
  return kept;
}
