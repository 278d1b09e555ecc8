/**
 * Maelstrom's consumers poll several logs at once, whereas an operation of our `kafka` workload concerns one. So requests also
 * name the logs that were last polled at the same node. Only the operation's own log is recorded in the history. Pure.
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import { fieldsOf, type Json, type JsonObject } from '../../../nodes/kernel/wire.ts';
import { jsonOf, moved, offsetOf, pageOf } from '../../specs/offsets.ts';

/** Where the last poll of a log ended. Some programs crash on an offset that this node has not reached. */
interface Position {
  readonly next: Json;
  readonly hadMessages: boolean;
}

const logsMax = 4;

export class LogConsumers {
  /** By node and log, the most recently polled log last. */
  private readonly positions = new Map<NodeId, Map<string, Position>>();

  /** Requests of other types are returned unchanged. */
  withOtherLogs(node: NodeId, request: JsonObject): JsonObject {
    const logs = this.positions.get(node);
    if (logs === undefined) return request;
    if (request['type'] === 'list_committed_offsets')
      return { ...request, keys: [...new Set([...logs.keys(), ...(request['keys'] as readonly string[])])] };
    const [log, offset] = polledIn(request) ?? [];
    const position = log === undefined ? undefined : logs.get(log);
    // A program may limit the size of a whole response, so other logs can crowd this one out. An empty page is therefore
    // always followed by a poll of this log alone, which keeps the final polls from ending early.
    if (position?.hadMessages !== true || offsetOf(position.next) !== offsetOf(offset ?? null))
      return request;
    return { ...request, offsets: Object.fromEntries([...logs].map(([name, { next }]) => [name, next])) };
  }

  /** `request` is the one without other logs. */
  learn(node: NodeId, request: JsonObject, response: JsonObject): void {
    const polled = polledIn(request);
    if (polled === undefined || response['type'] !== 'poll_ok') return;
    const [log, offset] = polled;
    const last = pageOf(fieldsOf(response['msgs'])[log] ?? null)?.at(-1)?.[0];
    const logs = this.positions.get(node) ?? new Map<string, Position>();
    this.positions.set(node, logs);
    logs.delete(log);
    logs.set(log, {
      next: last === undefined ? offset : jsonOf(moved(last, 1)),
      hadMessages: last !== undefined,
    });
    for (const old of [...logs.keys()].slice(0, -logsMax)) logs.delete(old);
  }
}

function polledIn({ type, offsets }: JsonObject): readonly [log: string, offset: Json] | undefined {
  return type === 'poll' ? Object.entries(fieldsOf(offsets))[0] : undefined;
}
