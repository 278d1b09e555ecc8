/**
 * Runs a check plan on a history: the requested levels, and the checks that always apply. Optionally finds the
 * strongest levels that hold, and minimises counterexamples.
 */
import { guarantees, type Guarantee } from '../contract/guarantee.ts';
import { message, phrase, phraseOf, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { History } from '../history/columns/history.ts';
import { atMost, shareOf } from '../checkers/budget.ts';
import { budgetUsedUp } from '../checkers/conclude.ts';
import type { Budget, Checker } from '../checkers/checker.ts';
import { levelsRefutedIn } from './edgeCases.ts';
import { withMinimal } from './minimal.ts';
import { runOnce } from './run.ts';
import type { CheckPlan } from './checkPlan.ts';
import { findStrongest, levelsIn, withRefuted, type LevelsFound } from './strongest.ts';
import { unknownVerdict, type Validity, type Verdict, worst } from '../contract/verdict.ts';

/** Controls how much work goes into the result. */
export interface Effort {
  /** Shared by all checkers. */
  readonly budget: Budget;
  /**
   * When to find the strongest levels that hold. `requested`: the user requested it, so it gets a large share of the
   * budget. `extra`: always, on a small budget. `when-open`: on a small budget, if a requested level is violated or
   * unknown.
   */
  readonly strongest: 'asked' | 'extra' | 'when-open' | 'never';
  /** When to run the measurements. Default: when a requested level is violated. */
  readonly measured?: 'always' | 'when-violated' | 'never';
  /** Whether only the one-line summaries of the measurements are needed. */
  readonly measuresForSummary?: boolean;
  /** Number of counterexamples to minimise per verdict. Default: as many as are shown. 0 turns minimisation off. */
  readonly minimisedMax?: number;
  /** Whether to skip minimisation for levels that were not requested. */
  readonly minimisesRequestedOnly?: boolean;
  /** Whether a verdict's counterexamples are minimised only when its anomalies are first read. */
  readonly minimisesLazily?: boolean;
}

export interface CheckOutcome {
  /** What was checked, and how. A report needs both. */
  readonly history: History;
  readonly plan: CheckPlan;
  /** The worst result among the deciding checkers. */
  readonly valid: Validity;
  readonly levels: LevelsFound;
  /**
   * The verdicts by checker name: requested levels, checks that always apply, additional levels, and measurements.
   */
  readonly checkers: ReadonlyMap<string, Verdict>;
  /** The names of the checkers that determine `valid`. */
  readonly deciding: readonly string[];
}

/**
 * The share of the budget for the requested levels if the strongest is requested too, so that they cannot starve it.
 */
const requestedShare = 0.5;

/** The share of the remaining budget for finding the strongest levels, if that was requested. */
const strongestShare = 0.5;

/**
 * Otherwise it gets a small budget in search nodes, so that only cheap results are reported, and they are the same on
 * every machine. Linear-time checkers need a few nodes per operation.
 */
const extraShare = 0.05;
const extraNodes = 300_000;
const extraNodesPerOperation = 100;

/** The share of the remaining budget for minimising the counterexamples of levels that were not requested. */
const otherLevelsShare = 0.02;

/** The share of the remaining budget for each measurement. */
const measureShare = 0.02;

/** Checks a history according to a plan. Explanations cost time only if there is a violation. */
export function runChecks(history: History, plan: CheckPlan, effort: Effort): CheckOutcome {
  const outcome = runCheckers(history, plan, effort);
  const hasWrongCase = plan.edgeCases && outcome.checkers.get(plan.edgeCases.name)?.valid === false;
  return hasWrongCase ? withViolated(outcome, levelsRefutedIn(history)) : outcome;
}

/** The checkers of levels do not see edge cases. A level that one refutes is violated, and keeps only a verdict that agrees. */
function withViolated(outcome: CheckOutcome, refuted: readonly Guarantee[]): CheckOutcome {
  const isOverruled = (name: string): boolean =>
    isLevel(name) && refuted.includes(name) && outcome.checkers.get(name)?.valid !== false;
  return {
    ...outcome,
    levels: withRefuted(outcome.levels, refuted),
    checkers: new Map([...outcome.checkers].filter(([name]) => !isOverruled(name))),
    deciding: outcome.deciding.filter((name) => !isOverruled(name)),
  };
}

function runCheckers(history: History, plan: CheckPlan, effort: Effort): CheckOutcome {
  const { checkerOf } = plan;
  const { budget } = effort;
  const run = runOnce(history, plan.holdsIfAllFailed);
  // Run the cheap checkers first, so that a search that exhausts the budget cannot hide their findings.
  const always = plan.always.map((checker) => ({
    name: checker.name,
    checker,
    verdict: run(checker, budget),
  }));
  if (plan.edgeCases !== undefined) {
    const checker = plan.edgeCases;
    const verdict = run(checker, budget);
    if (verdict.valid !== true) always.push({ name: checker.name, checker, verdict });
  }
  const requestedBudget = effort.strongest === 'asked' ? shareOf(budget, requestedShare) : budget;
  const first = plan.levels.map((level, at) => {
    const checker = checkerOf(level);
    const share = shareOf(requestedBudget, 1 / (plan.levels.length - at));
    const verdict = checker ? run(checker, share) : unknownVerdict(plan.whyNot(level));
    return { name: level, checker, verdict };
  });
  // Some of the checks that always apply are also levels.
  const alwaysLevels = always.flatMap(({ name, verdict }) =>
    isLevel(name) ? [[name, verdict] as const] : [],
  );
  const known = new Map([...alwaysLevels, ...first.map(({ name, verdict }) => [name, verdict] as const)]);
  const isViolated = first.some(({ verdict }) => verdict.valid === false);
  const isOpen = first.some(({ verdict }) => verdict.valid !== true);
  const wantsStrongest = effort.strongest === 'when-open' ? isOpen : effort.strongest !== 'never';
  const levels = wantsStrongest ? strongestLevels(history, checkerOf, known, effort) : levelsIn(known);
  const others = [...levels.verdicts].flatMap(([name, verdict]) =>
    known.has(name) ? [] : [{ name, checker: checkerOf(name), verdict }],
  );
  const requested = first.map((one) => {
    const by = one.verdict.valid === 'unknown' ? decidedBy(one.name, known, levels) : undefined;
    return by === undefined ? one : { name: one.name, checker: checkerOf(by.level), verdict: by.verdict };
  });
  const isMeasured = effort.measured === 'always' || (effort.measured !== 'never' && isViolated);
  const measured = (isMeasured ? plan.measures : []).map((checker) => ({
    name: checker.name,
    checker,
    verdict: run(effort.measuresForSummary ? forSummary(checker) : checker, shareOf(budget, measureShare)),
  }));
  const deciding = [...requested, ...always];
  const explained = explainer(history, plan, effort);
  const spare = shareOf(budget, otherLevelsShare);
  return {
    history,
    plan,
    valid: validityOf(plan, requested, always),
    levels,
    checkers: new Map([
      ...deciding.map(({ name, checker, verdict }) => [name, explained(checker, verdict, budget)] as const),
      ...others.map(
        ({ name, checker, verdict }) =>
          [
            name,
            effort.minimisesRequestedOnly === true ? verdict : explained(checker, verdict, spare),
          ] as const,
      ),
      ...measured.map(({ name, verdict }) => [name, verdict] as const),
    ]),
    // A requested level may also be among the checks that always apply.
    deciding: [...new Set(deciding.map(({ name }) => name))],
  };
}

type Named = readonly { readonly name: string; readonly verdict: Verdict }[];

function validityOf(plan: CheckPlan, requested: Named, always: Named): Validity {
  const ofLevels = requested.map(({ verdict }) => verdict.valid);
  const settled = ofLevels.every((valid) => valid === true) ? (plan.settledByLevels ?? []) : [];
  return worst([
    ...ofLevels,
    ...always.map(({ name, verdict: { valid } }) =>
      valid === 'unknown' && settled.includes(name) ? true : valid,
    ),
    ...(plan.nothing === undefined && (plan.gaps ?? []).length === 0 ? [] : (['unknown'] as const)),
  ]);
}

/**
 * Why the verdict is unknown, one sentence each: the gaps, then the checkers that have a reason of their own. A
 * violation stands whatever is missing, so it has only the latter.
 */
export function unknownReasons({ valid, plan, checkers, deciding }: CheckOutcome): readonly Phrase[] {
  const gaps = valid === false ? [] : (plan.gaps ?? []);
  const own = deciding.flatMap((name) => {
    const verdict = checkers.get(name);
    if (verdict?.valid !== 'unknown') return [];
    // A gap may repeat the reason, followed by advice.
    if (gaps.some(({ text }) => verdict.reason !== undefined && text.startsWith(verdict.reason))) return [];
    const reason = verdict.reason === undefined ? message('no-reason') : phraseOf(verdict, verdict.reason);
    return [phrase`${name}: ${reason}`];
  });
  return [
    ...gaps.map((gap) => phraseOf(gap, gap.text)),
    ...(plan.nothing === undefined ? [] : [plan.nothing]),
    ...own,
  ];
}

const triedBriefly = message('tried-briefly');

/** Levels that were not requested get a small allowance of their own, which a larger budget would hardly raise. */
function strongestLevels(
  history: History,
  checkerOf: CheckPlan['checkerOf'],
  known: ReadonlyMap<Guarantee, Verdict>,
  effort: Effort,
): LevelsFound {
  const found = findStrongest({ history, checkerOf, budget: strongestBudget(history, effort), known });
  if (effort.strongest === 'asked') return found;
  const verdicts = new Map(found.verdicts);
  for (const [level, verdict] of verdicts)
    if (!known.has(level) && verdict.valid === 'unknown' && verdict.reason?.includes(budgetUsedUp.text))
      verdicts.set(level, withCoded({ ...verdict, reason: triedBriefly }));
  return { ...found, verdicts };
}

const forSummary = (checker: Checker): Checker =>
  checker.checkForSummary ? { ...checker, check: checker.checkForSummary } : checker;

function strongestBudget({ operations }: History, { budget, strongest }: Effort): Budget {
  if (strongest === 'asked') return shareOf(budget, strongestShare);
  return atMost(extraNodes + extraNodesPerOperation * operations.length, shareOf(budget, extraShare));
}

/**
 * Resolves an unknown level from the search for the strongest levels, which may have retried it or refuted a weaker
 * level that was not requested. A level that is merely implied by a stronger one stays unknown, because its own
 * checker found no evidence for it.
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

/**
 * Returns a function that minimises counterexamples once per verdict. Levels that share a search share the result.
 */
function explainer(
  history: History,
  { observers }: CheckPlan,
  { minimisedMax, minimisesLazily }: Effort,
): (checker: Checker | null, verdict: Verdict, budget: Budget) => Verdict {
  const options = { observers, ...(minimisedMax !== undefined && { minimisedMax }) };
  const explained = new Map<Verdict, Verdict>();
  return (checker, verdict, budget) => {
    if (checker === null || verdict.valid !== false || minimisedMax === 0) return verdict;
    const minimised = (): Verdict => {
      const known = explained.get(verdict) ?? withMinimal(history, checker, verdict, budget, options);
      explained.set(verdict, known);
      return known;
    };
    if (minimisesLazily !== true) return minimised();
    return Object.defineProperties(
      { ...verdict },
      {
        anomalies: { enumerable: true, get: () => minimised().anomalies },
        heldUntil: { enumerable: true, get: () => minimised().heldUntil },
      },
    );
  };
}
