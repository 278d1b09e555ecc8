/** Setup and verdict handling shared by the object checkers. */
import { isPhrase, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { unknownVerdict, type Verdict } from '../../contract/verdict.ts';
import type { History } from '../../history/columns/history.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Checker, Budget } from '../checker.ts';
import { budgetUsedUp } from '../conclude.ts';
import { Findings } from './findings.ts';
import { unsupportedOperation } from './rows.ts';

export type Stats = Verdict['stats'];

interface Definition extends Pick<Checker, 'name' | 'evidence'> {
  readonly meaning: Phrase;
  /** If given, a history with an operation that this spec lacks is `unknown`. */
  readonly requires?: SequentialSpec;
}

/**
 * A checker whose `find` reports anomalies to `findings` and returns the verdict's stats, or the reason why the history
 * cannot be checked. One pass over the operations is charged to the budget in advance.
 */
export function objectChecker(
  { name, meaning, evidence, requires }: Definition,
  find: (history: History, findings: Findings, budget: Budget) => Stats | Phrase,
): Checker {
  return {
    name,
    ...withCoded({ meaning }),
    evidence,
    check(history, budget) {
      const unsupported = requires && unsupportedOperation(history, requires);
      if (unsupported !== undefined) return unknownVerdict(unsupported);
      if (!budget.spend(history.operations.length)) return unknownVerdict(budgetUsedUp);
      const findings = new Findings(history);
      const stats = find(history, findings, budget);
      return isPhrase(stats) ? unknownVerdict(stats) : findings.verdict(stats);
    },
  };
}
