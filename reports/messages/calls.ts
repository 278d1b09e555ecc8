/** Reads part of a message log as calls between nodes: each request with its reply, and equal calls as one. */
import { groupedBy } from '../../harness/base/groups.ts';
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import { isCounter } from './causalPast.ts';
import { bodyOf, isResponse, transitsOf, type Transit } from './transit.ts';

export interface Call {
  /** A request, a message that expects no reply, or a reply that may belong to several requests. */
  readonly sent: Transit;
  readonly reply?: Transit | undefined;
  /** Whether other such requests got replies, and the lines that were read show none to this one within a second. */
  readonly isUnanswered: boolean;
  /** How many equal calls were read, and when the last of them was sent. */
  readonly count: number;
  readonly lastNs: number;
}

/** The requests on one link that await a reply. After a reply that fits several of them, only their number is known. */
interface Waiting {
  requests: readonly Transit[];
  isInDoubt: boolean;
  /** The replies so far that fitted only one request, each with that request. */
  pairs: (readonly [request: Transit, reply: Transit])[];
}

/** A request that has waited this long is taken to be abandoned. */
const waitNsMax = 30e9;

/** In the order in which they were sent. Replies may come in any order, so one is paired only if its request is certain. */
export function callsIn(records: readonly MessageRecord[]): readonly Call[] {
  const replies = new Map<Transit, Transit>();
  const transits: Transit[] = [];
  const open: Transit[] = [];
  const byConnection = groupedBy(records, ({ from, to, connection }) =>
    [connection, ...[from, to].sort()].join(),
  );
  for (const lines of byConnection) {
    const waiting = new Map<string, Waiting>();
    for (const transit of transitsOf(lines)) {
      transits.push(transit);
      pair(transit, waiting);
    }
    for (const { requests, isInDoubt, pairs } of waiting.values()) {
      if (!isInDoubt) open.push(...requests);
      for (const [request, reply] of pairs) replies.set(request, reply);
    }
  }
  const paired = new Set(replies.values());
  const answered = new Set([...replies.keys()].map(typeOf));
  const dueNs = (records.at(-1)?.timeNs ?? 0) - 1e9;
  const unanswered = new Set(
    open.filter((each) => answered.has(typeOf(each)) && each.arrivalsNs[0]! < dueNs),
  );
  return transits
    .filter((transit) => !paired.has(transit))
    .sort((one, other) => one.sentNs - other.sentNs)
    .map((sent) => ({
      sent,
      reply: replies.get(sent),
      isUnanswered: unanswered.has(sent),
      count: 1,
      lastNs: sent.sentNs,
    }));
}

export function typeOf(transit: Transit): Json | undefined {
  return fieldsOf(transit.message)['type'] ?? bodyOf(transit)['type'];
}

/** Adds a request to those that wait, or removes the one that a reply answers. */
function pair(transit: Transit, waiting: Map<string, Waiting>): void {
  const { type, request } = fieldsOf(transit.message);
  const { msg_id: id, in_reply_to: answered } = bodyOf(transit);
  const isReply = isResponse(transit);
  const name = JSON.stringify(isReply ? [transit.to, request ?? answered] : [transit.from, type ?? id]);
  const link = waiting.get(name) ?? { requests: [], isInDoubt: false, pairs: [] };
  waiting.set(name, link);
  const requests = link.requests.filter(({ sentNs }) => transit.sentNs - sentNs < waitNsMax);
  if (!isReply) {
    if (isLost(transit)) return;
    link.requests = [...requests.slice(-8), transit];
    link.isInDoubt &&= requests.length > 0;
    return;
  }
  const arrived = requests.filter(({ arrivalsNs }) => arrivalsNs[0]! <= transit.sentNs);
  link.requests = requests.filter((each) => each !== arrived[0]);
  link.isInDoubt ||= arrived.length !== 1;
  if (!link.isInDoubt) link.pairs.push([arrived[0]!, transit]);
  // A request was open that is not among the lines. Without ids, any earlier reply may have been the one to it.
  if (arrived.length === 0 && request !== undefined) link.pairs = [];
}

/** Each call that differs from all earlier ones in more than its ids, standing for those that repeat it. */
export function distinct(calls: readonly Call[]): readonly Call[] {
  return groupedBy(calls, textWithoutIds).map((group) => {
    const repeats = group[0]!.isUnanswered ? group.filter(({ isUnanswered }) => isUnanswered) : group;
    return { ...group[0]!, count: repeats.length, lastNs: repeats.at(-1)!.lastNs };
  });
}

export function textWithoutIds(call: Call): string {
  return textOf(call, (name, value) => (isCounter(name, value) ? null : value));
}

/** Equal for calls that differ only in their numbers, such as the heartbeats on a link or the refusals of a vote. */
export function shapeOf(call: Call): string {
  return textOf(call, (name, value) => {
    if (Array.isArray(value) && name !== '') return value.length > 0;
    return typeof value === 'number' ? 0 : value;
  });
}

function textOf({ sent, reply }: Call, replace: (name: string, value: Json) => Json): string {
  const parts = [sent, reply].map((each) => each && { isLost: isLost(each), message: each.message });
  return sent.from + sent.to + JSON.stringify(parts, replace);
}

/** Whether a fault stopped it, and it did not arrive in the time that was read. */
export function isLost({ arrivalsNs }: Transit): boolean {
  return arrivalsNs.length === 0;
}

export function partsOf({ sent, reply }: Call): readonly Transit[] {
  return reply === undefined ? [sent] : [sent, reply];
}
