/**
 * Nondeterministic specs, in which a step may lead to several states and the choice is not observable. For example, a
 * register that may lose a write either keeps the old value or takes the new one. The search runs over sets of
 * possible states (the powerset construction for automata), and each output eliminates the states that it does not
 * fit.
 */
import type { Json } from '../base/json.ts';
import { defineSpec, type SpecDefinition } from './define.ts';
import { nameOfValue } from './describe.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

export interface NondeterministicSpec<S extends Json> extends Pick<
  SpecDefinition<S>,
  'partition' | 'describeOperation' | 'describeState'
> {
  readonly name: string;
  /** A short description of the object. */
  readonly meaning?: string;
  /** The possible initial states. */
  init(initial?: Json): readonly S[];
  /** The possible states after the operation. Empty if it cannot produce this output. */
  step(state: S, input: Input, output: Output): readonly S[];
  /** The operations that never change the state, whatever they return. They can only eliminate states. */
  readonly observers?: readonly string[];
  readonly byKey?: boolean;
  readonly operations?: SequentialSpec['operations'];
}

/** Maximum number of simultaneously possible states. */
const statesMax = 10_000;

/**
 * Converts to a deterministic spec whose states are sets of possible states. Throws TypeError if the definition is
 * invalid.
 */
export function determinised<S extends Json>(spec: NondeterministicSpec<S>): SequentialSpec<readonly S[]> {
  return defineSpec<readonly S[]>({
    // Pass on all fields, so that misspelled ones are rejected.
    ...spec,
    init: (initial) => setOf(initial === undefined ? spec.init() : spec.init(initial)),
    step(states, input, output) {
      const next = setOf(states.flatMap((state) => spec.step(state, input, output)));
      return next.length === 0 ? 'inconsistent' : next;
    },
    nameOf: (states) => states.map(nameOfValue).join(' or '),
    describeState: (states) =>
      states.map((state) => spec.describeState?.(state) ?? nameOfValue(state)).join(' or '),
  });
}

/** Deduplicates the states and sorts them by name, so that equal sets are equal lists. */
function setOf<S extends Json>(states: readonly S[]): readonly S[] {
  const byName = new Map(states.map((state) => [nameOfValue(state), state]));
  if (byName.size > statesMax) throw new RangeError(`more than ${statesMax} states are possible at once`);
  return [...byName].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, state]) => state);
}
