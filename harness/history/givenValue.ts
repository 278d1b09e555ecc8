/**
 * Converts JavaScript values to JSON losslessly, or rejects them. JSON.stringify would make a Date or Map look like
 * other values.
 */
import type { Json } from '../base/json.ts';
import { exactNumber, exactString } from '../text/exactJson.ts';
import { nestingMax, InvalidValue } from './columns/canonical.ts';

/** JSON, plus integers of any size. */
export type GivenValue =
  | null
  | boolean
  | number
  | bigint
  | string
  | readonly GivenValue[]
  | { readonly [name: string]: GivenValue | undefined };

/** Throws InvalidValue with a suggested alternative. Undefined fields are omitted, as in JSON.stringify. */
export function jsonOf(given: unknown, nesting = 0): Json {
  switch (typeof given) {
    case 'string':
      return exactString(given);
    case 'bigint':
      return exactNumber(String(given));
    case 'boolean':
      return given;
    case 'number':
      if (!Number.isFinite(given)) return reject(String(given), 'null or a string');
      return given;
    case 'object':
      if (given === null) return null;
      if (nesting === nestingMax)
        throw new InvalidValue(`the value is nested deeper than ${nestingMax} levels, or is circular`);
      if (!Array.isArray(given)) return objectOf(given, nesting);
      if (Object.keys(given).length > given.length)
        return reject('an array with extra properties', '[...list]');
      return Array.from(given, (item) => jsonOf(item, nesting + 1));
    default:
      return reject(
        typeof given === 'undefined' ? 'undefined in an array' : `a ${typeof given}`,
        'null or a string',
      );
  }
}

const alternatives: Readonly<Record<string, string>> = {
  Date: 'date.toISOString()',
  Map: '[...map] or Object.fromEntries(map)',
  Set: '[...set]',
  Error: 'error.message',
};

/**
 * Objects are compared by their fields, so one that stores its contents elsewhere would equal any other of its class.
 */
function objectOf(given: object, nesting: number): Json {
  const kind = Object.prototype.toString.call(given).slice('[object '.length, -1);
  const fields = Object.entries(given);
  const { name = 'object' } = (given.constructor ?? {}) as { readonly name?: string };
  const prototype = Object.getPrototypeOf(given) as object | null;
  const isBare = prototype === null || Object.getPrototypeOf(prototype) === null;
  const isPlain =
    kind === 'Object' && (fields.length > 0 || isBare) && Object.getOwnPropertySymbols(given).length === 0;
  // A class's `toJSON` is taken as its full contents, since private fields are not otherwise visible.
  const { toJSON } = given as { readonly toJSON?: unknown };
  if (kind === 'Object' && !isBare && typeof toJSON === 'function')
    return jsonOf(toJSON.call(given), nesting + 1);
  if (!isPlain || hasPrivateFields(prototype))
    return reject(
      `${/^[AEIO]/.test(name) ? 'an' : 'a'} ${name}`,
      alternatives[kind] ?? (ArrayBuffer.isView(given) ? 'Array.from(value)' : 'a plain object or a string'),
    );
  return Object.fromEntries(
    fields.flatMap(([field, value]) => (value === undefined ? [] : [[field, jsonOf(value, nesting + 1)]])),
  );
}

/** Whether the source of a class declares private fields. Two instances might differ only in those. */
function hasPrivateFields(prototype: object | null): boolean {
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return false;
  const { constructor: made } = prototype;
  const isPrivate = typeof made === 'function' && /^class\b[^]*?[{};\s]#[\p{L}$_]/u.test(String(made));
  return isPrivate || hasPrivateFields(Object.getPrototypeOf(prototype) as object | null);
}

function reject(found: string, alternative: string): never {
  throw new InvalidValue(`the value contains ${found}, which is not JSON; use ${alternative} instead`);
}
