/**
 * Defines a custom sequential spec from an initial state and a step function.
 *
 *     const stack = defineSpec<readonly Json[]>({
 *       name: 'stack',
 *       init: [],
 *       step(state, { f, value }, output) {
 *         if (f === 'push') return [...state, value];
 *         if (state.length === 0) return output === 'unknown' || output.value === null ? state : 'inconsistent';
 *         const top = state.at(-1);
 *         return output === 'unknown' || output.value === top ? state.slice(0, -1) : 'inconsistent';
 *       },
 *     });
 *     linearizable(stack).check(history, budget)
 *
 * States are JSON. They are frozen, so a step that mutates one throws an error instead of producing a wrong verdict.
 */
import type { Json } from '../base/json.ts';
import { messageOf } from '../contract/exit.ts';
import { unknownOption } from '../text/optionNames.ts';
import { describeOperation, nameOfValue } from './describe.ts';
import { FrozenJson } from './frozenJson.ts';
import { rejectVerdictAsState } from './porcupineStep.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

export interface SpecDefinition<S extends Json> {
  readonly name: string;
  /** A short description of the object. */
  readonly meaning?: string;
  /**
   * The initial state, or a function that computes it from the `initial` option of `check` (undefined if not given).
   */
  readonly init: S | ((initial: Json | undefined) => S);
  /**
   * Returns the state after the operation, or `inconsistent` if it cannot produce this output. The output is
   * `unknown` for an operation without a response; the step must then return the state that any possible output would
   * lead to. It must be deterministic, and must not mutate its arguments.
   */
  step(state: S, input: Input, output: Output): S | 'inconsistent';
  /**
   * The operations that never change the state, whatever they return. Listing them makes checks much faster. Default:
   * none.
   */
  readonly observers?: readonly string[];
  /** Whether operations on different keys are independent. Default: true. */
  readonly byKey?: boolean;
  /** Documents the operations and the formats of their values. */
  readonly operations?: SequentialSpec['operations'];
  /** Converts a state to a string. States with equal names are treated as equal. Default: its JSON. */
  nameOf?(state: S): string;
  /** Splits the history into independent parts, each with its own state. Default: by the key of each operation. */
  readonly partition?: NonNullable<SequentialSpec['partition']>;
  /** Formats an operation for reports. */
  readonly describeOperation?: (input: Input, output: Output) => string;
  /** Formats a state for reports. Unlike `nameOf`, it need not distinguish all states. */
  describeState?(state: S): string;
}

/** Creates a spec. Throws a TypeError that lists all problems if the definition is invalid. */
export function defineSpec<S extends Json>(definition: SpecDefinition<S>): SequentialSpec<S> {
  const problems = problemsOf(definition);
  if (problems.length > 0) throw new TypeError(`invalid spec: ${problems.join('; ')}`);
  const { name, meaning = name, init, observers = [], byKey = true, operations = [] } = definition;
  const frozen = new FrozenJson();
  let firstState: Json = null;
  return {
    name,
    meaning,
    operations,
    observers,
    byKey,
    init(initial) {
      const first = typeof init === 'function' ? init(initial) : init;
      firstState = first;
      return frozen.of(first, 'the initial state');
    },
    step(state, input, output) {
      frozen.of(input.value, 'the input');
      if (output !== 'unknown') frozen.of(output.value, 'the output');
      const after = runReadOnly(() => definition.step(state, input, output));
      if (after === 'inconsistent') return after;
      const next = frozen.of(after, 'the state returned by step');
      const isObserver = observers.includes(input.f);
      rejectVerdictAsState(next, { initial: firstState, state, input, output, isObserver });
      return next;
    },
    nameOf: (state) => definition.nameOf?.(state) ?? nameOfValue(state),
    describe: definition.describeOperation ? guarded(definition.describeOperation) : describeOperation,
    ...(definition.describeState && {
      describeState: guarded((state: S) => definition.describeState?.(state) ?? ''),
    }),
    ...(definition.partition && { partition: definition.partition }),
  };
}

/** A formatting hook must not affect the verdict, so if it throws, the error becomes the description. */
function guarded<A extends unknown[]>(describe: (...args: A) => unknown): (...args: A) => string {
  return (...args) => {
    try {
      return String(describe(...args));
    } catch (error) {
      return `(cannot be described: ${messageOf(error)})`;
    }
  };
}

const fields: Readonly<Record<keyof SpecDefinition<Json>, true>> = {
  name: true,
  meaning: true,
  init: true,
  step: true,
  observers: true,
  byKey: true,
  operations: true,
  nameOf: true,
  partition: true,
  describeOperation: true,
  describeState: true,
};

function problemsOf(definition: SpecDefinition<Json>): string[] {
  const given: { readonly [name in keyof SpecDefinition<Json>]: unknown } = definition;
  const unknown = unknownOption(definition, Object.keys(fields));
  const problems = unknown === undefined ? [] : [unknown];
  if (typeof given.name !== 'string' || given.name === '') problems.push('`name` must be a non-empty string');
  if (typeof given.step !== 'function') problems.push('`step` must be a function of state, input and output');
  if (given.init === undefined)
    problems.push('`init` must be the initial state, or a function that returns it');
  const { observers = [], byKey = true } = given;
  if (!Array.isArray(observers) || observers.some((f) => typeof f !== 'string'))
    problems.push('`observers` must be an array of operation names');
  if (typeof byKey !== 'boolean') problems.push('`byKey` must be true or false');
  for (const hook of ['partition', 'describeOperation', 'describeState'] as const)
    if (given[hook] !== undefined && typeof given[hook] !== 'function')
      problems.push(`\`${hook}\` must be a function`);
  if (given.partition !== undefined && byKey === false)
    problems.push('`partition` splits the history, so `byKey` cannot be false');
  return problems;
}

/** Runs a step, and throws a clearer error if it tries to mutate a frozen value. */
function runReadOnly<T>(step: () => T): T {
  try {
    return step();
  } catch (error) {
    const isChange =
      error instanceof TypeError && /read only|not extensible|Cannot delete/.test(error.message);
    if (!isChange) throw error;
    throw new TypeError(`step must return a new state instead of mutating its arguments (${error.message})`);
  }
}
