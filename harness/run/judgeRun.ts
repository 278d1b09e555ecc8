/**
 * From the history of a run to its results: the verdict on its claim, and what a person wants to know beside it. The
 * verdict is decided from the history alone.
 */
import { guarantees, type Claim, type Guarantee } from '../../nodes/kernel/model.ts';
import type { Budget } from '../checkers/checker.ts';
import { outcomesOf } from '../checkers/stats.ts';
import type { RunConfig } from '../contract/config.ts';
import type { Op } from '../contract/event.ts';
import type { FaultReport, Results } from '../contract/results.ts';
import { describeTarget } from '../contract/target.ts';
import type { Validity, Verdict } from '../contract/verdict.ts';
import { faultWarnings } from '../faults/faultReports.ts';
import { survivedBy } from '../faults/index.ts';
import { History } from '../history/columns/history.ts';
import { specOfWorkload } from '../generator/workload.ts';
import { judgeHistory } from '../verdict/judgeHistory.ts';
import { claimCheckers } from './claimCheckers.ts';
import { claimQuestion, requiringFaults, type JudgingWorkload } from './claimQuestion.ts';
import { figuresOf, isUnchanged } from './headlines.ts';
import { reproLine, type ModelDefaults } from './repro.ts';
import { roamingWarnings } from './sessions.ts';

export interface JudgeInput {
  readonly history: readonly Op[];
  readonly config: RunConfig;
  readonly claim: Claim;
  readonly workload: JudgingWorkload;
  /** Shared by all checkers. */
  readonly budget: Budget;
  /** Only the verdict and one small counterexample: not which levels held where a judged one is violated. */
  readonly isBrief?: boolean;
  /** What each fault did, by name. */
  readonly faults: Readonly<Record<string, FaultReport>>;
  readonly probes?: Readonly<Record<string, number>>;
  /** What was noticed while the run went on. */
  readonly warnings?: readonly string[];
  /** Shortens the repro line. */
  readonly model?: ModelDefaults;
}

export function judge(input: JudgeInput): Results {
  const { config, claim, workload, budget, isBrief = false } = input;
  const history = History.of(input.history);
  const claimed = claimQuestion(workload, claim, config.guarantee);
  // A simulation reports no faults per seed: it is the campaign that must cover them.
  const question = Object.keys(input.faults).length > 0 ? requiringFaults(claimed, history) : claimed;
  const { valid, levels, checkers, deciding } = judgeHistory(history, question, {
    budget,
    ...(isBrief
      ? { strongest: 'never', measured: 'never', minimisedMax: 1 }
      : { strongest: 'extra', measured: 'always' }),
  });
  // Missing faults take nothing away from a violation.
  const { nothing } = valid === false ? claimed : question;
  const { held, violated, undecided, strongestHeld, impliedBy } = levels;
  return {
    valid,
    reasons: [
      ...(nothing === undefined ? [] : [nothing]),
      ...deciding.flatMap((name) => reasonOf(name, checkers.get(name))),
    ],
    model: config.model,
    ...describeTarget(config).resultFields,
    workload: config.workload,
    seed: config.seed,
    guarantee: {
      claimed: claim.guarantees,
      claimHeld: claimHeld(claim, config.guarantee, { valid, held, violated }),
      judged: question.levels,
      instead: claimCheckers(workload, claim, config.guarantee).instead,
      held,
      violated,
      undecided,
      // It would read as praise of a system that never took a write.
      strongestHeld: isUnchanged(history, question.observers) ? [] : strongestHeld,
      impliedBy: Object.fromEntries(impliedBy),
    },
    checkers: Object.fromEntries(checkers),
    operations: outcomesOf(history),
    figures: figuresOf({ history, spec: specOfWorkload(workload), held, checkers }),
    faults: input.faults,
    probes: input.probes ?? {},
    warnings: [
      ...new Set([
        ...(input.warnings ?? []),
        ...roamingWarnings(claim, config.guarantee),
        ...fragilityWarnings(input),
        ...faultWarnings(input.history, input.faults, input.model?.leaderless),
      ]),
    ],
    repro: reproLine(config, input.model),
  };
}

/** What the checkers of a run decide or measure, by their names. */
export function meaningsOf({
  config,
  claim,
  workload,
}: Pick<JudgeInput, 'config' | 'claim' | 'workload'>): Readonly<Record<string, string>> {
  const { measures, always } = claimQuestion(workload, claim, config.guarantee);
  const ofLevels = guarantees.flatMap((level) => workload.checker(level) ?? []);
  return Object.fromEntries(
    [...measures, ...ofLevels, ...always].map(({ name, meaning }) => [name, meaning]),
  );
}

/** Faults that somebody asked for: what is claimed may break under them, and that would be no surprise. */
function fragilityWarnings({ config, model }: JudgeInput): string[] {
  const survived = model === undefined ? config.faults : survivedBy(model, config.options);
  return config.faults
    .filter((fault) => !survived.includes(fault))
    .map((fault) => `${config.model} with these options does not claim to survive the fault ${fault}`);
}

function reasonOf(name: string, verdict: Verdict | undefined): string[] {
  if (verdict === undefined || verdict.valid === true) return [];
  const { anomalies, reason } = verdict;
  const [first] = anomalies;
  const more = anomalies.length > 1 ? ` (and ${anomalies.length - 1} more)` : '';
  return [`${name}: ${first ? first.explanation + more : (reason ?? 'unknown, with no reason given')}`];
}

/**
 * Whether the whole claim held. Where one level was asked for, only if the others were decided beside it, among clients
 * that kept to what the claim asks of them.
 */
export function claimHeld(
  claim: Pick<Claim, 'guarantees' | 'sessions'>,
  asked: Guarantee | null,
  {
    valid,
    held,
    violated,
  }: { readonly valid: Validity } & Readonly<Record<'held' | 'violated', readonly Guarantee[]>>,
): Validity | null {
  const { guarantees: claimed } = claim;
  if (claimed.length === 0) return null;
  if (asked === null) return valid;
  if (roamingWarnings(claim, asked).length > 0) return null;
  if (claimed.some((level) => violated.includes(level))) return false;
  // What failed, or is open, where the level held, are checks of the objects, and the claim means these too.
  const isWhole = valid === true || !held.includes(asked);
  return isWhole && claimed.every((level) => held.includes(level)) ? true : null;
}
