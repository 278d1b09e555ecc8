/**
 * Translates the histories of Jepsen's and Maelstrom's kafka workloads. An operation is a list of sends and polls,
 * which report the offset of each message but not the offset at which a poll started:
 *
 *     {:f :send, :value [[:send 3 7]]}        returns [[:send 3 [12 7]]], where 12 is the offset
 *     {:f :poll, :value [[:poll]]}            returns [[:poll {3 [[12 7] [13 8]]}]]
 *     {:f :txn, :value [[:poll] [:send 3 9]]}
 *
 * Each operation is split into sends and polls of a single log. A poll resumes where the client's last one ended,
 * unless the client was assigned other logs (`:assign`), or its logs may have moved to other clients (`:subscribe`).
 * An assign with `:seek-to-beginning? true` rewinds to offset 0 and starts the final polls.
 *
 * Source: jepsen.tests.kafka.
 */
import type { Op } from '../../contract/event.ts';
import type { Json } from '../../base/json.ts';
import { isObject } from '../../base/json.ts';
import { sameValue, keyText } from '../../specs/describe.ts';
import { jsonOf, moved, pageOf } from '../../specs/offsets.ts';
import { invokeType, type Events } from '../columns/events.ts';
import { History, HistoryBuilder } from '../columns/history.ts';
import { nullId } from '../columns/interner.ts';

/** Client operations other than sends and polls. None of them changes a log. */
const controlOps: ReadonlySet<string> = new Set(['assign', 'subscribe', 'crash', 'debug-topic-partitions']);

export interface SingleLogs {
  readonly history: History;
  /** The original index of each event. */
  readonly origin: readonly number[];
}

/** A send or a poll of one log. */
interface Part {
  readonly f: 'send' | 'poll';
  readonly key: string;
  readonly input: Json;
  /** Null if there was no response. */
  readonly output: Json;
  readonly process: number;
}

type Micro = readonly [f: string, ...arguments: readonly Json[]];

/** The sends and polls in a value, or undefined if it is not such a list. */
function microsOf(value: Json): readonly Micro[] | undefined {
  const isMicro = (micro: Json): boolean =>
    Array.isArray(micro) && (micro[0] === 'send' || micro[0] === 'poll');
  const isList = Array.isArray(value) && value.length > 0 && (value as readonly Json[]).every(isMicro);
  return isList ? value : undefined;
}

/** Whether the history has this form, judging by its first send, poll or transaction. */
function isKafkaHistory({ fNames, f, type, value, values }: Events): boolean {
  const names = ['send', 'poll', 'txn'].map((name) => fNames.find(name));
  const first = f.findIndex((id, event) => type[event] === invokeType && names.includes(id));
  return first !== -1 && microsOf(values.get(value[first] ?? nullId)) !== undefined;
}

/** The warning for a history that was split. */
export const splitWarning =
  'operations were split into individual sends and polls, each on one log, so event numbers differ from those in the file';

/**
 * The same history as operations on single logs; undefined for other workloads. `rewinds` are the events marked
 * `:seek-to-beginning?`. O(events).
 */
export function asLogs(given: History, rewinds?: ReadonlySet<number>): SingleLogs | undefined {
  if (!isKafkaHistory(given.events)) return undefined;
  const completions = new Map<number, Op>();
  let free = 0;
  for (const { invocation, completion } of given.pairs()) {
    free = Math.max(free, Number(invocation.process) + 1);
    if (completion) completions.set(invocation.index, completion);
  }
  const builder = new HistoryBuilder(given.length);
  const origin: number[] = [];
  const append = (op: Op): void => {
    builder.append(op);
    origin.push(op.index);
  };
  const finalReads = new Set<number>();
  const consumers = new Map<Op['process'], Consumer>();
  const inFlight = new Map<Op['process'], readonly Part[]>();
  for (const op of given.ops()) {
    const { process, type } = op;
    if (process === 'nemesis') {
      append(op);
      continue;
    }
    const consumer = consumers.get(process) ?? new Consumer();
    consumers.set(process, consumer);
    if (controlOps.has(op.f)) {
      if (type !== 'invoke') consumer.forgetOffsets(op.f === 'subscribe');
      if (type === 'ok' && op.f === 'assign' && rewinds?.has(op.index)) consumer.rewind(op.value);
      continue;
    }
    if (type === 'invoke') {
      const parts = consumer.partsOf(op, completions.get(op.index)).map((part, at): Part => ({
        ...part,
        process: at === 0 ? process : free++,
      }));
      inFlight.set(process, parts);
      for (const { f, key, input, process: own } of parts)
        append({ ...op, f, key, value: input, process: own });
      continue;
    }
    for (const { f, key, input, output, process: own } of inFlight.get(process) ?? []) {
      if (f === 'poll' && consumer.hasRewound) finalReads.add(builder.length);
      append({ ...op, f, key, value: type === 'ok' ? output : input, process: own });
    }
    inFlight.delete(process);
    // A poll that did not succeed may still have advanced the position.
    if (type !== 'ok') consumer.forgetOffsets(false);
  }
  const { events } = builder.build();
  return {
    history: new History(finalReads.size > 0 ? { ...events, finalReads } : events, given.reading),
    origin,
  };
}

/** Tracks a client's position in the logs that it has polled. */
class Consumer {
  /** For each key, the offset at which the next poll starts, if the history reveals it. */
  private readonly next = new Map<string, Json>();
  /** Whether the assigned logs may change between any two polls. */
  private isSubscribed = false;
  hasRewound = false;

  forgetOffsets(subscribes: boolean): void {
    this.next.clear();
    this.isSubscribed ||= subscribes;
  }

  rewind(keys: Json): void {
    this.isSubscribed = false;
    this.hasRewound = true;
    for (const key of Array.isArray(keys) ? (keys as readonly Json[]) : []) this.next.set(keyText(key), 0);
  }

  partsOf({ value }: Op, completion: Op | undefined): Omit<Part, 'process'>[] {
    const invoked = microsOf(value) ?? [];
    const completed = completion?.type === 'ok' ? (microsOf(completion.value) ?? []) : [];
    return invoked.flatMap(([f, key = null, message = null], at) => {
      const [, first = null, second = null] = completed[at] ?? [f];
      if (f === 'poll') {
        if ((completed[at]?.length ?? 0) > 1) return this.polled(isObject(first) ? first : {});
        // The result was not recorded, so the poll may have ended anywhere.
        this.forgetOffsets(false);
        return [];
      }
      const hasOffset =
        Array.isArray(second) &&
        second.length === 2 &&
        sameValue((second as readonly Json[])[1] ?? null, message);
      const offset = hasOffset ? ((second as readonly Json[])[0] ?? null) : null;
      return [{ f: 'send', key: keyText(key), input: message, output: offset }];
    });
  }

  /**
   * An entirely empty poll has reached the end of every log. Otherwise, logs missing from the result may not have
   * been read.
   */
  private polled(pages: Readonly<Record<string, Json>>): Omit<Part, 'process'>[] {
    const nonEmpty = Object.entries(pages).filter(([, page]) => Array.isArray(page) && page.length > 0);
    if (nonEmpty.length === 0)
      return [...this.next].map(([key, from]) => ({ f: 'poll', key, input: from, output: [] }));
    return nonEmpty.map(([key, page]) => {
      const part = { f: 'poll', key, input: this.next.get(key) ?? null, output: page } as const;
      const last = pageOf(page)?.at(-1)?.[0];
      if (last !== undefined && !this.isSubscribed) this.next.set(key, jsonOf(moved(last, 1)));
      return part;
    });
  }
}
