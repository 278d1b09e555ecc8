/** Settles a pass of `no-lost-writes` that depends on an order of writes which the claim leaves open. */
import type { Checker } from '../checkers/checker.ts';
import { withOpenOrder } from '../checkers/objects/writeConflicts.ts';
import type { WriteOrder } from '../contract/claim.ts';
import { lossCheckerOf } from '../run/lossChecker.ts';
import type { CheckPlan } from '../verdict/checkPlan.ts';
import type { CheckedWorkload } from './claimPlan.ts';
import type { RunFacts } from './evidence/scene.ts';

interface ClaimedRun extends RunFacts {
  readonly workload: CheckedWorkload;
}

export function settlingWriteOrder(plan: CheckPlan, run: ClaimedRun, order?: WriteOrder): CheckPlan {
  if (run.description.claim.writeOrder !== undefined) return plan;
  const lenient = plan.checkerOf('no-lost-writes');
  if (lenient === null) return plan;
  const strict = order === 'log' ? lossCheckerOf(run.workload, order) : null;
  const settled = strict === null ? withOpenOrder(lenient) : thenStrictly(lenient, strict);
  return { ...plan, checkerOf: (level) => (level === 'no-lost-writes' ? settled : plan.checkerOf(level)) };
}

function thenStrictly(lenient: Checker, strict: Checker): Checker {
  return {
    ...lenient,
    check(history, budget) {
      const verdict = lenient.check(history, budget);
      return verdict.valid === true ? strict.check(history, budget) : verdict;
    },
  };
}
