/** The evidence that most checkers share. */
import type { Evidence } from '../contract/evidence.ts';
import type { Checker, UserChecker } from './checker.ts';

/** For a claim about stored data: it was written, the nodes' answers could be read, and so could the data at the end. */
export const storedData = ['success', 'usable-read', 'final-read'] as const satisfies Evidence;

/** A user's checker may be an instance of a class, whose methods a spread would lose. */
export function withDefaultEvidence(checker: UserChecker): Checker {
  return {
    ...checker,
    name: checker.name,
    meaning: checker.meaning,
    evidence: storedData,
    check: (history, budget) => checker.check(history, budget),
  };
}
