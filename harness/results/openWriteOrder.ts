/** Settles a pass of `no-lost-writes` that depends on an order of writes which the claim leaves open. */
import type { Checker } from '../checkers/checker.ts';
import { lostConflictsIn } from '../checkers/objects/writeConflicts.ts';
import type { WriteOrder } from '../contract/claim.ts';
import { message } from '../contract/messages/index.ts';
import { unknownVerdict } from '../contract/verdict.ts';
import { lossCheckerOf } from '../run/lossChecker.ts';
import type { CheckPlan } from '../verdict/checkPlan.ts';
import type { CheckedWorkload } from './claimPlan.ts';
import type { RunFacts } from './evidence/scene.ts';

interface ClaimedRun extends RunFacts {
  readonly workload: CheckedWorkload;
}

export function settlingWriteOrder(plan: CheckPlan, run: ClaimedRun, order?: WriteOrder): CheckPlan {
  // Only a test or a system definition has a field for it.
  if (run.description.claim.writeOrder !== undefined || run.config.system === undefined) return plan;
  const lenient = plan.checkerOf('no-lost-writes');
  if (lenient === null) return plan;
  const strict = order === 'log' ? lossCheckerOf(run.workload, order) : null;
  const settled: Checker = {
    ...lenient,
    check(history, budget) {
      const verdict = lenient.check(history, budget);
      if (verdict.valid === true && strict !== null) return strict.check(history, budget);
      const isOpen = verdict.valid === true && lostConflictsIn(verdict) > 0;
      return isOpen ? unknownVerdict(message('write-order-open')) : verdict;
    },
  };
  return { ...plan, checkerOf: (level) => (level === 'no-lost-writes' ? settled : plan.checkerOf(level)) };
}
