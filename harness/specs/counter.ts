/**
 * Counters, which support adding an amount and reading the sum. A bounded counter never goes below zero, and a
 * summing counter returns the new sum from every add.
 */
import type { Json } from '../base/json.ts';
import { mayBeLess, plus, sameAmount } from './amounts.ts';
import { describeOperation } from './describe.ts';
import { type Input, type Output, type SequentialSpec, isRejection } from './spec.ts';

function amount(value: Json): number {
  if (typeof value !== 'number')
    throw new TypeError(`a counter value must be a number, not ${JSON.stringify(value)}`);
  return value;
}

function step(state: number, { f, value }: Input, output: Output): number | 'inconsistent' {
  switch (f) {
    case 'add':
      return plus(state, amount(value));
    case 'read':
      return output === 'unknown' || sameAmount(amount(output.value ?? 0), state) ? state : 'inconsistent';
    default:
      throw new TypeError(`a counter has no operation '${f}'`);
  }
}

export const counter: SequentialSpec<number> = {
  name: 'counter',
  meaning: 'a counter that can be incremented and decremented',
  operations: [
    { f: 'add', invoked: 'the amount, negative to subtract', answered: 'anything' },
    { f: 'read', invoked: 'null', answered: 'the value; null means 0' },
  ],
  init: (initial = null) => amount(initial ?? 0),
  step,
  nameOf: String,
  byKey: true,
  observers: ['read'],
  describe: describeOperation,
};

function stepBounded(state: number, input: Input, output: Output): number | 'inconsistent' {
  if (input.f !== 'add') return step(state, input, output);
  const after = plus(state, amount(input.value));
  if (isRejection(output)) return mayBeLess(state, -amount(input.value)) ? state : 'inconsistent';
  return after < 0 && amount(input.value) < 0 ? 'inconsistent' : after;
}

export const boundedCounter: SequentialSpec<number> = {
  ...counter,
  name: 'bounded-counter',
  meaning: 'a counter that never goes below zero',
  operations: [
    {
      f: 'add',
      invoked: 'the amount, negative to subtract',
      answered: 'false if the counter would go below zero; anything else means success',
    },
    { f: 'read', invoked: 'null', answered: 'the value; null means 0' },
  ],
  step: stepBounded,
};

function stepSumming(state: number, input: Input, output: Output): number | 'inconsistent' {
  const after = step(state, input, output);
  const isSum = input.f === 'add' && output !== 'unknown' && typeof output.value === 'number';
  return isSum && after !== 'inconsistent' && !sameAmount(output.value, after) ? 'inconsistent' : after;
}

export const summingCounter: SequentialSpec<number> = {
  ...counter,
  name: 'summing-counter',
  meaning: 'a counter whose add returns the new value',
  operations: [
    {
      f: 'add',
      invoked: 'the amount, negative to subtract',
      answered: 'the new value; null if not reported',
    },
    { f: 'read', invoked: 'null', answered: 'the value; null means 0' },
  ],
  step: stepSumming,
};
