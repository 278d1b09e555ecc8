/** Compares a read of a counter with the additions that were acknowledged and attempted. */
import type { TimedOperation } from '../data/view.ts';
import { endOf, isBefore, isRead, observationOf } from './observations.ts';
import type { Observation, WrongSum } from './witness.ts';

/**
 * A node must reflect its own acknowledged additions under any guarantee, and those of other nodes only if `isGlobal`.
 * Undefined if the object is not a counter, or the value is within bounds.
 */
export function wrongSumOf(
  read: Observation,
  ofKey: readonly TimedOperation[],
  isGlobal: boolean,
): Omit<WrongSum, 'isFinal'> | undefined {
  const { value } = read;
  const additions = ofKey.filter(({ outcome, operation: { invocation } }) => {
    return outcome !== 'fail' && invocation.f === 'add' && typeof invocation.value === 'number';
  });
  if (typeof value !== 'number' || additions.length === 0) return undefined;
  for (const isLocal of isGlobal ? [true, false] : [true]) {
    const { least, most } = boundsOf(read, additions, isLocal);
    if (value > most) return { kind: 'sum', read, side: 'more', bound: most, isLocal, earlier: undefined };
    if (value >= least) continue;
    const earlier = largerRead(read, additions, ofKey);
    return {
      kind: 'sum',
      read,
      side: 'less',
      bound: least,
      isLocal: isLocal || earlier !== undefined,
      earlier,
    };
  }
  return undefined;
}

/** An addition must count if it was acknowledged before the read started, and may count if it started before the read ended. */
function boundsOf(
  read: Observation,
  additions: readonly TimedOperation[],
  isLocal: boolean,
): { readonly least: number; readonly most: number } {
  let [least, most] = [0, 0];
  for (const addition of additions) {
    const amount = Number(addition.operation.invocation.value);
    const must =
      addition.outcome === 'ok' &&
      isBefore(addition, read.operation) &&
      !(isLocal && observationOf(addition).node !== read.node);
    const may = addition.index < endOf(read.operation);
    if (amount > 0 ? must : may) least += amount;
    if (amount > 0 ? may : must) most += amount;
  }
  return { least, most };
}

/** The last larger value that the same node returned; undefined if the counter can decrease. */
function largerRead(
  read: Observation,
  additions: readonly TimedOperation[],
  ofKey: readonly TimedOperation[],
): Observation | undefined {
  if (additions.some(({ operation: { invocation } }) => Number(invocation.value) < 0)) return undefined;
  return ofKey
    .filter((each) => isRead(each) && isBefore(each, read.operation))
    .map(observationOf)
    .findLast(({ node, value }) => node === read.node && Number(value) > Number(read.value));
}
