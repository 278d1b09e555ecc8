/** Maps the standing of one run (results/standing.ts) to the outcome of a trial. */
import { leftBehindReason, stallReason } from '../../../reports/grade/stall.ts';
import { expectations, expectedIn } from '../../checkers/expectations.ts';
import { brokenPromiseKind } from '../../checkers/promises/record.ts';
import { describeDisturbances, type Disturbance } from '../../contract/disturbance.ts';
import type { Cause } from '../../contract/cause.ts';
import type { GradedTrial, Text, TrialOutcome } from '../../contract/grading.ts';
import { inEveryLanguage, phraseOf, type Coded, type Phrase } from '../../contract/messages/index.ts';
import { isAssumed, stallKind, type Gap, type Results } from '../../contract/results.ts';
import { History } from '../../history/columns/history.ts';
import { markGaps } from '../../results/evidence/marks.ts';
import { lacksService } from '../../results/evidence/service.ts';
import { showsUpdate } from '../../results/evidence/updates.ts';
import { isOnlyUnavailable } from '../../results/unavailability.ts';
import { testsAvailability } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { measuredPace, paceTests } from '../../directed/measuredPace.ts';
import { outsideCauseOf, type Circumstances } from '../blame/blame.ts';
import { diskFull, disturbedBy, overloaded } from '../blame/causes.ts';
import type { PlannedTrial } from './plan.ts';
import { withoutFailure } from '../../results/internalFailure.ts';
import { operationsOf, type Op } from '../../contract/event.ts';
import { decodeError } from '../../contract/operationError.ts';
import { decidingVerdicts, standingOf, standingOfGap } from '../../results/standing.ts';
import { failureOf } from '../blame/failure.ts';
import { assertionKind } from '../../contract/functionEvents.ts';
import { assertions } from '../../checkers/assertions.ts';

export interface TrialFinding extends Coded {
  readonly outcome: TrialOutcome;
  readonly isLate?: true;
  readonly isSetAside?: true;
  readonly isUnavailable?: true;
  readonly brokenInvariant?: string;
  /** Reasons that come from the checkers are in English only. */
  readonly why?: Text;
  readonly cause?: Cause;
}

/** Anomalies that an overloaded machine can cause, as it can any failed assertion. All others prove a violation regardless of timing. */
const timingAnomalies: readonly string[] = [
  'diverged',
  'unanswered',
  'too-slow',
  'not-repaired',
  assertionKind,
];
/** Failures that end a simulated run, but not a real one. */
export const fatalFailures: readonly string[] = ['crash', 'endless-loop', 'out-of-memory'];

/** The grader's observations of a run, in addition to its results. */
export interface Observations {
  /** Whether a read returned a written value; null if the workload has no reads. */
  readonly sawWritten: boolean | null;
  /** Whether the machine was overloaded during the run. */
  readonly isOverloaded: boolean;
  /** Whether the work on other submissions may have slowed the run, even if no overload was measured. */
  readonly isCrowded?: boolean;
  /** A folder whose disk was full at some moment of the run. */
  readonly fullFolder?: string | undefined;
  /** Of the run's `failureOf`, if it has one. */
  readonly circumstances?: Circumstances | undefined;
}

type Trial = Pick<PlannedTrial, 'hasFaults' | 'options'>;

export function outcomeOf(trial: Trial, results: Results, observed: Observations): TrialFinding {
  const { disturbances = [] } = results;
  // Even a pass is not earned by a run that may have tested less than it says.
  const isVoid = disturbances.length > 0 && standingOf(results) !== 'violated';
  const finding = isVoid ? disturbedFinding(disturbances) : allowingForCrowd(trial, results, observed);
  // On a full disk, a correct program can neither start nor keep what it is given.
  if (observed.fullFolder !== undefined && finding.outcome !== 'held')
    return { outcome: 'disturbed', ...diskFull(observed.fullFolder) };
  // Like the violation that it may be, such a run is neither void nor set aside. It can still lose the points for another reason.
  if (isAssumed(results) && !['violated', 'broken'].includes(finding.outcome)) {
    const lost = finding.outcome === 'vacuous' && finding;
    return { outcome: 'undecided', why: whyOf(results), ...lost, cause: { kind: 'assumed' } };
  }
  const { internalFailure } = results;
  if (internalFailure === undefined || finding.outcome !== 'violated') return finding;
  const isOnlyFault = classify(trial, withoutFailure(results), observed).outcome === 'held';
  return isOnlyFault ? { ...finding, brokenInvariant: internalFailure.kind } : finding;
}

export function disturbedFinding(disturbances: readonly Disturbance[]): TrialFinding {
  return { outcome: 'disturbed', ...disturbedBy(describeDisturbances(disturbances)) };
}

