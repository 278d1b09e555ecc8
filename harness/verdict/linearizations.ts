/** The linearizations that a report shows. */
import type { Budget, Checker } from '../checkers/checker.ts';
import type { Linearization } from '../contract/linearization.ts';
import type { Results } from '../contract/results.ts';
import type { History } from '../history/columns/history.ts';
import { implies } from './levels.ts';

/** Searches are limited by nodes and memory. This is a backstop for specs whose steps are very slow. */
export const linearizeBudgetMs = 10_000;

/** Empty unless linearizability held or was required, since a weaker system is not expected to be linearizable. */
export function linearizationsOf(
  history: History,
  linearizable: Checker | null,
  { judged, held }: Pick<Results['guarantee'], 'judged' | 'held'>,
  budget: Budget,
): readonly Linearization[] {
  const isRelevant = [...judged, ...held].some((level) => implies(level, 'linearizable'));
  return (isRelevant && linearizable?.linearize?.(history, budget)) || [];
}
