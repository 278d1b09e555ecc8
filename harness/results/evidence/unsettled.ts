/**
 * Checkers take the last reads of a history for final ones. In a run that was cut short, updates may still have been on their
 * way, so such reads prove neither a loss nor a divergence. Every other anomaly stands.
 */
import type { Checker } from '../../checkers/checker.ts';
import type { Phrase } from '../../contract/messages/index.ts';
import { unknownVerdict } from '../../contract/verdict.ts';
import type { CheckPlan } from '../../verdict/checkPlan.ts';

export const needingFinalReads: ReadonlySet<string> = new Set([
  'lost',
  'lost-write',
  'resurrected',
  'diverged',
]);

/** A checker that finds only such anomalies returns unknown, with `reason`. One that also finds others counts no losses. */
export function withoutFinalReads(plan: CheckPlan, reason: Phrase): CheckPlan {
  return {
    ...plan,
    always: plan.always.map((checker) => unsettled(checker, reason)),
    checkerOf: (level) => {
      const checker = plan.checkerOf(level);
      return checker && unsettled(checker, reason);
    },
  };
}

function unsettled(checker: Checker, reason: Phrase): Checker {
  return {
    ...checker,
    check: (history, budget) => {
      const verdict = checker.check(history, budget);
      const anomalies = verdict.anomalies.filter(({ kind }) => !needingFinalReads.has(kind));
      if (anomalies.length === verdict.anomalies.length) return verdict;
      const { lost: _, ...stats } = verdict.stats;
      return anomalies.length > 0 ? { ...verdict, anomalies, stats } : unknownVerdict(reason);
    },
  };
}