export interface SimulatedFinding extends TrialFinding {
  /** Why the run ended before its end. Only a real run can tell what would have followed. */
  readonly cutShort?: Phrase;
  /** A node answered a request that the test needs with an error. Unlike silence, that is the program's own decision. */
  readonly isRefused?: true;
  /** A node or a kind of operation never worked, even without faults. If that is so in every seed, the simulator may be the cause. */
  readonly isUnresponsive?: true;
}

/** For a run in virtual time: the directed test `test`, or else one seed of a list. */
export function simulatedOutcomeOf(
  test: string | undefined,
  results: Results,
  history: readonly Op[],
): SimulatedFinding {
  const { internalFailure: failure, reasons } = results;
  const standing = standingOf(results);
  if (standing === 'abandoned') return { outcome: 'undecided', cutShort: phraseOf(results, reasons[0]!) };
  if (failure !== undefined && fatalFailures.includes(failure.kind))
    return { outcome: 'undecided', cutShort: phraseOf(failure, failure.explanation) };
  if (test !== undefined) {
    const observed = { sawWritten: showsUpdate(History.of(history)), isOverloaded: false };
    // In virtual time, a missed deadline is no bad luck.
    const { isLate: _, ...finding } = outcomeOf({ hasFaults: false, options: { test } }, results, observed);
    return finding.outcome === 'undecided' && hasRefusedStep(history)
      ? { ...finding, isRefused: true }
      : finding;
  }
  if (standing === 'held') return { outcome: 'held' };
  const why = whyOf(results);
  // It costs the item's points (scoring/seedList.ts), but breaks none of its guarantees.
  if (failure?.kind === stallKind)
    return {
      outcome: 'vacuous',
      why: failure.isLeftBehind ? leftBehindReason : stallReason,
      isUnavailable: true,
    };
  if (standing === 'violated') return { outcome: 'violated', why };
  // A seed is too short to be held to the minimum of a real run. It counts against a program that stopped serving.
  if (standing === 'stuck') return { outcome: 'vacuous', why, isUnavailable: true };
  if (standing !== 'unresponsive' && !lacksService(results.ledger ?? {}))
    return { outcome: 'undecided', why };
  return { outcome: 'vacuous', why, ...(standing === 'unresponsive' && { isUnresponsive: true }) };
}

/** Whether the last attempt at a step that had to succeed was answered with an error. */
function hasRefusedStep(history: readonly Op[]): boolean {
  const expected = expectedIn(history);
  return operationsOf(history).some(({ invocation, completion }) => {
    const outcome = expected.get(invocation.index)?.outcome;
    if (outcome === undefined || outcome === 'refusal' || completion?.error === undefined) return false;
    return ['status', 'rejected'].includes(decodeError(completion.error).code);
  });
}

/** Empty unless the directed test `test` measures the pace, and found it unusual. */
export function paceEvidence(test: string | undefined, history: readonly Op[]): Pick<GradedTrial, 'pace'> {
  const pace = paceTests.includes(test ?? '') ? measuredPace(history) : undefined;
  return pace === undefined ? {} : { pace };
}

/** Empty unless the run has broken a promise. A verdict that rests on an assumption keeps its anomalies, but proves nothing. */
export function promiseEvidence(results: Results): Pick<GradedTrial, 'brokenPromise'> {
  const violated = decidingVerdicts(results).filter(([, { valid }]) => valid === false);
  const anomalies = violated.flatMap(([, verdict]) => verdict.anomalies);
  const [broken] = anomalies.flatMap(({ promise }) => promise ?? []);
  return broken === undefined ? {} : { brokenPromise: { rule: broken.rule, item: broken.item } };
}

/** Empty unless a node returned its state. */
export function stateEvidence({ hasState, invariants = [] }: Results): Pick<GradedTrial, 'invariants'> {
  return hasState === true ? { invariants } : {};
}

/** A crowd raises the same doubts as an overload. A violation that it puts in doubt keeps `isLate`, so that no retry erases it. */
function allowingForCrowd(trial: Trial, results: Results, observed: Observations): TrialFinding {
  const findingIf = (isOverloaded: boolean): TrialFinding =>
    withUnavailability(classify(trial, results, { ...observed, isOverloaded }), trial, results);
  const alone = findingIf(observed.isOverloaded);
  if (observed.isCrowded !== true) return alone;
  return { ...findingIf(true), ...(alone.isLate && { isLate: true }) };
}

