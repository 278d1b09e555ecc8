/**
 * Detects a `step` that returns a boolean, or `[ok, state]` as in Porcupine. Either would be mistaken for the next
 * state, which would make every history valid.
 *
 * A state may legitimately have that shape, so a result is rejected only if nothing else explains it: the initial
 * state has a different shape, and the boolean did not come from the operation.
 */
import type { Json } from '../base/json.ts';
import type { Input, Output } from './spec.ts';

export interface Step {
  readonly initial: Json;
  readonly state: Json;
  readonly input: Input;
  readonly output: Output;
  readonly isObserver: boolean;
}

const isPair = (value: Json): value is readonly [boolean, Json] =>
  Array.isArray(value) && value.length === 2 && typeof value[0] === 'boolean';

const kindOf = (value: Json): string =>
  value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;

function contains(value: Json, flag: boolean): boolean {
  return typeof value === 'object' && value !== null
    ? Object.values(value).some((part) => contains(part, flag))
    : value === flag;
}

/** Throws TypeError if the result of a step is a verdict and not a state. */
export function rejectVerdictAsState(result: Json, step: Step): void {
  if (typeof result !== 'boolean' && !isPair(result)) return;
  if (!isVerdict(result, step)) return;
  const found = typeof result === 'boolean' ? String(result) : `[${result[0]}, state]`;
  throw new TypeError(`step must return the next state or 'inconsistent', not ${found}`);
}

function isVerdict(result: boolean | readonly [boolean, Json], step: Step): boolean {
  const { initial, state, input, output, isObserver } = step;
  if (result === state) return false;
  const isGiven = (flag: boolean): boolean =>
    contains(input.value, flag) || (output !== 'unknown' && contains(output.value, flag));
  // A state of any type may start as null, so from a null state only an observer is suspect.
  const hasShape = state !== null || isObserver;
  if (typeof result === 'boolean')
    return typeof initial !== 'boolean' && typeof state !== 'boolean' && hasShape && !isGiven(result);
  const [flag, next] = result;
  if (isObserver && next === state) return true;
  if (isPair(initial) || state === null || isGiven(flag)) return false;
  return isPair(state) ? next === state : kindOf(next) === kindOf(state);
}
