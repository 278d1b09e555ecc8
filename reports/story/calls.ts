/** The calls between nodes that were under way while a client waited for a response. */
import type { Request, Span } from '../../harness/checkers/promises/record.ts';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import {
  isBetweenNodes,
  isResponse,
  transitsOf,
  type FindMessages,
  type Transit,
} from '../messages/transit.ts';

/** A message, with its response if the log shows which that is. It ends with the last thing that happened to either. */
export interface Call extends Span {
  readonly sent: Transit;
  readonly response: Transit | undefined;
}

/** The calls from or to the node of one of these requests, while that request was open. In the order in which they were sent. */
export function callsDuring(requests: readonly Request[], find: FindMessages): readonly Call[] {
  const byConnection = new Map<string, MessageRecord[]>();
  const singles: MessageRecord[] = [];
  for (const record of find(0, Infinity, isBetweenNodes)) {
    const name = [record.connection, ...[record.from, record.to].sort()].join();
    if (record.connection === undefined) singles.push(record);
    else if (byConnection.has(name)) byConnection.get(name)!.push(record);
    else byConnection.set(name, [record]);
  }
  const paired = [...byConnection.values()].flatMap((records) => callsOn(transitsOf(records)));
  return [...paired, ...transitsOf(singles).map((sent) => callOf(sent))]
    .filter((call) => requests.some((request) => overlaps(call, request)))
    .sort((one, other) => one.start - other.start);
}

function overlaps({ sent, start, end }: Call, request: Request): boolean {
  return [sent.from, sent.to].includes(request.node) && start <= request.end && end >= request.start;
}

/** Responses on one connection may come in any order, so one is paired only if a single request is open. */
function callsOn(connection: readonly Transit[]): readonly Call[] {
  const calls: Call[] = [];
  let open = 0;
  for (const transit of connection) {
    const last = calls.at(-1)?.sent;
    const answersLast = isResponse(transit) && open === 1 && last?.to === transit.from;
    if (answersLast) calls[calls.length - 1] = callOf(last, transit);
    else calls.push(callOf(transit));
    open = isResponse(transit) ? Math.max(0, open - 1) : open + 1;
  }
  return calls;
}

function callOf(sent: Transit, response?: Transit): Call {
  const { arrivalsNs, stoppedNs, sentNs } = response ?? sent;
  return { sent, response, start: sent.sentNs / 1e6, end: (arrivalsNs[0] ?? stoppedNs ?? sentNs) / 1e6 };
}
