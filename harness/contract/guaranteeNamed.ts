/** Guarantees on the command line, by their own names and by those that people call them. */
import { guarantees, type Guarantee } from '../../nodes/kernel/model.ts';
import { choose } from './choice.ts';

/** In lower case, without anything but letters. What has several forms is the one that the others include. */
const otherNames: Readonly<Record<string, Guarantee>> = {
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

/** The guarantee that is meant, or one of `others`. Throws UsageError, with the nearest name. */
export function guaranteeNamed<Other extends string = never>(
  name: string,
  ...others: readonly Other[]
): Guarantee | Other {
  const plain = name.toLowerCase().replace(/[^a-z]/g, '');
  if (Object.hasOwn(otherNames, plain)) return otherNames[plain] as Guarantee;
  const levels = [...guarantees, ...others].map((level) => ({ name: level }));
  return choose('guarantee', levels, name).name;
}
