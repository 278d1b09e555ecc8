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
  /** How many equal calls this one stands for, and when the last of them was sent. */
  readonly count: number;
  readonly lastNs: number;
}

/** The requests on one link that await a reply. After a reply that fits several of them, only their number is known. */
interface Waiting {
  readonly requests: readonly Transit[];
  readonly isInDoubt: boolean;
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
      const request = pair(transit, waiting);
      if (request === undefined) transits.push(transit);
      else replies.set(request, transit);
    }
    for (const { requests, isInDoubt } of waiting.values()) if (!isInDoubt) open.push(...requests);
  }
  const answered = new Set([...replies.keys()].map(typeOf));
  const dueNs = (records.at(-1)?.timeNs ?? 0) - 1e9;
  const unanswered = new Set(
    open.filter((each) => answered.has(typeOf(each)) && each.arrivalsNs[0]! < dueNs),
  );
  return transits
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

/** Adds a request to those that wait, or removes and returns the one that a reply answers. */
function pair(transit: Transit, waiting: Map<string, Waiting>): Transit | undefined {
  const { type, request } = fieldsOf(transit.message);
  const { msg_id: id, in_reply_to: answered } = bodyOf(transit);
  const isReply = isResponse(transit);
  const name = JSON.stringify(isReply ? [transit.to, request ?? answered] : [transit.from, type ?? id]);
  const { requests: earlier = [], isInDoubt = false } = waiting.get(name) ?? {};
  const requests = earlier.filter(({ sentNs }) => transit.sentNs - sentNs < waitNsMax);
  if (!isReply) {
    if (transit.arrivalsNs.length > 0)
      waiting.set(name, {
        requests: [...requests.slice(-8), transit],
        isInDoubt: isInDoubt && requests.length > 0,
      });
    return undefined;
  }
  const arrived = requests.filter(({ arrivalsNs }) => arrivalsNs[0]! <= transit.sentNs);
  const isCertain = !isInDoubt && arrived.length === 1;
  waiting.set(name, { requests: requests.filter((each) => each !== arrived[0]), isInDoubt: !isCertain });
  return isCertain ? arrived[0] : undefined;
}

/** Each call that differs from all earlier ones in more than its ids, standing for those that repeat it. */
export function distinct(calls: readonly Call[]): readonly Call[] {
  const equal = groupedBy(calls, (call) =>
    textOf(call, (name, value) => (isCounter(name, value) ? null : value)),
  );
  return equal.map((group) => ({ ...group[0]!, count: group.length, lastNs: group.at(-1)!.lastNs }));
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
