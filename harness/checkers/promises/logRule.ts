/**
 * The rule about a storage node's log file as a sequence, and what a run records for it. Only acknowledged writes count. Other lines
 * and fields do not matter, and neither does a line that is repeated.
 */
import type { NodeId } from '../../base/ids.ts';
import { fieldsOf, type Json } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import type { Op } from '../../contract/event.ts';
import { message } from '../../contract/messages/index.ts';
import { deadlineOf, type Facts, type Rule } from './facts.ts';
import { requestPhrase } from './phrases.ts';
import type { Logs, Request } from './record.ts';

/** Follows the log files of one run. */
export class LogRecorder {
  /** The indexes of the invocations, by `lineName`. */
  private readonly writes = new Map<string, readonly number[]>();
  private readonly texts = new Map<NodeId, string>();

  observe({ type, f, index, key = '', value }: Op): void {
    if (type !== 'invoke' || f !== 'write') return;
    const name = lineName(key, value);
    this.writes.set(name, [...(this.writes.get(name) ?? []), index]);
  }

  /** The logs that have changed since the last call. */
  changes(nodes: readonly NodeId[], textOf: (node: NodeId) => string): Logs {
    const logs: Record<string, readonly number[]> = {};
    for (const node of nodes) {
      const text = textOf(node);
      if (text !== this.texts.get(node)) logs[node] = this.writesIn(text);
      this.texts.set(node, text);
    }
    return logs;
  }

  /** Of a write's lines it keeps the first and the last, so that no program can bloat the history. */
  private writesIn(text: string): readonly number[] {
    const all = text.split('\n').flatMap((line) => {
      const fields = Object.entries(fieldsOf(orElse(() => JSON.parse(line) as Json, null)));
      return fields.flatMap(([key, value]) => this.writes.get(lineName(key, value)) ?? []);
    });
    const places = placesIn(all);
    return all.filter((write, at) => at === places.get(write)!.first || at === places.get(write)!.last);
  }
}

/** A number may be logged as a string. No test writes an object. */
function lineName(key: string, value: Json): string {
  return JSON.stringify([key, typeof value === 'object' ? null : String(value)]);
}

/** Where a write's lines begin and end. */
interface Place {
  readonly first: number;
  readonly last: number;
}

function placesIn(log: readonly number[]): ReadonlyMap<number, Place> {
  const places = new Map<number, Place>();
  for (const [at, write] of log.entries())
    places.set(write, { first: places.get(write)?.first ?? at, last: at });
  return places;
}

/** By recorded log. Many reads see the same one, and a search judges each read many times. */
const knownPlaces = new WeakMap<readonly number[], ReadonlyMap<number, Place>>();

/** A node's log at the end of a read. */
class Log {
  private readonly places: ReadonlyMap<number, Place>;

  constructor(node: string, read: Request, { requests }: Facts) {
    const endOf = ({ operation }: Request): number => operation.completion!.index;
    const changes = requests.filter((each) => each.logs?.[node] !== undefined && endOf(each) <= endOf(read));
    const latest = changes.sort((one, other) => endOf(one) - endOf(other)).at(-1);
    const log = latest?.logs?.[node] ?? [];
    this.places = knownPlaces.get(log) ?? placesIn(log);
    knownPlaces.set(log, this.places);
  }

  has(write: Request): boolean {
    return this.places.has(write.operation.invocation.index);
  }

  /** Whether it has both, and every line of the first comes before those of the second. */
  orders(earlier: Request, later: Request): boolean {
    const one = this.places.get(earlier.operation.invocation.index);
    const other = this.places.get(later.operation.invocation.index);
    return one !== undefined && other !== undefined && one.last < other.first;
  }
}

/** Whether the node that was read had the write in its log, even under a line that should have come before it. */
export function hasLogged(read: Request, write: Request, facts: Facts): boolean {
  return read.logs !== undefined && new Log(read.node, read, facts).has(write);
}

/** A write that a follower's log lacks, or two that it has the other way round. They are in the order of the leader's log. */
type Difference = readonly [missing: Request] | readonly [earlier: Request, later: Request];

/** How the log of the node that was read differs from the leader's, in the writes of that key. */
export function* logDifferences(read: Request, facts: Facts): Iterable<Difference> {
  if (read.logs === undefined) return;
  const writes = facts.updatesBefore(read).filter(({ node }) => node !== read.node);
  const leader = writes[0]?.node;
  if (leader === undefined) return;
  const [original, copy] = [new Log(leader, read, facts), new Log(read.node, read, facts)];
  for (const write of writes) if (original.has(write) && !copy.has(write)) yield [write];
  const acknowledged = facts.requests.filter(({ kind, isOk }) => kind === 'update' && isOk);
  for (const write of writes)
    for (const other of acknowledged) {
      if (original.orders(write, other) && copy.orders(other, write)) yield [write, other];
      if (original.orders(other, write) && copy.orders(write, other)) yield [other, write];
    }
}

/** Without `seconds`, it judges the log of the node that acknowledged a write. With them, those of the others. */
export const logged: Rule = (read, { seconds }, facts) => {
  const { node } = read;
  if (read.logs === undefined) return undefined;
  if (seconds === undefined) {
    const log = new Log(node, read, facts);
    const missing = facts.updatesBefore(read).find((write) => write.node === node && !log.has(write));
    if (missing === undefined) return undefined;
    const why = message('promise.at-same-node');
    const what = message('promise.not-logged', { node, write: requestPhrase(missing), why });
    return { what, others: [missing] };
  }
  for (const writes of logDifferences(read, facts)) {
    const [first, second] = writes;
    const sinceMs = Math.max(...writes.map(({ end }) => end));
    const atMs = deadlineOf(read, [first.node, node], sinceMs, seconds, facts);
    if (atMs === undefined) continue;
    const parts = { node, write: requestPhrase(first), why: message('promise.had-time', { node, seconds }) };
    const what =
      second === undefined
        ? message('promise.not-logged', parts)
        : message('promise.other-order', { ...parts, later: requestPhrase(second), leader: first.node });
    return { what, others: writes, atMs };
  }
  return undefined;
};
