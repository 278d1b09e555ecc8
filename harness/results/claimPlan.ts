/** Builds the check plan for a run's history, from its claim or from a level that overrides the claim. */
import { workloads } from '../../workloads/index.ts';
import type { Claim } from '../contract/claim.ts';
import { guarantees, type Guarantee } from '../contract/guarantee.ts';
import { isExpectations } from '../checkers/expectations.ts';
import { forSingleCopy } from '../checkers/objects/index.ts';
import { message, phrase, type Phrase } from '../contract/messages/index.ts';
import { specOfWorkload, type Workload } from '../generator/workload.ts';
import { lossCheckerOf } from '../run/lossChecker.ts';
import { edgeCases } from '../verdict/edgeCases.ts';
import { implies, measuresOf } from '../verdict/levels.ts';
import type { CheckPlan } from '../verdict/checkPlan.ts';
import { claimCheckers, type WorkloadCheckers } from './claimCheckers.ts';
import { stats } from './evidence/successes.ts';

export type CheckedWorkload = WorkloadCheckers &
  Pick<Workload, 'name' | 'spec' | 'custom' | 'isTestFunction' | 'edgeCases'>;

/** `requested` is the level to check instead of the claim. */
export function claimPlan(workload: CheckedWorkload, claim: Claim, requested: Guarantee | null): CheckPlan {
  const { levels, entailed } = claimCheckers(workload, claim, requested);
  const spec = specOfWorkload(workload);
  // A single-copy history cannot show that replicas agree, so convergence is checked only if it is named explicitly.
  const isUncheckable = (level: Guarantee): boolean =>
    level === 'convergence' &&
    claim.converges === undefined &&
    requested !== level &&
    !claim.guarantees.includes(level);
  const isLossExtra = !levels.includes('no-lost-writes') && levels.some((level) => implies(level, 'regular'));
  return {
    levels,
    checkerOf: (level) => {
      if (level !== 'no-lost-writes') return isUncheckable(level) ? null : workload.checker(level);
      const checker = lossCheckerOf(workload, claim.writeOrder);
      return checker && isLossExtra ? forSingleCopy(checker) : checker;
    },
    whyNot: (level) => whyNot(workload, level),
    always: workload.isTestFunction ? workload.always : [stats, ...workload.always, ...entailed],
    edgeCases: edgeCases(requested === null ? claim.guarantees : [requested], claim.showsOwn),
    measures: spec ? measuresOf({ spec }) : [],
    observers: spec?.observers ?? [],
    ...(claim.guarantees.length === 0 &&
      requested === null &&
      workload.custom === undefined &&
      !workload.isTestFunction &&
      !workload.always.some(isExpectations) && { nothing: message('nothing-claimed') }),
  };
}

/** Names the workloads that can check the level, and the levels that this one can check. */
function whyNot({ name, checker, always }: CheckedWorkload, wanted: Guarantee): Phrase {
  const others = workloads.filter((other) => other.checker(wanted) !== null).map((other) => other.name);
  const checkable = guarantees.filter((level) => checker(level) !== null);
  if (checkable.length === 0 && always.some(isExpectations)) return message('test-checks-no-guarantee');
  const elsewhere = others.length > 0 ? message('choose-workload', { workloads: others.join(', ') }) : '';
  const here = checkable.length > 0 ? message('choose-guarantee', { checkable: checkable.join(', ') }) : '';
  return message('workload-lacks-checker', { name, instead: phrase`${elsewhere}${here}` });
}
