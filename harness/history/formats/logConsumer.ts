/**
 * Infers where each poll of a Kafka consumer started, by the rules of jepsen.tests.kafka:
 *
 * - A poll resumes where the last committed transaction ended, so an abort rewinds the consumer.
 * - An `:assign` keeps the positions in the logs that stay assigned. With `:seek-to-beginning? true`, it rewinds.
 * - If a test uses `:subscribe`, logs move between consumers, so positions are known only within a transaction, and
 *   only for logs that its `:rebalance-log` does not name.
 */
import { fieldsOf, type Json, type JsonObject } from '../../base/json.ts';
import type { Op } from '../../contract/event.ts';
import { keyText } from '../../specs/describe.ts';
import { jsonOf, moved, pageOf } from '../../specs/offsets.ts';
import type { ConsumerMarks } from './format.ts';
import { listOf, type LogStep } from './logOperations.ts';

/** A send or a poll of one log. */
export interface Part {
  readonly f: 'send' | 'poll';
  readonly key: string;
  readonly input: Json;
  readonly output: Json;
}

export class Consumer {
  /** For each key, the offset at which the next poll starts, if the history reveals it. */
  private next = new Map<string, Json>();
  private isSubscribed: boolean;
  /** Undefined if the format cannot show rewinds and rebalances, which may then happen unseen. */
  private readonly marks: ConsumerMarks | undefined;
  hasRewound = false;

  constructor(isSubscribed: boolean, marks: ConsumerMarks | undefined) {
    this.isSubscribed = isSubscribed;
    this.marks = marks;
  }

  /** Applies the completion of an operation that neither sends nor polls. */
  control({ f, type, value, index }: Op): void {
    if (f === 'debug-topic-partitions' || (f === 'assign' && type === 'fail')) return;
    const isAssigned = f === 'assign' && type === 'ok' && this.marks !== undefined;
    const keys = isAssigned ? listOf(value).map(keyText) : [];
    if (isAssigned && this.marks?.rewinds.has(index)) {
      this.next = new Map(keys.map((key) => [key, 0]));
      this.isSubscribed = false;
      this.hasRewound = true;
      return;
    }
    const kept = new Set(keys);
    this.next = new Map([...this.next].filter(([key]) => kept.has(key)));
    this.isSubscribed ||= f === 'subscribe';
  }

  /** Splits a transaction, and moves the positions if it committed. */
  partsOf(steps: readonly LogStep[], completion: Op | undefined): Part[] {
    const rebalances = listOf(this.marks?.rebalances.get(completion?.index ?? -1));
    const rebalanced = new Set(rebalances.flatMap((each) => listOf(fieldsOf(each)['keys']).map(keyText)));
    for (const key of rebalanced) this.next.delete(key);
    /** The positions that this transaction has reached. */
    const reached = new Map<string, Json>();
    const parts = steps.flatMap((step): Part[] => {
      if (step.f === 'send') return [{ f: 'send', key: step.key, input: step.message, output: step.offset }];
      if (this.isSubscribed && this.marks === undefined) reached.clear();
      if (step.pages !== undefined) return this.polled(step.pages, reached, rebalanced);
      // A poll without a result may have ended anywhere, unless an abort undid it.
      if (completion?.type !== 'fail' || completion.f !== 'txn') this.next.clear();
      else for (const key of this.next.keys()) reached.set(key, null);
      for (const key of reached.keys()) reached.set(key, null);
      return [];
    });
    if (completion?.type === 'ok' && !this.isSubscribed)
      for (const [key, offset] of reached) if (offset !== null) this.next.set(key, offset);
    return parts;
  }

  /**
   * An entirely empty poll has reached the end of every log. Otherwise, logs missing from the result may not have
   * been read.
   */
  private polled(pages: JsonObject, reached: Map<string, Json>, rebalanced: ReadonlySet<string>): Part[] {
    const startOf = (key: string): Json => (reached.has(key) ? reached : this.next).get(key) ?? null;
    const nonEmpty = Object.entries(pages).filter(([, page]) => listOf(page).length > 0);
    if (nonEmpty.length === 0)
      return [...this.next.keys()].map((key) => ({ f: 'poll', key, input: startOf(key), output: [] }));
    return nonEmpty.flatMap(([key, page]): Part[] => {
      if (rebalanced.has(key))
        return listOf(page).map((message) => ({ f: 'poll', key, input: null, output: [message] }));
      const input = startOf(key);
      const last = pageOf(page)?.at(-1)?.[0];
      reached.set(key, last === undefined ? null : jsonOf(moved(last, 1)));
      return [{ f: 'poll', key, input, output: page }];
    });
  }
}
