/**
 * Flattens JSON objects into rows. Porcupine's operations nest their input and output, and transactions list their
 * statements:
 *
 *     {"client_id":1,"input":{"op":"get","key":"x"},"output":{"value":"a"},"call":3,"return":4}
 *     {"session":1,"ops":[{"op":"write","key":"x","value":1},{"op":"read","key":"y","value":null}]}
 */
import { fieldsOf, isObject, type Json, type JsonObject } from '../../base/json.ts';
import { keyText } from '../../specs/describe.ts';
import { isTransaction, transactionF, withMicros } from '../formats/transactions.ts';
import { canonicalName } from '../operationNames.ts';
import { rolesIn, type Columns } from './roles.ts';

const requestNames = ['request', 'op', 'operation'];
const listNames = ['ops', 'operations', 'events', 'statements', 'actions'];
export const presence = /^(?:\w+\.)?(?:exists|found|present)$/i;

/**
 * Returns the same object if nothing in it is nested. `onOther` gets the fields of a response that have no role, and those that a nested
 * field replaces. `chosen` are the columns that the user named.
 */
export function flattened(
  row: JsonObject,
  onOther?: (name: string, value: Json) => void,
  chosen: Columns = {},
): Partial<JsonObject> {
  const list = listNames.find((name) => isTransaction(withMicros(row[name] ?? null)));
  if (list !== undefined) {
    const { [list]: statements = null, ...others } = row;
    return { ...others, operation: transactionF, value: withMicros(statements) };
  }
  const { f, start, value = '', output = '' } = rolesIn(row);
  const request = f ?? [value, ...requestNames].find((name) => isObject(row[name])) ?? '';
  const { [request]: given, [output]: response = null, ...others } = row;
  const isFlat = !isObject(given) && (start === undefined || resultIn(response) === undefined);
  if (given === undefined || isFlat || Object.hasOwn(others, chosen.f ?? '')) return row;
  const variant = isObject(given) ? untagged(given) : { f: given };
  const input = variant ?? fieldsOf(given);
  const { f: name, key, value: argument, output: _, ...taken } = rolesIn(input);
  // The `start` of a scan is not that of the operation.
  const isTaken = (one: string): boolean => Object.hasOwn(row, one) || Object.values(taken).includes(one);
  const call = { operation: name, key, input: argument };
  const asked = columnsFrom(input, call, (one) => (isTaken(one) ? `${request}.${one}` : one));
  const answered = responseColumns(response, variant !== undefined, (one) => {
    if (!presence.test(one)) onOther?.(one, fieldsOf(response)[one] ?? null);
    return `${output}.${one}`;
  });
  const isAbsent = Object.entries(answered).some(([one, cell]) => cell === false && presence.test(one));
  const isCas = canonicalName(keyText(asked['operation'] ?? '')) === 'cas';
  // The column of results exists even if all are left out, and so does one that a saved mapping names.
  const columns: Record<string, Json | undefined> = { output: undefined, ...others };
  for (const one of [chosen.key, chosen.value])
    if (one === 'key' || one === 'input') columns[one] ??= undefined;
  const nested = { ...asked, ...answered, ...(isAbsent && !isCas && { output: null }) };
  for (const [one, cell] of Object.entries(nested)) {
    const outer = columns[one] ?? null;
    if (outer !== null && cell !== null && outer !== cell) onOther?.(one, outer);
    columns[one] = cell ?? outer;
  }
  return columns;
}

/** Rust's `Result`: the content of `Ok`, or null for `Err`. */
function resultIn(response: Json): Json | undefined {
  const [[tag, result] = [], ...others] = Object.entries(fieldsOf(response));
  return others.length > 0 ? undefined : tag === 'Ok' ? result : tag === 'Err' ? null : undefined;
}

function responseColumns(response: Json, isRust: boolean, nameOfOther: (name: string) => string): JsonObject {
  if (!isObject(response)) return { output: response };
  // In Go, a field named `Ok` is true or false.
  const result = 'Ok' in response ? resultIn(response) : undefined;
  if (result !== undefined && (isRust || typeof result !== 'boolean')) return { output: result };
  const { status, error, unknown, swapped, value, output } = rolesIn(response);
  // In Porcupine's etcd model, `unknown` is the status and `ok` only the result of a cas.
  const hasStatus = unknown === undefined || status?.toLowerCase() !== 'ok';
  const ending = hasStatus ? { status, swapped } : { swapped: swapped ?? status };
  return columnsFrom(response, { ...ending, error, unknown, output: value ?? output }, nameOfOther);
}

/** All fields of an object. Those with a role are named after it, since each kind of operation may call them otherwise. */
function columnsFrom(
  object: JsonObject,
  roles: Readonly<Record<string, string | undefined>>,
  nameOfOther: (name: string) => string,
): JsonObject {
  const columnOf = (name: string): string =>
    Object.keys(roles).find((role) => roles[role] === name) ?? nameOfOther(name);
  return Object.fromEntries(Object.entries(object).map(([name, cell]) => [columnOf(name), cell]));
}

/** The fields of a variant of a Rust enum, such as `{"Put":{"key":"x","value":1}}` or `{"Write":1}`. */
function untagged(request: JsonObject): JsonObject | undefined {
  const [f = '', ...others] = Object.keys(request);
  const value = request[f] ?? null;
  if (others.length > 0 || !canonicalName(f)) return undefined;
  return isObject(value) ? { ...value, f } : { value, f };
}
