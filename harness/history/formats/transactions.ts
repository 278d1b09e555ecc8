/**
 * Recognizes transactions in imported histories: lists of micro-operations such as `[[:append 1 2] [:r 1 [1 2]]]`,
 * regardless of the name of the enclosing operation.
 */
import { isObject, type Json } from '../../base/json.ts';
import { invokeType, nemesisProcess, type Events } from '../columns/events.ts';
import { Names } from '../columns/interner.ts';
import { keySpaces, rolesIn } from '../tables/roles.ts';

/** The canonical operation name for a transaction. */
export const transactionF = 'txn';

/** Maps micro-operation names to their canonical names. */
const names: Readonly<Record<string, string>> = {
  r: 'r',
  read: 'r',
  w: 'w',
  write: 'w',
  append: 'append',
};

/**
 * Additional aliases, accepted where the key is a named field: in objects, and in tables with one row per statement.
 */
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

/** The canonical name of a statement, or undefined if it is not recognized. */
export function microNamed(word: string): string | undefined {
  return Object.hasOwn(statements, word) ? statements[word] : undefined;
}

/** Whether this is the name of a micro-operation. */
export function isMicroName(name: string): boolean {
  return Object.hasOwn(names, name);
}

/** Whether a value is a non-empty list of micro-operations `[name key value]`. */
export function isTransaction(value: Json): value is readonly (readonly [string, Json, Json])[] {
  if (!Array.isArray(value) || value.length === 0) return false;
  return (value as readonly Json[]).every((micro) => {
    if (!Array.isArray(micro) || micro.length !== 3) return false;
    const [name] = micro as readonly Json[];
    return typeof name === 'string' && isMicroName(name);
  });
}

/**
 * Converts a tuple or object to `["w", key, value]`. Undefined if it is not a micro-operation, or has its own times
 * or client.
 */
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

/** Converts a list of micro-operation objects to tuples. Other values are returned unchanged. */
export function withMicros(value: Json): Json {
  if (!Array.isArray(value) || value.length === 0 || !isObject((value as readonly Json[])[0] ?? null))
    return value;
  const micros = (value as readonly Json[]).map(microIn);
  return micros.includes(undefined) ? value : (micros as readonly Json[]);
}

/** The transaction with canonical micro-operation names. */
export function normalized(transaction: readonly (readonly [string, Json, Json])[]): Json {
  if (transaction.every(([name]) => names[name] === name)) return transaction;
  return transaction.map(([name, key, value]) => [names[name] ?? name, key, value]);
}

/** The number of invocations to sample. A file that uses non-canonical names does so from the start. */
const sampleSize = 1000;

/**
 * Gives all transactions canonical names. Returns the events unchanged if a sampled one is not a transaction.
 * O(events).
 */
export function normalizeTransactions(events: Events): Events {
  const { length, type, process, f, value, fNames, values } = events;
  let needsNormalizing = false;
  for (let index = 0, seen = 0; index < length && seen < sampleSize; index++) {
    if (process[index] === nemesisProcess || type[index] !== invokeType) continue;
    const found = values.get(value[index] ?? 0);
    const given = withMicros(found);
    if (!isTransaction(given)) return events;
    needsNormalizing ||= normalized(given) !== found || fNames.get(f[index] ?? 0) !== transactionF;
    seen++;
  }
  if (!needsNormalizing) return events;
  const names = new Names();
  const txn = names.idOf(transactionF);
  /** Maps each value id to the id of its normalized value. */
  const canonicalIds = new Map<number, number>();
  const canonicalId = (id: number): number => {
    const given = withMicros(values.get(id));
    return isTransaction(given) ? values.idOf(normalized(given)) : id;
  };
  return {
    ...events,
    fNames: names,
    f: f.map((id, index) => (process[index] === nemesisProcess ? names.idOf(fNames.get(id)) : txn)),
    value: value.map((id) => {
      const known = canonicalIds.get(id) ?? canonicalId(id);
      canonicalIds.set(id, known);
      return known;
    }),
  };
}
