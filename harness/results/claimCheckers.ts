/**
 * Selects the checkers for a claim. Each claimed level uses the workload's checker for that level. If there is none
 * (a lock history cannot test a regular register), it uses the strongest implied levels that the workload can check,
 * plus the checks that the claim entails for the workload's objects. Those can refute a level that a user's test states, but as
 * a rule cannot confirm it.
 */
import type { Claim } from '../contract/claim.ts';
import { type Guarantee, guarantees } from '../contract/guarantee.ts';
import type { Checker } from '../checkers/checker.ts';
import { implies, strongest } from '../verdict/levels.ts';
import type { Workload } from '../generator/workload.ts';

export interface ClaimCheckers {
  readonly levels: readonly Guarantee[];
  /** Additional checkers that also affect the verdict. */
  readonly entailed: readonly Checker[];
  /** For each claimed level without its own checker, the names of the checkers used instead. */
  readonly instead: Readonly<Partial<Record<Guarantee, readonly string[]>>>;
}

export type WorkloadCheckers = Pick<Workload, 'checker' | 'always' | 'entails' | 'standIns' | 'isTestOf'>;
type Claimed = Pick<Claim, 'guarantees' | 'converges' | 'showsOwn' | 'siblings' | 'isStated'>;

/** The checkers for a claim, or only for the requested level if there is one. */
export function claimCheckers(
  workload: WorkloadCheckers,
  claim: Claimed,
  requested: Guarantee | null,
): ClaimCheckers {
  const wanted = requested === null ? claim.guarantees : [requested];
  const entailed = entailedBy(workload, wanted, claim);
  if (requested !== null) return { levels: [requested], entailed, instead: {} };
  // A single-copy system that serves everything from its leader converges trivially, so no history can test that.
  const canCheck = (level: Guarantee): boolean =>
    workload.checker(level) !== null && (level !== 'convergence' || claim.converges !== undefined);
  const checkedAs = new Map<Guarantee, readonly Guarantee[]>(
    wanted.map((level) => {
      if (workload.checker(level) !== null) return [level, [level]] as const;
      return [
        level,
        strongest(
          (workload.standIns ?? guarantees).filter((weaker) => implies(level, weaker) && canCheck(weaker)),
        ),
      ] as const;
    }),
  );
  const levels = [...new Set([...checkedAs.values()].flat())];
  // No level applies to a workload such as echo, so its own checks are all that any claim can mean.
  const hasLevels = guarantees.some((level) => workload.checker(level) !== null);
  const always = hasLevels || entailed.length > 0 ? [] : workload.always;
  const unconfirmed = wanted.filter(
    (level) =>
      claim.isStated === true &&
      hasLevels &&
      workload.checker(level) === null &&
      workload.isTestOf?.(level) !== true,
  );
  const instead = [...checkedAs].flatMap(([level, weaker]) => {
    if (workload.checker(level) !== null) return [];
    const others = [...entailedBy(workload, [level], claim), ...always].map(({ name }) => name);
    return [[level, [...new Set([...weaker, ...others])]] as const];
  });
  const isUncheckable = levels.length + entailed.length + always.length === 0;
  return {
    // If no part of the claim can be checked, its verdict is unknown.
    levels: isUncheckable ? claim.guarantees : [...unconfirmed, ...levels],
    entailed,
    instead: Object.fromEntries(instead),
  };
}

/** Whether there is a claim and this workload can check no part of it. */
export function cannotCheckClaim(workload: WorkloadCheckers, claim: Claimed): boolean {
  const { levels, entailed } = claimCheckers(workload, claim, null);
  const hasNoChecker = levels.length > 0 && levels.every((level) => workload.checker(level) === null);
  return hasNoChecker && entailed.length + workload.always.length === 0;
}

function entailedBy(
  { entails = {} }: WorkloadCheckers,
  levels: readonly Guarantee[],
  { showsOwn, siblings }: Claimed,
): readonly Checker[] {
  const isImplied = (weaker: Guarantee): boolean => levels.some((level) => implies(level, weaker));
  const own = showsOwn && entails[showsOwn === true ? 'own' : 'own-eventually'];
  const ofReplicas = isImplied('convergence') ? [own, siblings && entails.siblings] : [];
  const ofLevels = guarantees.filter(isImplied).map((level) => entails[level]);
  // A level may entail a stricter form of a weaker level's checker. `guarantees` lists stronger levels first.
  const all = [...ofReplicas, ...ofLevels].flatMap((checkers) => checkers ?? []);
  return all.filter(({ name }, at) => all.findIndex((one) => one.name === name) === at);
}
