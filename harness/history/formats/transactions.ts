/**
 * Transactions in foreign histories: lists of micro-operations, `[[:append 1 2] [:r 1 [1 2]]]`, however the operation
 * around them is called.
 */
import { isObject, type Json } from '../../../nodes/kernel/wire.ts';
import { invokeType, nemesisProcess, type Events } from '../columns/events.ts';
import { Names } from '../columns/interner.ts';
import { keySpaces, rolesIn } from '../tables/roles.ts';

/** What an operation on a transaction is called here. */
export const transactionF = 'txn';

/** The names of micro-operations, and what they are called here. */
const names: Readonly<Record<string, string>> = {
  r: 'r',
  read: 'r',
  w: 'w',
  write: 'w',
  append: 'append',
};

/** What else they are called where their key has a name, too: in objects, and in tables with a row for each. */
const statements: Readonly<Record<string, string>> = {
  ...names,
  get: 'r',
  select: 'r',
  put: 'w',
  set: 'w',
  update: 'w',
  insert: 'w',
  upsert: 'w',
  delete: 'w',
};

/** What a statement of a transaction is called here; undefined if it is none that we know. */
export function microNamed(word: string): string | undefined {
  return Object.hasOwn(statements, word) ? statements[word] : undefined;
}

/** Whether something that micro-operations do is called so. */
export function isMicroName(name: string): boolean {
  return Object.hasOwn(names, name);
}

/** Whether a value is a list, not an empty one, of micro-operations `[name key value]`. */
export function isTransaction(value: Json): value is readonly (readonly [string, Json, Json])[] {
  if (!Array.isArray(value) || value.length === 0) return false;
  return (value as readonly Json[]).every((micro) => {
    if (!Array.isArray(micro) || micro.length !== 3) return false;
    const [name] = micro as readonly Json[];
    return typeof name === 'string' && isMicroName(name);
  });
}

/** `["w", key, value]`, whether it stands there so or as an object; undefined for what is none, or has times or a client of its own. */
export function microIn(value: Json): Json | undefined {
  if (!isObject(value)) return isTransaction([value]) ? value : undefined;
  const { f, key, value: given, output, ...others } = rolesIn(value);
  const name = f === undefined ? null : (value[f] ?? null);
  if (key === undefined || typeof name !== 'string' || Object.keys(others).length > 0) return undefined;
  const micro = microNamed(name.toLowerCase());
  const seen = output === undefined ? null : (value[output] ?? null);
  // Two tables may have the same keys.
  const path = [...Object.keys(value).filter((one) => keySpaces.test(one)), key];
  const [object = null, ...inner] = path.map((one) => value[one] ?? null);
  const whole = inner.length === 0 ? object : [object, ...inner];
  return micro === undefined ? undefined : [micro, whole, seen ?? value[given ?? ''] ?? null];
}

/** The same value; of a list of micro-operations that are objects, a list of those that we know. */
export function withMicros(value: Json): Json {
  if (!Array.isArray(value) || value.length === 0 || !isObject((value as readonly Json[])[0] ?? null))
    return value;
  const micros = (value as readonly Json[]).map(microIn);
  return micros.includes(undefined) ? value : (micros as readonly Json[]);
}

/** The same transaction with its micro-operations called as they are here. */
export function normalized(transaction: readonly (readonly [string, Json, Json])[]): Json {
  if (transaction.every(([name]) => names[name] === name)) return transaction;
  return transaction.map(([name, key, value]) => [names[name] ?? name, key, value]);
}

/** Whoever spells `read` out does so from the beginning. */
const lookedAt = 1000;

/** The same events with transactions called as they are here; as they are where others are among them. O(events). */
export function inUsualTransactions(events: Events): Events {
  const { length, type, process, f, value, fNames, values } = events;
  let isSpeltOtherwise = false;
  for (let index = 0, seen = 0; index < length && seen < lookedAt; index++) {
    if (process[index] === nemesisProcess || type[index] !== invokeType) continue;
    const found = values.get(value[index] ?? 0);
    const given = withMicros(found);
    if (!isTransaction(given)) return events;
    isSpeltOtherwise ||= normalized(given) !== found || fNames.get(f[index] ?? 0) !== transactionF;
    seen++;
  }
  if (!isSpeltOtherwise) return events;
  const names = new Names();
  const txn = names.idOf(transactionF);
  /** By id of a value: the one that it is here. */
  const usual = new Map<number, number>();
  const usualId = (id: number): number => {
    const given = withMicros(values.get(id));
    return isTransaction(given) ? values.idOf(normalized(given)) : id;
  };
  return {
    ...events,
    fNames: names,
    f: f.map((id, index) => (process[index] === nemesisProcess ? names.idOf(fNames.get(id)) : txn)),
    value: value.map((id) => {
      const known = usual.get(id) ?? usualId(id);
      usual.set(id, known);
      return known;
    }),
  };
}
