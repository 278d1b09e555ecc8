/** What a run checked, for the summaries of runs and campaigns. */
import { guarantees } from '../contract/guarantee.ts';
import type { Results } from '../contract/results.ts';

export interface Checked {
  /** The guarantees, and the checks that stand in for others. */
  readonly checks: readonly string[];
  /** The claimed guarantees that only such stand-ins cover. */
  readonly inPart: readonly string[];
}

export function checkedIn({ checkers, guarantee: { judged, instead = {} } }: Results): Checked {
  const named = [...new Set([...judged, ...Object.values(instead).flat()])];
  // A user's test may have checkers and no guarantee.
  const others: readonly string[] = ['stats', 'staleness', ...guarantees];
  const own = Object.keys(checkers).filter((name) => !others.includes(name));
  const inPart = Object.entries(instead).flatMap(([level, checks]) => (checks.length > 0 ? [level] : []));
  return { checks: named.length > 0 ? named : own, inPart };
}

/** Sorted, so that seeds may arrive in any order. */
export function unionOf(one: Checked | undefined, other: Checked): Checked {
  const union = (field: keyof Checked): readonly string[] =>
    [...new Set([...(one?.[field] ?? []), ...other[field]])].sort();
  return { checks: union('checks'), inPart: union('inPart') };
}
