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
