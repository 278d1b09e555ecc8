/** Runs checkers so that whatever happens inside of one is a verdict. */
import type { Guarantee } from '../../nodes/kernel/model.ts';
import type { History } from '../history/columns/history.ts';
import { okType } from '../history/columns/events.ts';
import { failOutcome, okOutcome } from '../history/columns/operations.ts';
import type { Budget, Checker } from '../checkers/checker.ts';
import { messageOf } from '../contract/exit.ts';
import { undecided, type Verdict } from '../contract/verdict.ts';

export type RunChecker = (checker: Checker, budget: Budget) => Verdict;

/** Levels of which the order inside of each session is a part. */
const ofSessions: ReadonlySet<string> = new Set<Guarantee>([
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
 * Runs checkers on a history, each search once: checkers that decide the same question share their verdict. Where no
 * operation succeeded, every guarantee holds, and none is proved; `holdsIfAllFailed` is for who asks whether it holds.
 * Where nobody knows who did what, a level of sessions can be refuted, and not be held.
 */
export function runOnce(history: History, holdsIfAllFailed = false): RunChecker {
  const isEmpty = holdsIfAllFailed && history.operations.outcome.every((outcome) => outcome === failOutcome);
  const isProof =
    (isEmpty && history.operations.length > 0) || history.operations.outcome.includes(okOutcome);
  const knowsSessions = history.events.processes.areKnown;
  const verdicts = new Map<string, Verdict>();
  return (checker, budget) => {
    const name = checker.sameAs ?? checker.name;
    const verdict = verdicts.get(name) ?? provenIf(isProof, history, runSafely(checker, history, budget));
    verdicts.set(name, verdict);
    return knowsSessions || !ofSessions.has(checker.name) || verdict.valid !== true
      ? verdict
      : { ...verdict, valid: 'unknown', reason: noSessions };
  };
}

const noSessions = 'the history has no process ids, so session order is unknown; add a "process" column';

function provenIf(isProof: boolean, { operations, events }: History, verdict: Verdict): Verdict {
  if (verdict.valid !== true || isProof) return verdict;
  const reason = `${whyNothing(operations, events)}, so nothing is proved`;
  return { ...verdict, valid: 'unknown', reason };
}

function whyNothing({ length }: History['operations'], { type }: History['events']): string {
  if (length === 0) return 'there are no operations';
  // Reads of nil that do not say what they saw count as none.
  return type.includes(okType) ? 'no read returned a value' : 'no operation succeeded';
}

/** The verdict of a checker; one that throws has decided nothing. */
export function runSafely(checker: Checker, history: History, budget: Budget): Verdict {
  try {
    const verdict = checker.check(history, budget) as Verdict | undefined;
    return verdict ?? undecided('the checker returned no verdict');
  } catch (error) {
    return undecided(`the checker failed: ${messageOf(error)}`);
  }
}
