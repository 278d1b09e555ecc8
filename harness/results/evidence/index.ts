/**
 * Decides whether a pass was earned. Checkers only look for violations, and find none in a history that tested nothing.
 * Every command and the library therefore pass their plan through `requiringEvidence`. The gaps depend only on the
 * history and on what is stored with it, so checking a run folder again gives the run's verdict.
 */
import type { Checker } from '../../checkers/checker.ts';
import { doubtingRefusals, isExpectations } from '../../checkers/expectations.ts';
import { witnessesOf, type Witness } from '../../contract/evidence.ts';
import type { Guarantee } from '../../contract/guarantee.ts';
import { message, phraseOf } from '../../contract/messages/index.ts';
import type { Gap, Ledger, Sighting } from '../../contract/results.ts';
import { unknownVerdict } from '../../contract/verdict.ts';
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { inconclusive, type CheckPlan } from '../../verdict/checkPlan.ts';
import { implies } from '../../verdict/levels.ts';
import { withAdvice } from './advice.ts';
import { injectedFaults, witnessesOfFault } from './faults.ts';
import { unmet } from './ledger.ts';
import { whyAvoided } from './links.ts';
import { faultEventsOf } from './nemesisEvents.ts';
import { doubtingAddresses } from './proxiedPorts.ts';
import { expectedRejections } from './rejections.ts';
import type { RunFacts, Scene } from './scene.ts';
import { stats, statsExcusing } from './successes.ts';
import { withoutFinalReads } from './unsettled.ts';
import { needOf, observers, witnesses, witnessesOfRun } from './witnesses.ts';

export interface PlanWithEvidence extends CheckPlan {
  readonly gaps: readonly Gap[];
  /** Has every witness that the run, its faults or its deciding checkers need. */
  readonly ledger: Ledger;
}

/** The plan, with the history's gaps. It can still find a violation, but cannot pass if there is a gap. O(events). */
export function requiringEvidence(
  plan: CheckPlan,
  history: History,
  spec: SequentialSpec | undefined,
  run?: RunFacts,
): PlanWithEvidence {
  const scene = sceneOf(plan, history, spec, run);
  const needed = neededIn(scene);
  const ledger = ledgerOf(scene, needed);
  // A system need not restart after a crash that it does not claim to survive, but that still explains other gaps.
  const found = gapsIn(scene, needed).length === 0 ? [] : gapsIn(scene, [...needed, 'restart']);
  const gaps = run === undefined ? found : withAdvice(found, run);
  if (run?.workload?.isTestFunction)
    return {
      ...plan,
      always: doubtingAddresses(doubtedAfterBypass(plan.always, scene), scene),
      gaps,
      ledger,
    };
  // If nothing at all succeeded, every checker says so itself.
  if (!history.operations.outcome.includes(okOutcome)) return { ...plan, gaps, ledger };
  const unfinished = run?.interrupted === true ? message('run-interrupted') : run?.abandoned;
  const excusing = { ...plan, always: plan.always.map((checker) => withExcuses(checker, scene)) };
  const settled = unfinished === undefined ? excusing : withoutFinalReads(excusing, unfinished);
  return { ...settled, checkerOf: (level) => weakened(settled, level, scene).checkerOf(level), gaps, ledger };
}

/** The checker, without the accusations that the scene explains. A node that gets around a cut may rightly find a majority. */
function withExcuses(checker: Checker, { rejected, run }: Scene): Checker {
  if (checker === stats) return statsExcusing(rejected);
  const avoided = whyAvoided(run?.observed, 'partition');
  return isExpectations(checker) && avoided !== undefined ? doubtingRefusals(avoided) : checker;
}

/** Any assertion of a test function may rest on a partition. */
function doubtedAfterBypass(checkers: readonly Checker[], { run, events }: Scene): readonly Checker[] {
  const avoided = whyAvoided(run?.observed, 'partition');
  if (avoided === undefined || !injectedFaults(events).has('partition')) return checkers;
  const doubt = unknownVerdict(avoided);
  return checkers.map((checker) => ({ ...checker, check: () => doubt }));
}

function sceneOf(plan: CheckPlan, history: History, spec: Scene['spec'], run: Scene['run']): Scene {
  const found = new Map<Witness, readonly Sighting[]>();
  const sightingsOf = (witness: Witness): readonly Sighting[] => {
    if (!found.has(witness)) found.set(witness, observers[witness].observe(scene));
    return found.get(witness)!;
  };
  const events = run === undefined ? [] : faultEventsOf(history);
  const rejected = expectedRejections({ plan, history, spec, run });
  const scene: Scene = { plan, history, spec, run, events, rejected, sightingsOf };
  return scene;
}

function neededIn(scene: Scene): readonly Witness[] {
  const { plan, events } = scene;
  const checkers = [...plan.always, ...plan.levels.flatMap((level) => plan.checkerOf(level) ?? [])];
  return [
    ...witnessesOfRun(scene),
    ...[...injectedFaults(events)].flatMap(witnessesOfFault),
    ...checkers.flatMap(({ evidence }) => witnessesOf(evidence)),
  ];
}

function ledgerOf({ sightingsOf }: Scene, needed: readonly Witness[]): Ledger {
  return Object.fromEntries(needed.map((witness) => [witness, sightingsOf(witness)]));
}

function gapsIn(scene: Scene, needed: readonly Witness[]): readonly Gap[] {
  const isLeftToCampaign = (witness: Witness): boolean =>
    scene.run?.inCampaign === true && observers[witness].isPooled === true;
  const own = witnesses.filter((witness) => needed.includes(witness) && !isLeftToCampaign(witness));
  const ledger = ledgerOf(scene, own);
  const specific = unmet(own.filter((witness) => witness !== 'service').map(needOf), ledger);
  // Any other gap of the program says better what it did not serve.
  return specific.some(({ owner }) => owner === 'program') ? specific : unmet(own.map(needOf), ledger);
}

/**
 * A level is not reported as held without the witnesses of its checker, even if nobody claimed it. Final reads matter only
 * to a level which says that acknowledged data survived.
 */
function weakened(plan: CheckPlan, level: Guarantee, scene: Scene): CheckPlan {
  const checker = plan.checkerOf(level);
  if (checker === null) return plan;
  const needed = witnessesOf(checker.evidence).filter(
    (witness) => witness !== 'final-read' || implies(level, 'no-lost-writes'),
  );
  const [gap] = gapsIn(scene, needed);
  return gap === undefined ? plan : inconclusive(plan, phraseOf(gap, gap.text));
}
