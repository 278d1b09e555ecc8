/**
 * Recognizes a read that came before an acknowledged write had appeared. Showing writes late is one mistake, with tests
 * of its own. Other tests record such a read as failed, which no checker holds against the program, and read again. A
 * write that never appears, or that a node has shown and then lacks, still counts.
 */
import type { Json } from '../base/json.ts';
import type { Op } from '../contract/event.ts';
import { message } from '../contract/messages/index.ts';
import type { Completion } from '../generator/interpreter.ts';
import { nameOfValue } from '../specs/describe.ts';
import { casOf } from '../specs/register.ts';

/** How long a write may take to appear, from the first read that misses it. */
const appearsWithinNs = 3e9;
const updates: readonly string[] = ['write', 'cas', 'append'];

interface Acknowledged {
  readonly name: string;
  readonly node: string | undefined;
  /** Indices in the history. */
  readonly start: number;
  readonly end: number;
  readonly shownBy: Set<string | undefined>;
  missedNs?: number;
}

export class LateReads {
  /** The nodes that were late to show a write that they had acknowledged themselves. */
  readonly lateWriters = new Set<string | undefined>();
  private readonly starts = new Map<Op['process'], number>();
  /** By key, in order of acknowledgement. */
  private readonly acknowledged = new Map<string | undefined, Acknowledged[]>();
  /** By key and value: the index at which the value was first acknowledged or read. */
  private readonly known = new Map<string, number>();
  private readonly stretch: number;

  /** `stretch` lengthens the wait for a slow program. */
  constructor(stretch = 1) {
    this.stretch = stretch;
  }

  /** Receives a client's event. */
  handle({ type, process, index, f, key, value, node }: Op): void {
    if (type === 'invoke') this.starts.set(process, index);
    if (type !== 'ok' || (f !== 'read' && !updates.includes(f))) return;
    const name = nameOfValue(f === 'cas' ? casOf(value)[1] : lastOf(value));
    if (!this.known.has(`${key} ${name}`)) this.known.set(`${key} ${name}`, index);
    const ofKey = this.acknowledged.get(key) ?? [];
    const start = this.starts.get(process) ?? index;
    if (f === 'read') ofKey.find((update) => update.name === name)?.shownBy.add(node);
    else this.acknowledged.set(key, [...ofKey, { name, node, start, end: index, shownBy: new Set() }]);
  }

  /** What to record for a read that came too early; undefined for any other operation. */
  excuse(invocation: Op, completion: Completion, nowNs: number): Completion | undefined {
    const newest = this.missedBy(invocation, completion);
    if (newest === undefined || newest.shownBy.has(completion.node)) return undefined;
    const seen = lastOf(completion.value);
    newest.missedNs ??= nowNs;
    if (nowNs >= newest.missedNs + appearsWithinNs * this.stretch) return undefined;
    if (newest.node === completion.node) this.lateWriters.add(newest.node);
    const error = message('read-again', { seen: nameOfValue(seen), newest: newest.name }).text;
    return { ...completion, type: 'fail', value: null, error };
  }

  /** The last acknowledged update of its key, if this is a read that returned something older. */
  missedBy({ f, key, index }: Op, { type, value }: Pick<Op, 'type' | 'value'>): Acknowledged | undefined {
    if (f !== 'read' || type !== 'ok') return undefined;
    const newest = this.acknowledged.get(key)?.findLast(({ end }) => end < index);
    if (newest === undefined) return undefined;
    const seen = lastOf(value);
    const isOlder =
      seen === null || (this.known.get(`${key} ${nameOfValue(seen)}`) ?? Infinity) < newest.start;
    return isOlder ? newest : undefined;
  }
}

/** A register's value, or the last element of a list. */
function lastOf(value: Json): Json {
  return Array.isArray(value) ? ((value as readonly Json[]).at(-1) ?? null) : value;
}
