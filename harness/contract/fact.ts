/**
 * Something about a system under test, and how it is known. Only a stated fact convicts.
 *
 * - `stated`: by a manifest, rubric, test or flag, or by what the manual says that a `model` means.
 * - `observed`: a run has seen it. It may steer the run, but a violation that rests on it is unknown.
 * - `unknown`: nothing that depends on it is demanded.
 */
export type Fact<Value> =
  | { readonly basis: 'stated' | 'observed'; readonly value: Value }
  | { readonly basis: 'unknown'; readonly value?: undefined };

/** Unknown if there is no value. */
export function stated<Value>(value: Value | undefined): Fact<Value> {
  return value === undefined ? { basis: 'unknown' } : { basis: 'stated', value };
}
