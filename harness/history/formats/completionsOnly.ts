/**
 * Handles histories that contain only completions, as written by tools that log commits. Each completion is an
 * operation that was invoked at an unknown earlier time. Such a history gives the order within each process, but none
 * across processes.
 */
import { invokeType, nemesisProcess, type Events } from '../columns/events.ts';
import { History, HistoryBuilder } from '../columns/history.ts';
import type { Op } from '../../contract/event.ts';
import type { Json } from '../../base/json.ts';
import { isObserver } from '../tables/cells.ts';
import { isTransaction } from './transactions.ts';

export interface Invoked {
  readonly events: Events;
  /** The original index of each event. */
  readonly origin: readonly number[];
}

/** Inserts an invocation before every client completion. Undefined if there already are invocations. O(events). */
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
    if (op.process !== 'nemesis') builder.append({ ...op, type: 'invoke', value: inputOf(op) });
    builder.append(op);
    while (origin.length < builder.length) origin.push(op.index);
  }
  // The operations above no longer show that a key had two types.
  const { twoKeys } = events;
  return { events: { ...builder.build().events, ...(twoKeys !== undefined && { twoKeys }) }, origin };
}

/** Reconstructs an operation's input from its completion. */
export function inputOf({ f, value }: Pick<Op, 'f' | 'value'>): Json {
  if (isTransaction(value))
    return value.map(([name, key, seen]) => [name, key, name === 'r' ? null : seen] as const) as Json;
  return isObserver(f) ? null : value;
}
