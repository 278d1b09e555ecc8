/** The evidence that most checkers share. */
import type { Evidence } from '../contract/evidence.ts';
import { message } from '../contract/messages/index.ts';
import { unknownVerdict, type Verdict } from '../contract/verdict.ts';
import type { Checker, UserChecker } from './checker.ts';

/** For a claim about stored data: it was written, reads showed that, each node's answers were usable, and it was read at the end. */
export const storedData = ['success', 'update-seen', 'usable-read', 'final-read'] as const satisfies Evidence;

/** A user's checker may be an instance of a class, whose methods a spread would lose. */
export function withDefaultEvidence(checker: UserChecker): Checker {
  return {
    ...checker,
    name: checker.name,
    meaning: checker.meaning,
    evidence: storedData,
    check: (history, budget) => validated(checker.check(history, budget)),
  };
}

/** Any other value of `valid`, such as that of a promise, would count as a pass. So would `true` beside anomalies. */
function validated(verdict: Verdict | undefined): Verdict {
  if (verdict === undefined || verdict === null) return unknownVerdict(message('checker-silent'));
  const { valid, anomalies } = verdict;
  const isWellFormed = valid === true ? !(anomalies?.length > 0) : valid === false || valid === 'unknown';
  return isWellFormed ? verdict : unknownVerdict(message('checker-malformed'));
}
