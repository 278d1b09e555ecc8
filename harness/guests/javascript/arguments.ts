/** Node's checks of arguments. An imitation that accepted more than Node would let a broken program pass. */
import { inspect } from 'node:util';

export function codedError(code: string, message: string, type: ErrorConstructor = Error): Error {
  return Object.assign(new type(message), { code });
}

export const isOptions = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const types = {
  number: (value: unknown) => typeof value === 'number',
  string: (value: unknown) => typeof value === 'string',
  'number or string': (value: unknown) => typeof value === 'number' || typeof value === 'string',
  boolean: (value: unknown) => typeof value === 'boolean',
  function: (value: unknown) => typeof value === 'function',
  object: isOptions,
  AbortSignal: (value: unknown) => typeof value === 'object' && value !== null && 'aborted' in value,
};

export function requireType(name: string, value: unknown, type: keyof typeof types): void {
  if (types[type](value)) return;
  const message = `The "${name}" argument must be of type ${type}. Received ${inspect(value, { depth: -1 })}`;
  throw codedError('ERR_INVALID_ARG_TYPE', message, TypeError);
}

/** For an argument that may be undefined. */
export function allowType(name: string, value: unknown, type: keyof typeof types): void {
  if (value !== undefined) requireType(name, value, type);
}

export function requireNumber(name: string, value: unknown, isInRange: (value: number) => boolean): void {
  requireType(name, value, 'number');
  if (isInRange(value as number)) return;
  const message = `The value of "${name}" is out of range. Received ${String(value)}`;
  throw codedError('ERR_OUT_OF_RANGE', message, RangeError);
}

export const isUint32 = (value: unknown): boolean => value === (value as number) >>> 0;

export function invalidValue(name: string, value: unknown): Error {
  const message = `The argument '${name}' is invalid. Received ${inspect(value, { depth: -1 })}`;
  return codedError('ERR_INVALID_ARG_VALUE', message, TypeError);
}