/** A request that was not served violates only a test of availability. It leaves any other test without evidence. */
function withUnavailability(finding: TrialFinding, { options }: Trial, results: Results): TrialFinding {
  if (!['violated', 'vacuous', 'undecided'].includes(finding.outcome) || !isOnlyUnavailable(results))
    return finding;
  const test = directedTestNamed(options.test ?? '');
  if (finding.outcome === 'undecided' && test !== undefined && finding.isSetAside !== true)
    return { ...finding, isUnavailable: true, cause: { kind: 'unserved', name: test.name } };
  if (finding.outcome !== 'violated' || test === undefined || testsAvailability(test))
    return { ...finding, isUnavailable: true };
  return { outcome: 'vacuous', why: whyOf(results), isUnavailable: true };
}

function classify(trial: Trial, results: Results, observed: Observations): TrialFinding {
  const disturbed = { outcome: 'disturbed', ...overloaded } as const;
  const isLate = hasOnlyMissedDeadlines(results, trial);
  const standing = standingOf(results);
  const why = whyOf(results);
  if (standing === 'violated')
    return observed.isOverloaded && isLate
      ? disturbed
      : { outcome: 'violated', why, ...(isLate && { isLate }) };
  const { testEnding } = results;
  if (testEnding?.outcome === 'error' && testEnding.cause !== 'not-injectable') {
    // A response that came too late may have made the function throw.
    if (observed.isOverloaded) return disturbed;
    return { outcome: 'undecided', why, cause: { kind: 'function', name: trial.options.test! } };
  }
  const failure = failureOf(results);
  const outside = failure && outsideCauseOf(failure, observed.circumstances);
  if (outside !== undefined) return { outcome: 'disturbed', ...outside };
  if (observed.isOverloaded && isLate) return disturbed;
  const tooLittle = (reason: Text): TrialFinding =>
    observed.isOverloaded ? disturbed : { outcome: 'vacuous', why: reason };
  switch (standing) {
    case 'broken':
      return { outcome: 'broken', why };
    case 'stuck':
      // The program had many seconds to recover, which a busy machine does not explain.
      return { outcome: 'vacuous', why };
    case 'vacuous':
    case 'unresponsive':
      return tooLittle(why);
    case 'abandoned':
      return { outcome: 'undecided', why };
    case 'held':
    case 'undecided': {
      const [lacking] = markGaps(results, {
        isRandom: trial.options.test === undefined,
        hasFaults: trial.hasFaults,
        sawWritten: observed.sawWritten,
      });
      if (lacking?.owner === 'program') return tooLittle(textOf(lacking));
      if (lacking !== undefined && standing === 'held')
        return observed.isOverloaded ? disturbed : { outcome: 'undecided', why: textOf(lacking) };
      if (results.gaps.some(({ code }) => code === 'no-situation'))
        return observed.isOverloaded ? disturbed : { outcome: 'undecided', why, isSetAside: true };
      return standing === 'held' ? { outcome: 'held' } : { outcome: 'undecided', why };
    }
  }
}

/** The first reason against a pass. A gap that is the program's doing comes before one that is not. */
function whyOf({ valid, reasons: [reason = ''], gaps, checkers }: Results): Text {
  const gap = gaps.find((one) => standingOfGap(one) !== 'undecided') ?? gaps[0];
  return valid === false || gap === undefined ? withoutCheckerName(reason, checkers) : textOf(gap);
}

/** A reason starts with the name of its checker. That of a test's expectations or assertions would tell a student nothing. */
function withoutCheckerName(reason: string, checkers: Results['checkers']): Text {
  const { name } = assertions.name in checkers ? assertions : expectations;
  const verdict = checkers[name];
  const [anomaly] = verdict?.anomalies ?? [];
  const text = anomaly?.explanation ?? verdict?.reason;
  if (verdict === undefined || text === undefined || !reason.startsWith(`${name}: ${text}`)) return reason;
  return inEveryLanguage(phraseOf(anomaly ?? verdict, text));
}

function textOf(gap: Gap): Text {
  return inEveryLanguage(phraseOf(gap, gap.text));
}

/** Whether the run failed, and only in ways that an overloaded machine can cause. */
function hasOnlyMissedDeadlines(results: Results, { hasFaults }: Trial): boolean {
  const { problem, internalFailure } = results;
  if (problem !== undefined) return problem.kind === 'start' || problem.kind === 'no-answer';
  if (internalFailure !== undefined) return false;
  const kinds = decidingVerdicts(results)
    .filter(([, { valid }]) => valid === false)
    .flatMap(([, { anomalies }]) => anomalies.map(({ kind }) => kind));
  // On real processes, a directed test breaks a promise only by a step that has missed its deadline. A search with faults has
  // deadlines too.
  const timed =
    expectations.name in results.checkers || hasFaults
      ? [...timingAnomalies, brokenPromiseKind]
      : timingAnomalies;
  return kinds.length > 0 && kinds.every((kind) => timed.includes(kind));
}
