/**
 * Keys that hold strings or lists. `kv` follows Porcupine's logs (get, put and append on strings), and `append`
 * follows Jepsen's list workloads (append and read). An unwritten key, an empty string and an empty list all count as
 * absent, and may be read as null, "" or [].
 */
import type { Json } from '../base/json.ts';
import { describeOperation, describeValue, nameOfValue, sameValue } from './describe.ts';
import { casOf, footprintOfAccess, stepCas, type Cell } from './register.ts';
import {
  type Footprint,
  type Input,
  type Output,
  type SequentialSpec,
  type Values,
  isRejection,
} from './spec.ts';

const absent: Cell = { value: null };

function isEmpty(value: Json): boolean {
  return value === '' || (Array.isArray(value) && value.length === 0);
}

function cell(value: Json): Cell {
  return isEmpty(value) ? absent : { value };
}

const normalize = (value: Json): Json => cell(value).value;

function textOf(value: Json): string {
  if (value !== null && typeof value !== 'string')
    throw new TypeError(`kv can only append strings, not ${JSON.stringify(value)}`);
  return value ?? '';
}

function get(state: Cell, output: Output): Cell | 'inconsistent' {
  return output === 'unknown' || sameValue(state.value, normalize(output.value)) ? state : 'inconsistent';
}

/** A cas in which an empty string or list means an absent key, as in the other operations. */
function cas(state: Cell, input: Input, output: Output): Cell | 'inconsistent' {
  const [from, to] = casOf(input.value);
  return stepCas(state, { f: 'cas', value: [normalize(from), normalize(to)] }, output);
}

function stepKv(state: Cell, input: Input, output: Output): Cell | 'inconsistent' {
  switch (input.f) {
    case 'get':
      return get(state, output);
    case 'put':
      return cell(input.value);
    case 'append':
      return cell(textOf(state.value) + textOf(input.value));
    case 'delete':
      return absent;
    case 'cas':
      return cas(state, input, output);
    default:
      throw new TypeError(`kv has no operation '${input.f}'`);
  }
}

function valuesOfKv(input: Input, output: Output): Values | undefined {
  switch (input.f) {
    case 'get':
      return output === 'unknown' ? {} : { seen: normalize(output.value) };
    case 'put':
      return { left: normalize(input.value) };
    case 'delete':
      return { left: null };
    default:
      return undefined;
  }
}

function stepAppend(state: Cell, input: Input, output: Output): Cell | 'inconsistent' {
  switch (input.f) {
    case 'read':
      return get(state, output);
    case 'append':
      return { value: [...((state.value ?? []) as readonly Json[]), input.value] };
    default:
      throw new TypeError(`the append spec has no operation '${input.f}'`);
  }
}

function footprintOfKv(input: Input, output: Output): Footprint<Cell> {
  switch (input.f) {
    case 'get':
      return footprintOfAccess('read', input, output, cell);
    case 'put':
      return footprintOfAccess('write', input, output, cell);
    case 'append':
      return { grows: true };
    case 'delete':
      return footprintOfAccess('clear', input, output, cell);
    case 'cas':
      return footprintOfAccess('cas', input, output, cell);
    default:
      throw new TypeError(`kv has no operation '${input.f}'`);
  }
}

function footprintOfAppend(input: Input, output: Output): Footprint<Cell> {
  switch (input.f) {
    case 'read':
      return footprintOfAccess('read', input, output, cell);
    case 'append':
      return { grows: true };
    default:
      throw new TypeError(`the append spec has no operation '${input.f}'`);
  }
}

/**
 * Strings grow at the end, so a string is its own path. Any other value gets a path that no appended string shares.
 */
function pathOfText({ value }: Cell): string {
  return value === null || typeof value === 'string' ? (value ?? '') : `\0${nameOfValue(value)}`;
}

/** Concatenates the elements, so that one list is a prefix of another if and only if its path is. */
function pathOfList({ value }: Cell): string {
  if (value !== null && !Array.isArray(value)) return `\0${nameOfValue(value)}`;
  return ((value ?? []) as readonly Json[]).map((element) => `${nameOfValue(element)},`).join('');
}

export const kv: SequentialSpec<Cell> = {
  name: 'kv',
  meaning: 'a key-value store of strings, with append',
  operations: [
    { f: 'get', invoked: 'null', answered: 'the string; null or "" when the key is absent' },
    { f: 'put', invoked: 'the new string', answered: 'the same string' },
    { f: 'append', invoked: 'the string to add at the end', answered: 'the same string' },
    { f: 'delete', invoked: 'null', answered: 'null' },
    {
      f: 'cas',
      invoked: '[from, to]; from = null creates the key',
      answered: '[from, to]; false if the comparison fails',
    },
  ],
  init: (initial = null) => cell(initial),
  step: stepKv,
  nameOf: (state) => nameOfValue(state.value),
  byKey: true,
  observers: ['get'],
  accesses: { get: 'read', put: 'write', delete: 'clear', cas: 'cas' },
  emptyIsAbsent: true,
  describe: (input, output) =>
    input.f === 'cas' && isRejection(output)
      ? `cas(${describeValue(input.value)}) did not match`
      : describeOperation(input, output),
  values: valuesOfKv,
  footprint: footprintOfKv,
  pathOf: pathOfText,
};

/** Throws TypeError if the value is not a list. */
function listCell(initial: Json): Cell {
  const first = cell(initial);
  if (first.value !== null && !Array.isArray(first.value))
    throw new TypeError(`the value must be a list, not ${JSON.stringify(initial)}`);
  return first;
}

export const append: SequentialSpec<Cell> = {
  name: 'append',
  meaning: 'append-only lists; a read returns the whole list',
  operations: [
    { f: 'append', invoked: 'the element', answered: 'the same element' },
    { f: 'read', invoked: 'null', answered: 'the list, in order; null or [] when nothing was appended' },
  ],
  init: (initial = null) => listCell(initial),
  step: stepAppend,
  nameOf: (state) => nameOfValue(state.value ?? []),
  byKey: true,
  observers: ['read'],
  footprint: footprintOfAppend,
  pathOf: pathOfList,
  describe: describeOperation,
};
