/**
 * Registers, which hold one value that can be read and written. `cas-register` adds compare-and-set. A state wraps
 * its value, so that no value can be mistaken for the result `inconsistent`.
 */
import type { Json } from '../base/json.ts';
import { describeOperation, describeValue, nameOfValue, sameValue } from './describe.ts';
import {
  type AccessKind,
  type Footprint,
  type Input,
  type Output,
  type SequentialSpec,
  type Values,
  isRejection,
} from './spec.ts';

/** The value of a register or of a key; null when there is none. */
export interface Cell {
  readonly value: Json;
}

/** The two values of a cas, `[from, to]`. */
export function casOf(value: Json): readonly [from: Json, to: Json] {
  if (!Array.isArray(value) || value.length !== 2)
    throw new TypeError(`the value of a cas must be [from, to], not ${JSON.stringify(value)}`);
  return value as unknown as readonly [Json, Json];
}

function stepRead(state: Cell, output: Output): Cell | 'inconsistent' {
  return output === 'unknown' || sameValue(state.value, output.value) ? state : 'inconsistent';
}

export function stepCas(state: Cell, input: Input, output: Output): Cell | 'inconsistent' {
  const [from, to] = casOf(input.value);
  const matches = sameValue(state.value, from);
  if (isRejection(output)) return matches ? 'inconsistent' : state;
  return matches ? { value: to } : 'inconsistent';
}

function step(state: Cell, input: Input, output: Output): Cell | 'inconsistent' {
  switch (input.f) {
    case 'read':
      return stepRead(state, output);
    case 'write':
      return { value: input.value };
    case 'cas':
      return stepCas(state, input, output);
    default:
      throw new TypeError(`a register has no operation '${input.f}'`);
  }
}

function values({ f, value }: Input, output: Output): Values {
  if (f === 'read') return output === 'unknown' ? {} : { seen: output.value };
  if (f === 'write') return { left: value };
  const [from, to] = casOf(value);
  if (isRejection(output)) return {};
  return output === 'unknown' ? { left: to } : { seen: from, left: to };
}

/**
 * The footprint of a read, write, clear or cas, shared by all specs that have them. `cell` wraps a value in a state.
 */
export function footprintOfAccess(
  kind: AccessKind,
  { value }: Input,
  output: Output,
  cell: (value: Json) => Cell,
): Footprint<Cell> {
  switch (kind) {
    case 'read':
      return output === 'unknown' ? {} : { needs: cell(output.value) };
    case 'write':
      return { leaves: cell(value) };
    case 'clear':
      return { leaves: cell(null) };
    case 'cas': {
      const [from, to] = casOf(value);
      return isRejection(output) ? { avoids: cell(from) } : { needs: cell(from), leaves: cell(to) };
    }
  }
}

const cellOf = (value: Json): Cell => ({ value });

function footprint(input: Input, output: Output): Footprint<Cell> {
  if (input.f !== 'read' && input.f !== 'write' && input.f !== 'cas')
    throw new TypeError(`a register has no operation '${input.f}'`);
  return footprintOfAccess(input.f, input, output, cellOf);
}

const read = { f: 'read', invoked: 'null', answered: 'the value; null when there is none' };
const write = { f: 'write', invoked: 'the new value', answered: 'the same value' };

export const register: SequentialSpec<Cell> = {
  name: 'register',
  meaning: 'a read/write register',
  operations: [read, write],
  init: (initial = null) => ({ value: initial }),
  step,
  nameOf: (state) => nameOfValue(state.value),
  byKey: true,
  observers: ['read'],
  accesses: { read: 'read', write: 'write' },
  describe: describeOperation,
  values,
  footprint,
};

export const casRegister: SequentialSpec<Cell> = {
  ...register,
  name: 'cas-register',
  meaning: 'a register with compare-and-set',
  accesses: { read: 'read', write: 'write', cas: 'cas' },
  operations: [
    read,
    write,
    {
      f: 'cas',
      invoked: '[from, to]; from = null creates the key',
      answered: '[from, to]; false if the comparison fails',
    },
  ],
  describe: (input, output) =>
    input.f === 'cas' && isRejection(output)
      ? `cas(${describeValue(input.value)}) did not match`
      : describeOperation(input, output),
};
