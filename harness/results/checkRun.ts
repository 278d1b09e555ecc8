/** The part of the judge (judge.ts) that reads the history: the verdict on the claim, plus metrics and warnings. */
import { endingIn } from '../contract/functionEvents.ts';
import { guarantees, type Guarantee } from '../contract/guarantee.ts';
import type { Claim, WriteOrder } from '../contract/claim.ts';
import type { Budget } from '../checkers/checker.ts';
import { singleNodeWarnings } from '../checkers/objects/convergence.ts';
import { kindReports } from '../checkers/operationKinds.ts';
import { outcomesOf } from '../checkers/stats.ts';
import { distinct, message, phrase, phraseOf, withCoded, type Phrase } from '../contract/messages/index.ts';
import { foundAnotherValue } from '../contract/operationError.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { FaultReport, Ledger, Results } from '../contract/results.ts';
import { describeTarget } from '../contract/target.ts';
import type { Validity, Verdict } from '../contract/verdict.ts';
import { faultWarnings, leaderAimOf } from '../faults/faultReports.ts';
import { claimsToSurvive } from '../faults/survival.ts';
import { History } from '../history/columns/history.ts';
import { specOfWorkload } from '../generator/workload.ts';
import { writeOrderOf } from '../run/lossChecker.ts';
import { withCodedAnomalies } from '../verdict/codedAnomalies.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { inconclusive, type CheckPlan } from '../verdict/checkPlan.ts';
import { runChecks, unknownReasons, type CheckOutcome, type Effort } from '../verdict/runChecks.ts';
import { checkStated, unlessAssumed, unlessSkewed } from './assumptions.ts';
import { claimCheckers } from './claimCheckers.ts';
import { claimPlan, type CheckedWorkload } from './claimPlan.ts';
import { claimScopeWarnings } from './claimScope.ts';
import { faultEventsIn, type FaultEvent } from '../contract/faultEvent.ts';
import { doubtingPlan } from './disturbed.ts';
import { withoutHiddenConvergence } from './hiddenReplicas.ts';
import { failoverReport, takeoverAdvice } from './evidence/failover.ts';
import { situationReports } from './situations.ts';
import { tookEffect } from './evidence/faults.ts';
import { withProbeValues } from './probeValues.ts';
import { requiringEvidence, type PlanWithEvidence } from './evidence/index.ts';
import { linkWarnings, sharedFolderWarnings } from './evidence/links.ts';
import { rejectionWarnings } from './evidence/rejections.ts';
import type { RunFacts } from './evidence/scene.ts';
import { servedIn } from './evidence/service.ts';
import { silenceWarnings } from './evidence/silentNodes.ts';
import { metricsOf, isUnchanged } from './headlines.ts';
import { hiddenViolationGap, unreadWarnings } from './hiddenViolation.ts';
import { untestedIn } from './untested.ts';
import { settlingWriteOrder } from './openWriteOrder.ts';
import { quietErrorWarnings } from './quietErrors.ts';
import { reproLine, type ModelDefaults } from './repro.ts';
import { roamingWarnings } from '../run/sessions.ts';

/** `disturbances` is set only if the run cannot pass because of them. */
export interface CheckRunInput extends RunFacts, Pick<Recorded, 'history' | 'disturbances'> {
  readonly workload: CheckedWorkload;
  /** Shared by all checkers. */
  readonly budget: Budget;
  /**
   * Compute only the verdict and one small counterexample. After a violation, do not look for other levels that held.
   */
  readonly isBrief?: boolean;
  /** Replaces the searches and measurements that `isBrief` selects. */
  readonly depth?: Omit<Effort, 'budget'>;
  /** Default: whether the history meets the claim. */
  readonly question?: Question | undefined;
  /** The report for each fault, by name. */
  readonly faults: Readonly<Record<string, FaultReport>>;
  /** Lets the reproduce command omit default values. */
  readonly model?: ModelDefaults | undefined;
}

/** What to check. The flags of `check` can ask for another spec or level, or read responses in another way. */
interface Question {
  readonly history: History;
  readonly spec: SequentialSpec | undefined;
  readonly plan: CheckPlan;
}

export interface Judgement {
  readonly results: Results;
  /** What the checkers found in the history. */
  readonly outcome: CheckOutcome;
}

const briefDepth = { strongest: 'never', measured: 'never', minimisedMax: 1 } as const;
const fullDepth = { strongest: 'extra', measured: 'always' } as const;

function claimQuestion({ history, workload, description, config }: CheckRunInput): Question {
  const plan = claimPlan(workload, description.claim, config.guarantee);
  return { history: History.of(history), spec: specOfWorkload(workload), plan };
}

/** Tells the checkers what the run observed about its clients' contexts. */
function questionOf(input: CheckRunInput): Question {
  const question = input.question ?? claimQuestion(input);
  if (!input.observed?.writesLackContext) return question;
  const { history } = question;
  return { ...question, history: history.readAs({ ...history.reading, writesLackContext: true }) };
}

