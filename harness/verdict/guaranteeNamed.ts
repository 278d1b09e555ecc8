/** Resolves guarantee names and their common aliases on the command line. */
import { guarantees, type Guarantee } from '../contract/guarantee.ts';
import { choose } from '../text/choice.ts';

/** Aliases are lowercase letters only. An alias for a family of guarantees maps to its weakest member. */
const aliases: Readonly<Record<string, Guarantee>> = {
  linearizability: 'linearizable',
  strictserializability: 'strict-serializable',
  serializability: 'serializable',
  sequentialconsistency: 'sequential',
  snapshot: 'snapshot-isolation',
  si: 'snapshot-isolation',
  causal: 'cc',
  causalconsistency: 'cc',
  causalconvergence: 'ccv',
  causalmemory: 'cm',
  eventual: 'convergence',
  eventualconsistency: 'convergence',
};

/** Resolves `name` to a guarantee or one of `others`. Throws a UsageError that suggests the nearest name. */
export function guaranteeNamed<Other extends string = never>(
  name: string,
  ...others: readonly Other[]
): Guarantee | Other {
  const plain = name.toLowerCase().replace(/[^a-z]/g, '');
  if (Object.hasOwn(aliases, plain)) return aliases[plain] as Guarantee;
  const levels = [...guarantees, ...others].map((level) => ({ name: level }));
  return choose('guarantee', levels, name).name;
}
