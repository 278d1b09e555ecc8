/**
 * Maelstrom's consumers poll several logs at once, whereas each operation of Ordeal's `kafka` workload uses one log.
 * To match Maelstrom, requests also include the logs most recently polled on the same node. Only the operation's own
 * log is recorded in the history, and otherPages.ts checks the rest. Pure.
 */
import type { NodeId } from '../../base/ids.ts';
import { fieldsOf, type Json, type JsonObject } from '../../base/json.ts';
import { jsonOf, moved, offsetOf, pageOf } from '../../specs/offsets.ts';

/** The end position of the last poll of a log. Some programs crash on an offset that the node has not reached. */
interface Position {
  readonly next: Json;
  readonly hadMessages: boolean;
}

const logsMax = 4;

export class LogConsumers {
  /** Keyed by node, then by log, with the most recently polled log last. */
  private readonly positions = new Map<NodeId, Map<string, Position>>();

  /** Adds recently polled logs to `poll` and `list_committed_offsets` requests. Other requests are unchanged. */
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

  /** Records where a poll ended. `request` is the original request, before `withOtherLogs`. */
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
