/**
 * Which checkers stand for a claim. A claimed level is judged by the workload's checker of it. Where the workload has
 * none (no history of locks shows a regular register), the strongest levels that follow from the claim and that it can
 * judge stand for it, and what the claim means for its objects in particular.
 */
import { type Claim, type Guarantee, guarantees } from '../../nodes/kernel/model.ts';
import type { Checker } from '../checkers/checker.ts';
import { implies, strongest } from '../verdict/levels.ts';
import type { Workload } from '../generator/workload.ts';

export interface ClaimCheckers {
  readonly levels: readonly Guarantee[];
  /** Further checkers that decide, too. */
  readonly entailed: readonly Checker[];
  /** For claimed levels without a checker of their own: the names of the checkers that stand for them. */
  readonly instead: Readonly<Partial<Record<Guarantee, readonly string[]>>>;
}

type JudgingWorkload = Pick<Workload, 'checker' | 'always' | 'entails' | 'standIns'>;
type Claimed = Pick<Claim, 'guarantees' | 'converges' | 'showsOwn' | 'siblings'>;

/** What is judged of a claim, or, where somebody asked for one level, of that one alone. */
export function claimCheckers(
  workload: JudgingWorkload,
  claim: Claimed,
  asked: Guarantee | null,
): ClaimCheckers {
  const wanted = asked === null ? claim.guarantees : [asked];
  const entailed = entailedBy(workload, wanted, claim);
  if (asked !== null) return { levels: [asked], entailed, instead: {} };
  // One copy that answers by its leader alone converges, and no history can show it.
  const canSee = (level: Guarantee): boolean =>
    workload.checker(level) !== null && (level !== 'convergence' || claim.converges !== undefined);
  const judges = new Map<Guarantee, readonly Guarantee[]>(
    wanted.map((level) => {
      if (workload.checker(level) !== null) return [level, [level]] as const;
      return [
        level,
        strongest(
          (workload.standIns ?? guarantees).filter((weaker) => implies(level, weaker) && canSee(weaker)),
        ),
      ] as const;
    }),
  );
  const levels = [...new Set([...judges.values()].flat())];
  // What holds in every model stands for a claim where nothing else does.
  const always = levels.length + entailed.length === 0 ? workload.always : [];
  const instead = [...judges].flatMap(([level, weaker]) => {
    if (workload.checker(level) !== null) return [];
    const others = [...entailedBy(workload, [level], claim), ...always].map(({ name }) => name);
    return [[level, [...new Set([...weaker, ...others])]] as const];
  });
  const isNothing = levels.length + entailed.length + always.length === 0;
  return {
    // A claim of which nothing can be judged stays undecided.
    levels: isNothing ? claim.guarantees : levels,
    entailed,
    instead: Object.fromEntries(instead),
  };
}

/** Whether something is claimed, and this workload shows nothing of it. */
export function seesNothing(workload: JudgingWorkload, claim: Claimed): boolean {
  const { levels, entailed } = claimCheckers(workload, claim, null);
  const isBlind = levels.length > 0 && levels.every((level) => workload.checker(level) === null);
  return isBlind && entailed.length + workload.always.length === 0;
}

function entailedBy(
  { entails = {} }: JudgingWorkload,
  levels: readonly Guarantee[],
  { showsOwn, siblings }: Claimed,
): readonly Checker[] {
  const follows = (weaker: Guarantee): boolean => levels.some((level) => implies(level, weaker));
  // Replicas that come to agree are what such a claim is made for.
  const own = showsOwn === true && follows('convergence') ? (entails.own ?? []) : [];
  const ofSiblings = siblings === true && follows('convergence') ? (entails.siblings ?? []) : [];
  const ofLevels = guarantees.filter(follows).flatMap((level) => entails[level] ?? []);
  // A level may entail a stricter form of a weaker level's checker. `guarantees` lists stronger levels first.
  const strictest = ofLevels.filter(({ name }, at) => ofLevels.findIndex((one) => one.name === name) === at);
  return [...own, ...ofSiblings, ...strictest];
}
