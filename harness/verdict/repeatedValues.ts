/**
 * Handles transactions that write the same value to a key twice, as in Knossos's multi-register tests. Reads cannot
 * be matched to writes, so dependency analysis is inconclusive. Instead, a search replays the spec to find an order.
 */
import { shareOf } from '../checkers/budget.ts';
import type { Checker } from '../checkers/checker.ts';
import { linearizable } from '../checkers/linearizable/linearizable.ts';
import { bySpec } from '../checkers/sequential/bySpec.ts';
import type { SequentialSpec } from '../specs/spec.ts';

/** The levels for which the order must respect real time. */
const realTime: ReadonlySet<string> = new Set(['strict-serializable', 'strong-snapshot-isolation']);

/** The levels that are defined by the existence of such an order, so that its absence is a violation. */
const exact: ReadonlySet<string> = new Set(['strict-serializable', 'strong-session-serializable']);

/** The share of the budget for the search. The rest is left for the levels that are checked afterwards. */
const replayShare = 0.5;

/** Wraps the checker of an isolation level so that it falls back on the search if values repeat. */
export function orReplayed(checker: Checker, spec: SequentialSpec): Checker {
  // Lists with single-key appends have their own searches.
  if (spec.byKey) return checker;
  return {
    ...checker,
    check: (history, budget) => {
      const inferred = checker.check(history, budget);
      const isReplayable = history.reading.ownWrites !== 'unseen';
      if (inferred.stats['repeatedValues'] === undefined || !isReplayable) return inferred;
      const share = shareOf(budget, replayShare);
      const replayed = realTime.has(checker.name)
        ? linearizable(spec).check(history, share)
        : bySpec(history, spec, undefined, share);
      if (replayed.valid === true) return { valid: true, anomalies: [], stats: inferred.stats };
      return replayed.valid === false && exact.has(checker.name) ? replayed : inferred;
    },
  };
}