/** Runs the checks, and takes back what the run's evidence does not support. */
function outcomeOf(
  input: CheckRunInput,
  { history, spec, plan: asked }: Question,
  events: readonly FaultEvent[],
): { readonly plan: PlanWithEvidence; readonly outcome: CheckOutcome } {
  const { budget, isBrief = false, depth = isBrief ? briefDepth : fullDepth } = input;
  const { config, description, disturbances, observed } = input;
  const checkUnder = (order: WriteOrder | undefined): ReturnType<typeof outcomeOf> => {
    const evidenced = requiringEvidence(settlingWriteOrder(asked, input, order), history, spec, input);
    const plan = disturbances ? doubtingPlan(evidenced, spec, { ...input, disturbances }) : evidenced;
    const check = (checked: History): CheckOutcome =>
      withoutHiddenConvergence(
        checkDoubtingReplies(input, checked, plan, { ...depth, budget }),
        events,
        input,
      );
    return { plan, outcome: unlessSkewed(checkStated(history, check, config.submission?.manifest), input) };
  };
  const order = writeOrderOf(description.claim, config, observed?.leader);
  const { plan, outcome } = checkUnder(order.value);
  if (order.basis !== 'observed' || outcome.valid !== false) return { plan, outcome };
  const assumption = { what: message('assumed-log'), statedBy: {}, advice: message('state-write-order') };
  return { plan, outcome: unlessAssumed(outcome, checkUnder(undefined).outcome, assumption) };
}

export function judgeHistory(input: CheckRunInput): Judgement {
  const { config, workload, isBrief = false } = input;
  const { claim } = input.description;
  const question = questionOf(input);
  const { history, spec } = question;
  const events = faultEventsIn(input.history);
  const { plan, outcome } = outcomeOf(input, question, events);
  const { valid, levels, deciding } = outcome;
  const coded = withCodedAnomalies(outcome, { isBrief, hasOwnCheckers: workload.custom !== undefined });
  const checkers = withProbeValues(coded, history, input.observed?.probeWrites);
  const { held, violated, undecided, strongestHeld, impliedBy } = levels;
  const faults = confirmedReports(input.faults, plan.ledger, valid === false);
  const failover = failoverReport(input, events);
  const mismatches = input.history.filter(foundAnotherValue).length;
  const situations = situationReports(config, events, plan.ledger);
  const testEnding = endingIn(input.history.at(-1));
  const results: Results = withCoded({
    valid,
    reasons:
      valid === false
        ? deciding.flatMap((name) => reasonOf(name, checkers.get(name)))
        : unknownReasons(outcome),
    gaps: outcome.plan.gaps ?? [],
    ...(plan.ledger.service && { served: servedIn(plan.ledger) }),
    ...(input.inCampaign && { ledger: plan.ledger }),
    model: config.model,
    ...describeTarget(config).resultFields,
    workload: config.workload,
    seed: config.seed,
    guarantee: {
      claimed: claim.guarantees,
      claimHeld: claimHeld(claim, config.guarantee, { valid, held, violated }),
      judged: outcome.plan.levels,
      instead: claimCheckers(workload, claim, config.guarantee).instead,
      held,
      violated,
      undecided,
      // Listing levels would flatter a system that never accepted a write.
      strongestHeld: isUnchanged(history, plan.observers) ? [] : strongestHeld,
      impliedBy: Object.fromEntries(impliedBy),
    },
    checkers: Object.fromEntries(checkers),
    deciding,
    ...(testEnding && { testEnding }),
    operations: outcomesOf(history),
    ...(mismatches > 0 && { mismatches }),
    figures: metricsOf({ history, spec, held, checkers }),
    faults,
    ...(failover && { failover }),
    ...(situations && { situations }),
    probes: input.probes ?? {},
    warnings: distinct([
      ...(input.warnings ?? []),
      ...claimScopeWarnings(claim, config.guarantee, levels),
      ...warningsOfChecks(input, checkers, plan),
      ...warningsOfFaults(input, history, faults),
      ...sharedFolderWarnings(config, events),
      ...linkWarnings(input, events, plan.ledger),
      ...takeoverAdvice(input, events),
    ]),
    repro: reproLine(config, input.model, input.observed, input.defaultFaults === undefined),
  });
  // A stored run may get a report.
  const hasAccount = !isBrief || input.question !== undefined;
  return { results: hasAccount ? withAccount(results, input, plan.ledger) : results, outcome };
}

/** Adds how the system behaved, and what was not tested. */
function withAccount(results: Results, input: CheckRunInput, ledger: Ledger): Results {
  const untested = input.workload.isTestFunction ? undefined : untestedIn(input, ledger, results);
  return { ...results, byKind: kindReports(input.history), ...(untested && { untested }) };
}

