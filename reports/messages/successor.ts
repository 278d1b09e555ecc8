/** Recognises a change of Raft's leader in the messages, for programs that do not report their state. */
import { fieldsOf } from '../../harness/base/json.ts';
import type { LostValue } from './trace.ts';
import { isBetweenNodes, isResponse, transitsOf, type FindMessages } from './transit.ts';

interface Leader {
  readonly node: string;
  readonly term: number;
}

/** Longer than the usual intervals between heartbeats. */
const heartbeatNsMax = 1e9;

/** The node that led at the read, if it took over from another after the write. The log must cover both. */
export function successorIn({ writer, reader }: LostValue, find: FindMessages): string | undefined {
  const before = leaderBetween(writer.startNs, writer.endNs, find);
  const after = leaderBetween(Math.max(writer.endNs, reader.startNs - heartbeatNsMax), reader.endNs, find);
  if (before === undefined || after === undefined) return undefined;
  return after.term > before.term && after.node !== before.node ? after.node : undefined;
}

/** The sender of the AppendEntries request with the highest term. */
function leaderBetween(fromNs: number, toNs: number, find: FindMessages): Leader | undefined {
  const lines = find(fromNs, toNs, (line) => /"entries":/i.test(line) && isBetweenNodes(line));
  let leader: Leader | undefined;
  for (const transit of transitsOf(lines)) {
    const body = fieldsOf(fieldsOf(transit.message)['body'] ?? transit.message);
    const term = Number(body['term'] ?? body['Term']);
    if (!isResponse(transit) && term > (leader?.term ?? -1)) leader = { node: transit.from, term };
  }
  return leader;
}
