/** The part of a system's claim that concerns a run. */
import type { Guarantee } from '../../harness/contract/guarantee.ts';
import type { Results } from '../../harness/contract/results.ts';

/** Omits guarantees about other kinds of object, such as mutual exclusion in a run on registers. */
export function applicableClaim(guarantee: Results['guarantee']): readonly Guarantee[] {
  const { claimed, judged, held, violated, undecided, instead = {} } = guarantee;
  const checkable = [...judged, ...held, ...violated, ...undecided];
  const applicable = claimed.filter(
    (level) => checkable.includes(level) || (instead[level]?.length ?? 0) > 0,
  );
  return applicable.length > 0 ? applicable : claimed;
}

/**
 * The levels that a run has tested, of those that it checked. Linearizability is checked only where each operation touches
 * one object. Strict serializability then adds nothing, and says nothing about transactions.
 */
export function testedLevels<Level extends string>(checked: readonly Level[]): readonly Level[] {
  const isSingleObject = checked.some((level) => level === 'linearizable');
  return checked.filter((level) => !(isSingleObject && level === 'strict-serializable'));
}
