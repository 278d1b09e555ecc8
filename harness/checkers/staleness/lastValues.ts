/** A register that remembers its last k values and may return any of them: the sequential spec of k-atomicity. */
import type { Json } from '../../base/json.ts';
import { nameOfValue, sameValue } from '../../specs/describe.ts';
import { casOf } from '../../specs/register.ts';
import { type Input, type Output, type SequentialSpec, isRejection } from '../../specs/spec.ts';

/** The last k values, oldest first. */
type LastValues = readonly Json[];

/** A variant of `spec` whose reads may miss up to k - 1 values. `spec` must define `accesses`. */
export function lastValuesOf(k: number, spec: SequentialSpec): SequentialSpec<LastValues> {
  const normalize = (value: Json): Json => (spec.emptyIsAbsent && isEmpty(value) ? null : value);
  const written = (state: LastValues, value: Json): LastValues => [...state, normalize(value)].slice(-k);
  const has = (state: LastValues, value: Json): boolean =>
    state.some((known) => sameValue(known, normalize(value)));

  const stepCas = (state: LastValues, { value }: Input, output: Output): LastValues | 'inconsistent' => {
    const [from, to] = casOf(value);
    if (isRejection(output))
      return state.every((known) => sameValue(known, normalize(from))) ? 'inconsistent' : state;
    if (!has(state, from)) return 'inconsistent';
    // As in the other checkers, a cas from a value to itself is a read and adds no new value.
    return sameValue(normalize(from), normalize(to)) ? state : written(state, to);
  };

  const step = (state: LastValues, input: Input, output: Output): LastValues | 'inconsistent' => {
    switch (spec.accesses?.[input.f]) {
      case 'read':
        return output === 'unknown' || has(state, output.value) ? state : 'inconsistent';
      case 'write':
        return written(state, input.value);
      case 'clear':
        return written(state, null);
      case 'cas':
        return stepCas(state, input, output);
      case undefined:
        throw new TypeError(`a ${spec.name} has no access '${input.f}'`);
    }
  };

  return {
    name: `${spec.name} of the last ${k} values`,
    meaning: `${spec.meaning}; reads may return any of the last ${k} values`,
    operations: spec.operations,
    init: (initial = null) => [normalize(initial)],
    step,
    nameOf: nameOfValue,
    byKey: spec.byKey,
    observers: spec.observers,
    describe: (input, output) => spec.describe(input, output),
  };
}

function isEmpty(value: Json): boolean {
  return value === '' || (Array.isArray(value) && value.length === 0);
}
