/**
 * Checks the arguments of a test function's calls, and throws TypeError. A misspelt option must not be ignored: the test would then
 * demand something else than its author meant.
 */
import { validateHeaderName, validateHeaderValue } from 'node:http';
import { inspect, types } from 'node:util';
import { functionLimits, type Start } from '../../contract/functionCalls.ts';
import type { PartitionOptions } from '../../contract/testFunction.ts';
import { markVariable, nodeVariable } from '../process/supervisor/marked.ts';
import type { Request } from './world.ts';

export function wrongArgument(name: string, expected: string, value: unknown): TypeError {
  return new TypeError(
    `${name} must be ${expected}, not ${inspect(value, { depth: 0, breakLength: Infinity })}`,
  );
}

export function durationOf(name: string, value: unknown, min = 0): number {
  const max = functionLimits.timeoutMaxMs;
  if (typeof value === 'number' && value >= min && value <= max) return value;
  throw wrongArgument(name, `a number of milliseconds from ${min} to ${max}`, value);
}

export function optionsOf<Name extends string>(
  given: unknown,
  names: readonly Name[],
): Partial<Record<Name, unknown>> {
  if (given === undefined) return {};
  if (!isRecord(given)) throw wrongArgument('the options', `an object such as { ${names[0]} }`, given);
  const unknown = Object.keys(given).find((name) => !names.includes(name as Name));
  if (unknown !== undefined) throw wrongArgument('an option', names.join(' or '), unknown);
  return given;
}

export function requestOf(
  [method, path, body, options]: readonly unknown[],
  usualTimeoutMs: number,
): Request {
  if (typeof method !== 'string' || !/^[a-z-]+$/i.test(method))
    throw wrongArgument('the method', "a word such as 'GET'", method);
  if (typeof path !== 'string' || !path.startsWith('/'))
    throw wrongArgument('the path', "a string that starts with '/'", path);
  const { headers: given = {}, timeoutMs = usualTimeoutMs } = optionsOf(options, ['timeoutMs', 'headers']);
  const headers = recordOf('headers', given, textOf);
  for (const [name, value] of Object.entries(headers)) {
    validateHeaderName(name);
    validateHeaderValue(name, value);
  }
  return {
    method: method.toUpperCase(),
    path: path.replaceAll(/[^!-~]+/g, encodeURIComponent),
    headers,
    body: bodyOf(body),
    timeoutMs: durationOf('timeoutMs', timeoutMs, 1),
  };
}

function bodyOf(body: unknown): Request['body'] {
  if (body === undefined || body === null) return undefined;
  if (typeof body === 'string') return { type: 'text/plain; charset=utf-8', bytes: Buffer.from(body) };
  if (types.isUint8Array(body)) return { type: 'application/octet-stream', bytes: Buffer.from(body) };
  if (body instanceof URLSearchParams)
    return { type: 'application/x-www-form-urlencoded', bytes: Buffer.from(body.toString()) };
  // A promise, a Map or a FormData would silently become `{}`.
  if (Object(body) === body && !isRecord(body) && !Array.isArray(body))
    throw wrongArgument('the body', 'JSON data, a string, bytes or URLSearchParams', body);
  return { type: 'application/json', bytes: Buffer.from(JSON.stringify(body)) };
}

/** A line protocol would take other characters for its own syntax. */
export function keyOf(key: unknown): string {
  if (typeof key === 'string' && /^[a-z\d]+$/i.test(key)) return key;
  throw wrongArgument('the key', "letters and digits, such as 'k1'", key);
}

/** Only these values mean the same to every program: some store 32-bit integers, and return 0 for a missing key. */
export function writtenValueOf(value: unknown): number {
  const max = 2 ** 31 - 1;
  if (typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= max) return value;
  throw wrongArgument('the value', `an integer from 1 to ${max}`, value);
}

export function startOptionsOf(options: unknown): Start {
  const { env: given, emptyDisk = false } = optionsOf(options, ['env', 'emptyDisk']);
  if (typeof emptyDisk !== 'boolean') throw wrongArgument('emptyDisk', 'true or false', emptyDisk);
  if (given === undefined) return { emptyDisk };
  const env = recordOf('env', given, (name, value) => (value === undefined ? null : textOf(name, value)));
  for (const [name, value] of Object.entries(env)) {
    const isReserved = name === markVariable || name === nodeVariable;
    if (isReserved || !/^[^=\0]+$/.test(name) || value?.includes('\0'))
      throw new TypeError(`env cannot set ${inspect(name)} to ${inspect(value)}`);
  }
  return { env, emptyDisk };
}

export function modeOf(options: unknown): PartitionOptions['mode'] {
  const { mode } = optionsOf(options, ['mode']);
  if (mode === undefined || mode === 'drop' || mode === 'hold' || mode === 'reset') return mode;
  throw wrongArgument('mode', "'drop', 'hold' or 'reset'", mode);
}

function recordOf<Value>(
  name: string,
  given: unknown,
  valueOf: (name: string, value: unknown) => Value,
): Readonly<Record<string, Value>> {
  if (!isRecord(given)) throw wrongArgument(name, 'a plain object', given);
  return Object.fromEntries(
    Object.entries(given).map(([key, value]) => [key, valueOf(`${name}.${key}`, value)]),
  );
}

function textOf(name: string, value: unknown): string {
  if (typeof value === 'string' || typeof value === 'number') return String(value);
  throw wrongArgument(name, 'a string', value);
}

function isRecord(value: unknown): value is object {
  return Object.prototype.toString.call(value) === '[object Object]';
}
