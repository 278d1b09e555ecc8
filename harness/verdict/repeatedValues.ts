/**
 * Handles transactions whose reads cannot be matched to writes: they write the same value to a key twice, as in
 * Knossos's multi-register tests, or their lists do not start empty. Dependency analysis is then inconclusive. Instead,
 * a search replays the spec to find an order.
 */
import type { Json } from '../base/json.ts';
import { shareOf } from '../checkers/budget.ts';
import type { Checker } from '../checkers/checker.ts';
import { needsEmptyStart } from '../checkers/emptyStart.ts';
import { linearizable } from '../checkers/linearizable/linearizable.ts';
import { bySpec } from '../checkers/sequential/bySpec.ts';
import type { SequentialSpec } from '../specs/spec.ts';

/** The levels for which the order must respect real time. */
const realTime: ReadonlySet<string> = new Set(['strict-serializable', 'strong-snapshot-isolation']);

/** The levels that are defined by the existence of such an order, so that its absence is a violation. */
const exact: ReadonlySet<string> = new Set(['strict-serializable', 'strong-session-serializable']);

/** The share of the budget for the search. The rest is left for the levels that are checked afterwards. */
const replayShare = 0.5;

/** Wraps the checker of an isolation level so that it falls back on the search if inference cannot decide. */
export function orReplayed(checker: Checker, spec: SequentialSpec, initial?: Json): Checker {
  // Lists with single-key appends have their own searches.
  if (spec.byKey) return checker;
  return {
    ...checker,
    check: (history, budget) => {
      const inferred = checker.check(history, budget);
      const isReplayable = history.reading.ownWrites !== 'unseen';
      const isUnmatched =
        inferred.stats['repeatedValues'] !== undefined || inferred.reason === needsEmptyStart.text;
      if (!isUnmatched || !isReplayable) return inferred;
      const share = shareOf(budget, replayShare);
      const replayed = realTime.has(checker.name)
        ? linearizable(spec, initial === undefined ? {} : { initial }).check(history, share)
        : bySpec(history, spec, initial, share);
      if (replayed.valid === true) return { valid: true, anomalies: [], stats: inferred.stats };
      return replayed.valid === false && exact.has(checker.name) ? replayed : inferred;
    },
  };
}
