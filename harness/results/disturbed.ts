/**
 * The part of the judge (judge.ts) that consults the run's disturbances. To the system, a suspension is a pause of every node, and a
 * signal is a crash: faults that nobody planned. A violation stands if it was complete before them, or if the system claims to
 * survive such faults and the proof needs only the order of the operations. Anything else may be their effect.
 */
import type { Checker } from '../checkers/checker.ts';
import {
  describeDisturbances,
  killedNodes,
  outsideSignalOf,
  type Disturbance,
} from '../contract/disturbance.ts';
import { nsPerMs, type Op } from '../contract/event.ts';
import { faultEventsIn } from '../contract/faultEvent.ts';
import { isBuiltInKind, type AnomalyKind } from '../contract/messages/anomalyKinds.ts';
import { message, phraseOf, phrasesOf, withCoded, type Phrase } from '../contract/messages/index.ts';
import {
  stallKind,
  type Gap,
  type InternalFailure,
  type Problem,
  type Results,
} from '../contract/results.ts';
import { unknownVerdict, type Anomaly } from '../contract/verdict.ts';
import { claimsToSurvive, type Claimant } from '../faults/survival.ts';
import type { History } from '../history/columns/history.ts';
import { fencedLock } from '../specs/fencedLock.ts';
import { lock } from '../specs/lock.ts';
import { ownerLock, reentrantLock } from '../specs/ownerLock.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { inconclusive } from '../verdict/checkPlan.ts';
import type { PlanWithEvidence } from './evidence/index.ts';
import { needingFinalReads } from './evidence/unsettled.ts';

/** These rest on a deadline, or on which nodes a test believed to be up. */
const needingCalm: ReadonlySet<string> = new Set<AnomalyKind>([
  'assertion',
  'broken-promise',
  'duplicated',
  'not-refused',
  'not-repaired',
  'staler-than-delta',
  'too-slow',
  'unanswered',
  'wrong-clock',
  'wrong-status',
  'wrong-value',
]);
/** A lock may be a lease, which expires while its holder is suspended. */
const lockSpecs: readonly string[] = [lock, ownerLock, reentrantLock, fencedLock].map(({ name }) => name);
/** A node's clients may notice its death this long before Ordeal does. */
const noticeNs = 1000 * nsPerMs;
/** Suspensions that took less of a run cannot have changed what a pass tested. */
const negligibleShare = 0.02;

interface DisturbedRun extends Claimant {
  readonly config: Claimant['config'] & { readonly faults: readonly string[] };
  readonly history: readonly Op[];
  readonly disturbances: readonly Disturbance[];
}

/** Whether the run may still pass, if it has all its evidence. */
export function areNegligible({ history, disturbances }: DisturbedRun): boolean {
  const lostMs = disturbances.reduce(
    (sum, each) => sum + (each.kind === 'suspended' ? each.lengthMs : Infinity),
    0,
  );
  return lostMs * nsPerMs < negligibleShare * (history.at(-1)?.timeNs ?? 0);
}

/** The plan cannot pass, and finds only the violations that the disturbances cannot explain. */
export function doubtingPlan(
  plan: PlanWithEvidence,
  spec: SequentialSpec | undefined,
  run: DisturbedRun,
): PlanWithEvidence {
  const gap = gapOf(run.disturbances);
  const reason = phraseOf(gap, gap.text);
  const stands = proofTest(run, spec);
  const doubting = (checker: Checker): Checker => ({
    ...checker,
    check: (history, budget) => {
      const verdict = checker.check(history, budget);
      if (verdict.valid === true) return verdict;
      const anomalies = verdict.anomalies.filter((anomaly) => stands(anomaly, history));
      if (anomalies.length === 0) return unknownVerdict(reason);
      if (anomalies.length === verdict.anomalies.length) return verdict;
      const { lost: _, ...stats } = verdict.stats;
      return { ...verdict, anomalies, stats };
    },
  });
  const { checkerOf } = inconclusive(plan, reason);
  return {
    ...plan,
    always: plan.always.map(doubting),
    ...(plan.edgeCases && { edgeCases: doubting(plan.edgeCases) }),
    checkerOf: (level) => {
      const checker = checkerOf(level);
      return checker && doubting(checker);
    },
    gaps: [gap],
  };
}