/** Runs the checks. A pass stands only if the replies that could not be read hide no violation. */
function checkDoubtingReplies(
  input: CheckRunInput,
  history: History,
  plan: CheckPlan,
  effort: Effort,
): CheckOutcome {
  const outcome = runChecks(history, plan, effort);
  if (outcome.valid !== true) return outcome;
  const gap = hiddenViolationGap(input.history, input.observed?.replyPatterns, (ops) => {
    const presumed = History.of(ops).readAs(history.reading);
    return runChecks(presumed, plan, { ...briefDepth, budget: effort.budget }).valid === true;
  });
  if (gap === undefined) return outcome;
  return runChecks(history, { ...inconclusive(plan, phraseOf(gap, gap.text)), gaps: [gap] }, effort);
}

function warningsOfChecks(
  input: CheckRunInput,
  checkers: ReadonlyMap<string, Verdict>,
  { observers }: CheckPlan,
): readonly Phrase[] {
  return [
    ...singleNodeWarnings(checkers.get('convergence')),
    ...rejectionWarnings(checkers.get('stats')),
    ...unreadWarnings(input.history, observers, input.observed?.replyPatterns),
    ...quietErrorWarnings(input.history, input, observers),
  ];
}

function warningsOfFaults(
  input: CheckRunInput,
  history: History,
  faults: Results['faults'],
): readonly Phrase[] {
  const aim = leaderAimOf(input.config, input.description);
  // A function may mean to ask a dead node, or to send nothing during a fault.
  if (input.workload.isTestFunction) return faultWarnings(input.history, {}, aim);
  return [
    ...silenceWarnings(history, input.observed?.lastResponses),
    ...unclaimedFaultWarnings(input),
    ...faultWarnings(input.history, faults, aim),
  ];
}

/**
 * A history shows only what was attempted, so a fault is effective only if the ledger agrees. But a power loss that undid writes is in
 * doubt only for the files that it spared, and those can explain a pass, not a violation.
 */
function confirmedReports(
  reports: Results['faults'],
  ledger: Ledger,
  isViolated: boolean,
): Results['faults'] {
  return Object.fromEntries(
    Object.entries(reports).map(([fault, report]) => {
      const hasUndoneWrites = (report.undoneBytes ?? 0) > 0;
      const isConfirmed = tookEffect(fault, ledger) || (isViolated && hasUndoneWrites);
      return [fault, { ...report, effective: report.effective && isConfirmed }];
    }),
  );
}

/** A description of each of the run's checkers, by name. */
export function meaningsOf({
  config,
  description,
  workload,
}: Pick<CheckRunInput, 'config' | 'description' | 'workload'>): Readonly<Record<string, Phrase>> {
  const { measures, always, edgeCases } = claimPlan(workload, description.claim, config.guarantee);
  const ofLevels = guarantees.flatMap((level) => workload.checker(level) ?? []);
  return Object.fromEntries(
    [...measures, ...ofLevels, ...always, ...(edgeCases && workload.edgeCases ? [edgeCases] : [])].map(
      (checker) => [checker.name, phraseOf(checker, checker.meaning)],
    ),
  );
}

/** Violations are expected under faults that the system does not claim to survive. */
export function unclaimedFaultWarnings(run: Pick<RunFacts, 'config' | 'description'>): Phrase[] {
  const { faults, model } = run.config;
  return faults
    .filter((fault) => !claimsToSurvive(run, fault))
    .map((fault) => message('unclaimed-fault', { model, fault }));
}

function reasonOf(name: string, verdict: Verdict | undefined): Phrase[] {
  if (verdict === undefined || verdict.valid === true) return [];
  const { anomalies, reason } = verdict;
  const [first] = anomalies;
  const more = anomalies.length > 1 ? message('and-more', { count: anomalies.length - 1 }) : '';
  if (first) return [phrase`${name}: ${phraseOf(first, first.explanation)}${more}`];
  return [phrase`${name}: ${reason === undefined ? message('no-reason') : phraseOf(verdict, reason)}`];
}

/**
 * Whether the whole claim held. If a single level was requested, this is known only if the claimed levels were
 * decided too, and clients met the claim's session requirements.
 */
export function claimHeld(
  claim: Pick<Claim, 'guarantees' | 'sessions'>,
  requested: Guarantee | null,
  {
    valid,
    held,
    violated,
  }: { readonly valid: Validity } & Readonly<Record<'held' | 'violated', readonly Guarantee[]>>,
): Validity | null {
  const { guarantees: claimed } = claim;
  if (claimed.length === 0) return null;
  if (requested === null) return valid;
  if (roamingWarnings(claim, requested).length > 0) return null;
  if (claimed.some((level) => violated.includes(level))) return false;
  // If the level held but the verdict is not true, an object check failed or is unknown. The claim covers those too.
  const isComplete = valid === true || !held.includes(requested);
  return isComplete && claimed.every((level) => held.includes(level)) ? true : null;
}
