/**
 * The one place where a run gets its verdict, for every command and both runtimes. In order of precedence:
 *
 * 1. A program that could not be tested is unknown, whatever its history shows.
 * 2. A failure inside the cluster is a violation. It is named first, since it is nearer to the mistake than its effects.
 *    Only a stall yields to a violation in the history.
 * 3. A violation in the history stands, even if the run was cut short, unless it rests on final reads that never finished.
 * 4. In a challenge, so does a breach of Maelstrom's own rules (maelstrom/).
 * 5. A pass needs every deciding checker to hold, and no gap in the evidence (evidence/).
 *
 * In a disturbed run, each of these counts only if the disturbance cannot explain it (disturbed.ts).
 */
import { outcomesOf } from '../checkers/stats.ts';
import type { RunConfig } from '../contract/config.ts';
import { doubtCodes } from '../contract/doubts.ts';
import { faultEventsIn } from '../contract/faultEvent.ts';
import { message, phraseOf, withCoded } from '../contract/messages/index.ts';
import type { Recorded } from '../contract/recorded.ts';
import { stallKind, type Problem, type Results } from '../contract/results.ts';
import { faultReports } from '../faults/faultReports.ts';
import { History } from '../history/columns/history.ts';
import { withoutSkewedFailure } from './assumptions.ts';
import { judgeHistory, type CheckRunInput, type Judgement } from './checkRun.ts';
import { areNegligible, unexplainedFailure, withDisturbances } from './disturbed.ts';
import { injectedFaults } from './evidence/faults.ts';
import { proxiedPortsCode } from './evidence/proxiedPorts.ts';
import { withFailure, withoutRestartWarnings, withWarnings } from './internalFailure.ts';
import { withMaelstromRules } from './maelstrom/rules.ts';
import { withLoadWarning } from './traffic.ts';
import { syncWarnings } from './untested.ts';
import { withoutWarnings } from './withoutWarnings.ts';

/** The parts of a plan that say what a run has to show. */
export interface JudgedPlan extends Pick<
  CheckRunInput,
  'config' | 'description' | 'model' | 'workload' | 'question' | 'inCampaign' | 'defaultFaults'
> {
  /** A simulated run with the settings of a real one. The traffic of any other seed says nothing about a challenge. */
  readonly isMeasured?: boolean | undefined;
  readonly target?: {
    /** Adds metrics of the links' traffic. It must not change the verdict. */
    extendResults?(
      results: Results,
      run: { readonly config: RunConfig; readonly interrupted: boolean },
    ): Results;
  };
}

/** How much work to spend. Too little makes a verdict unknown, but never wrong. */
export type JudgeEffort = Pick<CheckRunInput, 'budget' | 'isBrief' | 'depth'>;

export function judge(plan: JudgedPlan, recorded: Recorded, effort: JudgeEffort): Results {
  return judgement(plan, recorded, effort).results;
}

/** The results, with the findings behind them. */
export function judgement(plan: JudgedPlan, recorded: Recorded, effort: JudgeEffort): Judgement {
  const { disturbances = [], ...undisturbed } = recorded;
  if (disturbances.length === 0) return judgeRecord(plan, undisturbed, effort);
  const run = { ...plan, history: recorded.history, disturbances };
  const plain = areNegligible(run) ? judgeRecord(plan, undisturbed, effort) : undefined;
  const { results, outcome } =
    plain?.results.valid === true
      ? plain
      : judgeRecord(plan, { ...recorded, failure: unexplainedFailure(recorded.failure, run) }, effort);
  return { results: withDisturbances(results, disturbances), outcome };
}

function judgeRecord(plan: JudgedPlan, given: Recorded, effort: JudgeEffort): Judgement {
  if (given.problem !== undefined) return untested(plan, given, given.problem, effort);
  const recorded = withoutSkewedFailure(given, plan);
  const { results, outcome } = checkHistory(plan, recorded, effort);
  const observed = withoutDoubtOfPass(withObservations(results, plan, recorded));
  return { results: withWarnings(observed, observed.valid === true ? syncWarnings(plan) : []), outcome };
}

/**
 * After a violation, it does not matter that a stall could have passed, or that a fault was not needed. Without one, a doubt is
 * among the gaps.
 */
function withoutDoubtOfPass(results: Results): Results {
  const needless = results.valid === false ? ['progress-not-demanded', 'fault-never-injected'] : doubtCodes;
  return withCoded(withoutWarnings(results, [...needless, proxiedPortsCode]));
}

/** Adds what the history does not show. */
function withObservations(ofHistory: Results, plan: JudgedPlan, recorded: Recorded): Results {
  const { failure, linkCounts, interrupted = false } = recorded;
  const checked = withoutRestartWarnings(withSamples(ofHistory, recorded), recorded);
  const observed =
    failure?.kind === stallKind && checked.valid === false
      ? withWarnings(checked, [
          message('also-stalled', { explanation: phraseOf(failure, failure.explanation) }),
        ])
      : withFailure(checked, failure);
  const results = withMaelstromRules(observed, plan.config, recorded);
  if (linkCounts === undefined && plan.isMeasured !== true) return results;
  const extended = plan.target?.extendResults?.(results, { config: plan.config, interrupted }) ?? results;
  return withLoadWarning(extended, recorded.busyShare);
}

function checkHistory(plan: JudgedPlan, recorded: Recorded, effort: JudgeEffort): Judgement {
  const { history, abandoned, interrupted, probes, linkCounts, warnings = [] } = recorded;
  const { config, workload } = plan;
  const faults = workload.isTestFunction ? [...injectedFaults(faultEventsIn(history))] : config.faults;
  return judgeHistory({
    ...recorded,
    ...plan,
    ...effort,
    defaultFaults: recorded.defaultFaults ?? plan.defaultFaults,
    faults: faultReports(history, { faults }),
    probes: { ...probes, ...linkCounts },
    warnings: [
      ...(interrupted ? [message('run-interrupted')] : []),
      ...(abandoned === undefined ? [] : [abandoned]),
      ...warnings,
    ],
  });
}

function withSamples(results: Results, { sampled, failure }: Recorded): Results {
  if (sampled === undefined) return results;
  const { hasState, invariants } = sampled;
  const warnings = [...results.warnings, ...sampled.warnings];
  // Summaries explain what clients saw instead of listing the reasons.
  if (results.valid === false && failure !== null && invariants.includes(failure.kind))
    warnings.push(
      message('state-also-violates', {
        kind: failure.kind,
        explanation: phraseOf(failure, failure.explanation),
      }),
    );
  const noted = withCoded({ ...results, hasState, warnings });
  return invariants.length === 0 ? noted : { ...noted, invariants };
}

function untested(
  plan: JudgedPlan,
  { history, disturbances }: Recorded,
  problem: Problem,
  effort: JudgeEffort,
): Judgement {
  const question = plan.question && { ...plan.question, history: History.of([]) };
  const { results: empty, outcome } = checkHistory(
    { ...plan, question },
    { history: [], failure: null, ...(disturbances && { disturbances }) },
    effort,
  );
  const results: Results = withCoded({
    ...empty,
    valid: 'unknown',
    reasons: [message('first-line', { text: phraseOf(problem, problem.explanation) })],
    gaps: [],
    problem,
    operations: outcomesOf(History.of(history)),
    faults: {},
    warnings: [],
  });
  if (disturbances !== undefined) return { results, outcome };
  return { results, outcome: { ...outcome, plan: { ...outcome.plan, gaps: [] } } };
}
