/** Applies a spec's `partition` hook by making each operation's partition its key, which all checkers already split by. */
import { MalformedHistory } from '../contract/event.ts';
import { messageOf } from '../contract/exit.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import type { Events } from './columns/events.ts';
import type { History } from './columns/history.ts';
import { Names, noName } from './columns/interner.ts';
import { noEvent } from './columns/operations.ts';

/** Sub-histories share their events, so they are not partitioned again. */
const partitionedBy = new WeakMap<Events, SequentialSpec>();

/** Returns the history unchanged if the spec has no such hook. Throws MalformedHistory if the hook fails. */
export function partitioned(history: History, spec: SequentialSpec): History {
  if (spec.partition === undefined || partitionedBy.get(history.events) === spec) return history;
  const { length, start, completion } = history.operations;
  const keyNames = new Names();
  const key = new Int32Array(history.length).fill(noName);
  for (let row = 0; row < length; row++) {
    const [invoked, completed] = [start[row] as number, completion[row] as number];
    key[invoked] = keyNames.idOf(partitionOf(history, spec, invoked));
    if (completed !== noEvent) key[completed] = key[invoked];
  }
  const result = history.withKeys({ key, keyNames });
  partitionedBy.set(result.events, spec);
  return result;
}

function partitionOf(history: History, spec: SequentialSpec, index: number): string {
  const { f, value, key } = history.op(index);
  try {
    const name: unknown = spec.partition?.({ f, value, ...(key !== undefined && { key }) });
    if (typeof name === 'string' || typeof name === 'number') return String(name);
    throw new TypeError(`the function must return a string or a number, not ${JSON.stringify(name)}`);
  } catch (error) {
    throw new MalformedHistory(index, `event ${index}: partition failed: ${messageOf(error)}`);
  }
}
