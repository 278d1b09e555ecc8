/**
 * Flattens JSON objects into rows. Porcupine's operations nest their input and output, and transactions list their
 * statements:
 *
 *     {"client_id":1,"input":{"op":"get","key":"x"},"output":{"value":"a"},"call":3,"return":4}
 *     {"session":1,"ops":[{"op":"write","key":"x","value":1},{"op":"read","key":"y","value":null}]}
 */
import { isObject, type Json, type JsonObject } from '../../base/json.ts';
import { keyText } from '../../specs/describe.ts';
import { isTransaction, transactionF, withMicros } from '../formats/transactions.ts';
import { wholeValue } from '../parts.ts';
import { rolesIn } from './roles.ts';

const requestNames = ['request', 'op', 'operation'];
const listNames = ['ops', 'operations', 'events', 'statements', 'actions'];

const presence = /^(?:exists|found)$/i;

const field = (object: JsonObject, name = ''): Json => object[name] ?? null;

/** Returns the same object if nothing in it is nested. `onIgnored` gets the fields of a response that are left out. */
export function flattened(row: JsonObject, onIgnored?: (name: string, value: Json) => void): JsonObject {
  const list = listNames.find((name) => isTransaction(withMicros(field(row, name))));
  if (list !== undefined) {
    const { [list]: statements = null, ...others } = row;
    return { ...others, operation: transactionF, value: withMicros(statements) };
  }
  const { f, value = '', output = '' } = rolesIn(row);
  const request = [value, ...requestNames].find((name) => {
    const nested = row[name];
    return isObject(nested) && rolesIn(nested).f !== undefined;
  });
  const { [request ?? '']: input, [output]: response = null, ...others } = row;
  if (!isObject(input) || (f !== undefined && f !== request)) return row;
  const inner = rolesIn(input);
  const call = {
    operation: field(input, inner.f),
    key: field(input, inner.key),
    input: wholeValue(keyText(field(input, inner.f)), field(input, inner.value), input),
  };
  if (!isObject(response)) return { ...others, ...call, output: response };
  const outer = rolesIn(response);
  // In Porcupine's etcd model, `unknown` is the status and `ok` only the result of a cas.
  const hasStatus = outer.unknown === undefined || outer.status?.toLowerCase() !== 'ok';
  const ending = Object.entries({
    status: hasStatus ? field(response, outer.status) : null,
    error: field(response, outer.error),
    unknown: field(response, outer.unknown),
    swapped: field(response, outer.swapped ?? (hasStatus ? undefined : outer.status)),
  });
  const isAbsent = Object.entries(response).some(([name, cell]) => cell === false && presence.test(name));
  const used = [outer.status, outer.error, outer.unknown, outer.swapped, outer.value ?? outer.output];
  for (const [name, cell] of Object.entries(response))
    if (!used.includes(name) && !presence.test(name)) onIgnored?.(name, cell);
  return {
    ...Object.fromEntries(ending.filter(([, cell]) => cell !== null)),
    ...others,
    ...call,
    output: isAbsent ? null : field(response, outer.value ?? outer.output),
  };
}
