/**
 * Histories of completions alone, as tools write them that log commits. Each is an operation of its own: it was invoked
 * at some time before, nobody knows when. So such a history says in which order each process did things, and nothing of
 * what happened before what elsewhere.
 */
import { invokeType, nemesisProcess, type Events } from '../columns/events.ts';
import { History, HistoryBuilder } from '../columns/history.ts';
import type { Op } from '../../contract/event.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { isObserver } from '../tables/cells.ts';
import { isTransaction } from './transactions.ts';

export interface Invoked {
  readonly events: Events;
  /** By event: its index before. */
  readonly origin: readonly number[];
}

/** Puts an invocation before every completion of a client; undefined where there are invocations. O(events). */
export function withInvocations(events: Events): Invoked | undefined {
  const { length, type, process } = events;
  let clients = 0;
  for (let index = 0; index < length; index++) {
    if (process[index] === nemesisProcess) continue;
    if (type[index] === invokeType) return undefined;
    clients++;
  }
  if (clients === 0) return undefined;
  const builder = new HistoryBuilder(2 * length);
  const origin: number[] = [];
  for (const op of new History(events).ops()) {
    if (op.process !== 'nemesis') builder.append({ ...op, type: 'invoke', value: questionOf(op) });
    builder.append(op);
    while (origin.length < builder.length) origin.push(op.index);
  }
  return { events: builder.build().events, origin };
}

/** What was asked, as far as the answer tells it. */
export function questionOf({ f, value }: Pick<Op, 'f' | 'value'>): Json {
  if (isTransaction(value))
    return value.map(([name, key, seen]) => [name, key, name === 'r' ? null : seen] as const) as Json;
  return isObserver(f) ? null : value;
}
