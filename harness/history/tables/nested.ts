/**
 * Flattens JSON objects into rows. Porcupine's operations nest their input and output, and transactions list their
 * statements:
 *
 *     {"client_id":1,"input":{"op":"get","key":"x"},"output":{"value":"a"},"call":3,"return":4}
 *     {"session":1,"ops":[{"op":"write","key":"x","value":1},{"op":"read","key":"y","value":null}]}
 */
import { fieldsOf, isObject, type Json, type JsonObject } from '../../base/json.ts';
import { isTransaction, transactionF, withMicros } from '../formats/transactions.ts';
import { canonicalName } from '../operationNames.ts';
import { rolesIn } from './roles.ts';

const requestNames = ['request', 'op', 'operation'];
const listNames = ['ops', 'operations', 'events', 'statements', 'actions'];

export const presence = /^(?:exists|found)$/i;

const field = (object: JsonObject, name = ''): Json => object[name] ?? null;

/** Returns the same object if nothing in it is nested. `onOther` gets the fields of a response that have no role. */
export function flattened(
  row: JsonObject,
  onOther?: (name: string, value: Json) => void,
): Partial<JsonObject> {
  const list = listNames.find((name) => isTransaction(withMicros(field(row, name))));
  if (list !== undefined) {
    const { [list]: statements = null, ...others } = row;
    return { ...others, operation: transactionF, value: withMicros(statements) };
  }
  const { f, value = '', output = '' } = rolesIn(row);
  const request = (f === undefined ? [value, ...requestNames] : [f]).find((name) => isObject(row[name]));
  if (request === undefined) return row;
  const { [request]: given, [output]: response = null, ...others } = row;
  const variant = untagged(fieldsOf(given));
  const input = variant ?? fieldsOf(given);
  const { f: name, key, value: argument, output: _, ...taken } = rolesIn(input);
  const call = { operation: name, key, input: argument };
  // The `start` of a scan is not that of the operation.
  const isTaken = (one: string): boolean => Object.hasOwn(row, one) || Object.values(taken).includes(one);
  const asked = columnsFrom(input, call, (one) => (isTaken(one) ? `${request}.${one}` : one));
  const columns = { ...others, key: null, input: null, ...asked };
  if (!isObject(response)) return { ...columns, output: response };
  // Rust's `Result`. In Go, a field of that name is true or false.
  const { Ok: result } = response;
  if (result !== undefined && Object.keys(response).length === 1 && (variant || typeof result !== 'boolean'))
    return { ...columns, output: result };
  const { status, error, unknown, swapped, ...outer } = rolesIn(response);
  // In Porcupine's etcd model, `unknown` is the status and `ok` only the result of a cas.
  const hasStatus = unknown === undefined || status?.toLowerCase() !== 'ok';
  const ending = hasStatus ? { status, swapped } : { swapped: swapped ?? status };
  const answered = columnsFrom(
    response,
    { ...ending, error, unknown, output: outer.value ?? outer.output },
    (one) => {
      if (!presence.test(one)) onOther?.(one, field(response, one));
      return `${output}.${one}`;
    },
  );
  const isAbsent = Object.entries(response).some(([one, cell]) => cell === false && presence.test(one));
  // The column exists even if every result is left out.
  return { output: undefined, ...answered, ...columns, ...(isAbsent && { output: null }) };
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

/** The fields of a variant of a Rust enum, such as `{"Put":{"key":"x","value":1}}`. */
function untagged(request: JsonObject): JsonObject | undefined {
  const [[tag = '', fields] = [], ...others] = Object.entries(request);
  return others.length === 0 && isObject(fields) && canonicalName(tag) ? { ...fields, f: tag } : undefined;
}