function proofTest(
  run: DisturbedRun,
  spec: SequentialSpec | undefined,
): (anomaly: Anomaly, history: History) => boolean {
  const { fromNs, toNs } = spanOf(run.disturbances);
  const isSurvived = survivesAll(run) && !lockSpecs.includes(spec?.name ?? '');
  const healedNs = faultEventsIn(run.history).findLast(({ kind }) => kind === 'heal')?.timeNs ?? -Infinity;
  return ({ kind, ops }, history) => {
    // Nobody knows what a user's checker relies on.
    if (!isBuiltInKind(kind)) return false;
    // Reads that miss a write are repeated for a while, and the wait begins when the final healing has restarted every node.
    if (needingFinalReads.has(kind)) return isSurvived && toNs < healedNs;
    // A proof that ends with an invocation also rests on what became of that request.
    const last = ops.length === 0 ? undefined : history.op(ops.at(-1)!);
    if (last !== undefined && last.type !== 'invoke' && last.timeNs < fromNs) return true;
    return isSurvived && !needingCalm.has(kind);
  };
}

/** Null if the disturbances may explain it. A stall and a failure to restart are found by waiting, and an invariant is not. */
export function unexplainedFailure(
  failure: InternalFailure | null,
  run: DisturbedRun,
): InternalFailure | null {
  if (failure === null || failure.kind === stallKind || failure.kind === 'crash') return null;
  return failure.timeNs < spanOf(run.disturbances).fromNs || survivesAll(run) ? failure : null;
}

/** Without a verdict, the disturbance is all that is said: other findings would blame the program, or give wrong advice. */
export function withDisturbances(results: Results, disturbances: readonly Disturbance[]): Results {
  if (results.valid === 'unknown') {
    const { problem, failover: _f, situations: _s, testEnding: _e, traffic: _t, ...rest } = results;
    const gap = gapOf(disturbances);
    const reasons = [phraseOf(gap, gap.text)];
    const advice = message(gap.nodes ? 'disturbance.after-kill' : 'disturbance.after-pause');
    const warnings = [advice, ...killedAtStart(problem)];
    return withCoded({ ...rest, reasons, gaps: [gap], warnings, disturbances });
  }
  const note = message('disturbance.harmless', { what: describeDisturbances(disturbances) });
  const warnings = [note, ...phrasesOf(results, results.warnings)];
  return withCoded({ ...results, gaps: [], warnings, disturbances });
}

/** It quotes the node's output, which shows whether the program failed and its own script then sent the signal. */
function killedAtStart(problem: Problem | undefined): readonly Phrase[] {
  const isKilled = problem?.failure !== undefined && outsideSignalOf(problem.failure.ending) !== undefined;
  return isKilled ? [phraseOf(problem, problem.explanation)] : [];
}

function gapOf(disturbances: readonly Disturbance[]): Gap {
  const text = describeDisturbances(disturbances);
  const nodes = killedNodes(disturbances);
  return withCoded({ code: 'disturbed', owner: 'setup', text, ...(nodes.length > 0 && { nodes }) });
}

function survivesAll(run: DisturbedRun): boolean {
  // A database or a user's test makes no claim about a crash, except by accepting that fault.
  const isKillClaimed = run.config.system === undefined || run.config.faults.includes('kill');
  return run.disturbances.every(({ kind }) =>
    kind === 'suspended' ? claimsToSurvive(run, 'pause') : isKillClaimed && claimsToSurvive(run, 'kill'),
  );
}

/** From the earliest moment at which one may have begun, to the end of the last. */
function spanOf(disturbances: readonly Disturbance[]): { readonly fromNs: number; readonly toNs: number } {
  const spans = disturbances.map((each): readonly [number, number] => {
    if (each.kind === 'suspended') return [each.timeNs, each.timeNs + each.lengthMs * nsPerMs];
    return each.kind === 'node-killed' ? [each.timeNs - noticeNs, each.timeNs] : [-Infinity, Infinity];
  });
  return { fromNs: Math.min(...spans.map(([from]) => from)), toNs: Math.max(...spans.map(([, to]) => to)) };
}
