/** Reduces operations of every built-in data type to reads and updates of single keys. */
import { isObject, type Json } from '../../base/json.ts';
import { okType } from '../../history/columns/events.ts';
import type { History } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';
import { noEvent, okOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { showsData } from './successes.ts';
import { microsOf } from './transactions.ts';

/** One operation, or one step of a transaction. */
export interface Access {
  /** A row of `history.operations`. */
  readonly row: number;
  readonly key: string;
  readonly f: string;
  /** A `removal` is an update after which its key may rightly be empty. */
  readonly role: 'read' | 'update' | 'removal';
  /** `ignored`: a read that succeeded, but whose nil the history's format takes for no information. */
  readonly outcome: 'ok' | 'ignored' | 'other';
  readonly argument: Json;
  readonly result: Json;
}

const removals: readonly string[] = ['delete', 'remove'];

/** In the order of their invocations. */
export function* accessesIn(history: History, spec: SequentialSpec | undefined): Iterable<Access> {
  const { operations, events } = history;
  const roles = Array.from({ length: events.fNames.size }, (_, id) => roleOf(events.fNames.get(id), spec));
  for (let row = 0; row < operations.length; row++) {
    const id = operations.f[row]!;
    const key = spec?.byKey === false ? noName : operations.key[row]!;
    const access: Access = {
      row,
      key: key === noName ? '' : events.keyNames.get(key),
      f: events.fNames.get(id),
      role: roles[id]!,
      outcome: outcomeOf(history, row),
      argument: events.values.get(operations.input[row]!),
      result: events.values.get(operations.output[row]!),
    };
    if (access.f === 'txn') yield* stepsOf(access);
    else yield access;
  }
}

function roleOf(f: string, spec: SequentialSpec | undefined): Access['role'] {
  if (showsData(f, spec?.observers ?? [])) return 'read';
  return removals.includes(f) ? 'removal' : 'update';
}

function outcomeOf({ operations, events }: History, row: number): Access['outcome'] {
  if (operations.outcome[row] === okOutcome) return 'ok';
  const completion = operations.completion[row]!;
  return completion !== noEvent && events.type[completion] === okType ? 'ignored' : 'other';
}

/** Leaves out a read of the transaction's own write, which shows nothing about what is stored. */
function* stepsOf(transaction: Access): Iterable<Access> {
  const { outcome, result, argument } = transaction;
  const written = new Set<string>();
  for (const [f, name = null, value = null] of microsOf(outcome === 'ok' ? result : argument)) {
    const key = JSON.stringify([transaction.key, name]);
    if (f !== 'r') {
      written.add(key);
      yield { ...transaction, key, role: 'update', argument: value, result: null };
    } else if (!written.has(key)) yield { ...transaction, key, role: 'read', argument: null, result: value };
  }
}

/** Whether a result holds anything besides what reads return before the first update. */
export function hasData(result: Json): boolean {
  if (typeof result !== 'object' || result === null) return Boolean(result);
  if (isObject(result)) return Object.values(result).some(hasData);
  return result.length > 0;
}
