/** Runs checkers so that every outcome, including an exception, becomes a verdict. */
import type { Guarantee } from '../contract/guarantee.ts';
import { message, phraseOfError, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { History } from '../history/columns/history.ts';
import { okType } from '../history/columns/events.ts';
import { failOutcome, okOutcome } from '../history/columns/operations.ts';
import type { Budget, Checker } from '../checkers/checker.ts';
import { unknownVerdict, type Verdict } from '../contract/verdict.ts';

export type RunChecker = (checker: Checker, budget: Budget) => Verdict;

/** The levels that depend on session order. */
export const sessionLevels: ReadonlySet<string> = new Set<Guarantee>([
  'strong-session-serializable',
  'strong-session-snapshot-isolation',
  'transactional-causal',
  'sequential',
  'ccv',
  'cm',
  'cc',
  'pram',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
]);

/**
 * Returns a function that runs checkers on a history. Equivalent checkers (`sameAs`) run once and share the verdict.
 * A valid result becomes unknown in three cases:
 * - No operation succeeded, so every guarantee holds vacuously. `holdsIfAllFailed` accepts that if all of them
 *   failed.
 * - The level depends on session order, and the history has no process ids. Such a level can only be refuted.
 * - The level is about whole transactions, and the checker saw only their parts.
 */
export function runOnce(history: History, holdsIfAllFailed = false): RunChecker {
  const isEmpty = holdsIfAllFailed && history.operations.outcome.every((outcome) => outcome === failOutcome);
  const hasEvidence =
    (isEmpty && history.operations.length > 0) || history.operations.outcome.includes(okOutcome);
  const hasSessions = history.events.processes.areKnown;
  const verdicts = new Map<string, Verdict>();
  return (checker, budget) => {
    const name = checker.sameAs ?? checker.name;
    const counts = hasEvidence || checker.ignoresOperations === true;
    const verdict = verdicts.get(name) ?? unlessVacuous(counts, history, runSafely(checker, history, budget));
    verdicts.set(name, verdict);
    if (checker.name === 'strict-serializable' && verdict.valid === true && hasSplitTransactions(history))
      return withCoded({ ...verdict, valid: 'unknown', reason: onlyParts });
    return hasSessions || !sessionLevels.has(checker.name) || verdict.valid !== true
      ? verdict
      : withCoded({ ...verdict, valid: 'unknown', reason: noSessions });
  };
}

const noSessions = message('no-sessions');

const onlyParts = message('only-parts');

function hasSplitTransactions({ events: { logParts }, operations: { start, length } }: History): boolean {
  return (
    logParts !== undefined && new Set(Array.from(start, (at) => logParts[at]?.transaction)).size < length
  );
}

function unlessVacuous(hasEvidence: boolean, { operations, events }: History, verdict: Verdict): Verdict {
  if (verdict.valid !== true || hasEvidence) return verdict;
  const reason = message('nothing-proved', { why: whyVacuous(operations, events) });
  return withCoded({ ...verdict, valid: 'unknown', reason });
}

function whyVacuous({ length }: History['operations'], { type }: History['events']): Phrase {
  if (length === 0) return message('no-operations');
  // A nil read whose value is treated as unknown does not count as a success.
  return type.includes(okType) ? message('no-value-read') : message('nothing-succeeded');
}

/** Runs a checker. If it throws, the result is unknown. */
export function runSafely(checker: Checker, history: History, budget: Budget): Verdict {
  try {
    const verdict = checker.check(history, budget) as Verdict | undefined;
    return verdict ?? unknownVerdict(message('checker-silent'));
  } catch (error) {
    return unknownVerdict(message('checker-failed', { error: phraseOfError(error) }));
  }
}
