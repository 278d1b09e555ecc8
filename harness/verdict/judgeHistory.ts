/**
 * Decides from a history what was asked of it: the levels, and the checks that apply whatever level is asked. Says which
 * is the strongest level that held where an asked one did not, and makes counterexamples small.
 */
import { guarantees, type Guarantee } from '../../nodes/kernel/model.ts';
import type { History } from '../history/columns/history.ts';
import { atMost, shareOf } from '../checkers/budget.ts';
import type { Budget, Checker } from '../checkers/checker.ts';
import { withMinimal, type MinimalOptions } from './minimal.ts';
import { runOnce } from './run.ts';
import type { CheckPlan } from './checkPlan.ts';
import { findStrongest, levelsIn, type LevelsFound } from './strongest.ts';
import { undecided, type Validity, type Verdict, worst } from '../contract/verdict.ts';

/** How much is done for the answer. */
export interface Effort {
  /** Shared by all checkers. */
  readonly budget: Budget;
  /**
   * Whether the strongest level that held is asked for, or told as an extra: always, where an asked one did not hold, or
   * never.
   */
  readonly strongest: 'asked' | 'extra' | 'when-open' | 'never';
  /** When measurements are made (default: when an asked level is violated). */
  readonly measured?: 'always' | 'when-violated' | 'never';
  /** How many counterexamples of a verdict are made small (default: as many as are shown); with 0 nothing is explained. */
  readonly minimisedMax?: number;
  /** Whether levels that nobody asked for are told without counterexamples. */
  readonly isFurtherBrief?: boolean;
}

export interface Judgement {
  /** What was checked, and how. A report needs both. */
  readonly history: History;
  readonly plan: CheckPlan;
  /** The worst of what was asked. */
  readonly valid: Validity;
  readonly levels: LevelsFound;
  /**
   * The verdicts by the names of their checkers: of the levels asked, of the checks that always apply, of further levels, and
   * measurements.
   */
  readonly checkers: ReadonlyMap<string, Verdict>;
  /** The names of the checkers that decide whether it is valid. */
  readonly deciding: readonly string[];
}

/** The part of the budget that goes to the levels asked where the others are asked for as well: no search may eat it all. */
const askedPart = 0.5;

/** The part of the budget left that goes to finding the strongest level if it was asked. */
const strongestPart = 0.5;

/**
 * As an extra it gets little, counted in search nodes: what is cheap to tell is told, and the same on every machine. Linear
 * procedures take some nodes for each operation.
 */
const extraPart = 0.05;
const extraNodes = 300_000;
const extraNodesPerOperation = 100;

/** The part of the budget left for the counterexamples of levels that nobody asked for. */
const furtherPart = 0.02;

/** The part of the budget left that each measurement may use. */
const measuresPart = 0.02;

/** A violation costs its explanation; without one nothing more is done than was asked. */
export function judgeHistory(history: History, plan: CheckPlan, effort: Effort): Judgement {
  const { checkerOf } = plan;
  const { budget } = effort;
  const run = runOnce(history, plan.holdsIfAllFailed);
  // Cheap ones first: a search that uses the whole budget up must not hide what they find.
  const always = plan.always.map((checker) => ({
    name: checker.name,
    checker,
    verdict: run(checker, budget),
  }));
  const forAsked = effort.strongest === 'asked' ? shareOf(budget, askedPart) : budget;
  const first = plan.levels.map((level, at) => {
    const checker = checkerOf(level);
    const share = shareOf(forAsked, 1 / (plan.levels.length - at));
    const verdict = checker ? run(checker, share) : undecided(plan.whyNot(level));
    return { name: level, checker, verdict };
  });
  // Some levels are also checks that belong to an object.
  const levelsAmong = always.flatMap(({ name, verdict }) =>
    isLevel(name) ? [[name, verdict] as const] : [],
  );
  const known = new Map([...levelsAmong, ...first.map(({ name, verdict }) => [name, verdict] as const)]);
  const isViolated = first.some(({ verdict }) => verdict.valid === false);
  const isOpen = first.some(({ verdict }) => verdict.valid !== true);
  const isSought = effort.strongest === 'when-open' ? isOpen : effort.strongest !== 'never';
  const levels = isSought
    ? findStrongest({ history, checkerOf, budget: forStrongest(history, effort), known })
    : levelsIn(known);
  const further = [...levels.verdicts].flatMap(([name, verdict]) =>
    known.has(name) ? [] : [{ name, checker: checkerOf(name), verdict }],
  );
  const asked = first.map((one) => {
    const by = one.verdict.valid === 'unknown' ? decidedBy(one.name, known, levels) : undefined;
    return by === undefined ? one : { name: one.name, checker: checkerOf(by.level), verdict: by.verdict };
  });
  const isMeasured = effort.measured === 'always' || (effort.measured !== 'never' && isViolated);
  const measured = (isMeasured ? plan.measures : []).map((checker) => ({
    name: checker.name,
    checker,
    verdict: run(checker, shareOf(budget, measuresPart)),
  }));
  const deciding = [...asked, ...always];
  const isSettled = plan.isSettledByLevels === true && asked.every(({ verdict }) => verdict.valid === true);
  const explained = explainer(history, {
    observers: plan.observers,
    ...(effort.minimisedMax !== undefined && { minimisedMax: effort.minimisedMax }),
  });
  const spare = shareOf(budget, furtherPart);
  return {
    history,
    plan,
    valid: worst([
      ...deciding.map(({ verdict }) => (isSettled && verdict.valid === 'unknown' ? true : verdict.valid)),
      ...(plan.nothing === undefined ? [] : (['unknown'] as const)),
    ]),
    levels,
    checkers: new Map([
      ...deciding.map(({ name, checker, verdict }) => [name, explained(checker, verdict, budget)] as const),
      ...further.map(
        ({ name, checker, verdict }) =>
          [name, effort.isFurtherBrief === true ? verdict : explained(checker, verdict, spare)] as const,
      ),
      ...measured.map(({ name, verdict }) => [name, verdict] as const),
    ]),
    // A level that was asked for may be among the checks that always apply.
    deciding: [...new Set(deciding.map(({ name }) => name))],
  };
}

function forStrongest({ operations }: History, { budget, strongest }: Effort): Budget {
  if (strongest === 'asked') return shareOf(budget, strongestPart);
  return atMost(extraNodes + extraNodesPerOperation * operations.length, shareOf(budget, extraPart));
}

/**
 * What finding the strongest level found out of a level that was undecided: by asking it again, or by refuting a weaker
 * one that was not asked, which refutes it too. (One that a stronger level implies stays undecided: nothing was seen of
 * what it is about.)
 */
function decidedBy(
  name: Guarantee,
  known: ReadonlyMap<Guarantee, Verdict>,
  { impliedBy, verdicts }: LevelsFound,
): { readonly level: Guarantee; readonly verdict: Verdict } | undefined {
  const level = impliedBy.get(name) ?? name;
  const verdict = verdicts.get(level);
  const isProof = level === name || (verdict?.valid === false && !known.has(level));
  return verdict && isProof ? { level, verdict } : undefined;
}

function isLevel(name: string): name is Guarantee {
  return (guarantees as readonly string[]).includes(name);
}

/** Makes counterexamples small, each verdict's once: levels that are decided by the same search share theirs. */
function explainer(
  history: History,
  minimal: MinimalOptions,
): (checker: Checker | null, verdict: Verdict, budget: Budget) => Verdict {
  const explained = new Map<Verdict, Verdict>();
  return (checker, verdict, budget) => {
    if (checker === null || verdict.valid !== false || minimal.minimisedMax === 0) return verdict;
    const known = explained.get(verdict);
    if (known) return known;
    const small = withMinimal(history, checker, verdict, budget, minimal);
    explained.set(verdict, small);
    return small;
  };
}
