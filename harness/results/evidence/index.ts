/**
 * Decides whether a pass was earned. Checkers only look for violations, and find none in a history that tested nothing.
 * Every command and the library therefore pass their plan through `requiringEvidence`. The gaps depend only on the
 * history and on what is stored with it, so checking a run folder again gives the run's verdict.
 */
import type { RunConfig } from '../../contract/config.ts';
import type { Guarantee } from '../../contract/guarantee.ts';
import { message, phraseOf, withCoded, type Phrase } from '../../contract/messages/index.ts';
import type { Gap } from '../../contract/results.ts';
import { claimsToSurvive, type Claimant } from '../../faults/survival.ts';
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { inconclusive, type CheckPlan } from '../../verdict/checkPlan.ts';
import { implies } from '../../verdict/levels.ts';
import { diskGap } from './disks.ts';
import { faultGap, injectedFaults } from './faults.ts';
import { finalGap } from './finals.ts';
import { memberGap } from './members.ts';
import { faultEventsOf } from './nemesisEvents.ts';
import { restartGap } from './restarts.ts';
import { silenceGap } from './silentNodes.ts';
import { situationGap } from './situation.ts';
import { blankGap, kindGap, roleGap, stats } from './successes.ts';
import { withoutFinalReads } from './unsettled.ts';
import { writeGap } from './writes.ts';

/** What is known about a history that Ordeal recorded. */
export interface RunFacts extends Claimant {
  readonly config: RunConfig;
  /** The run is one seed of many. Faults are then required of the whole campaign, not of this run. */
  readonly inCampaign?: true | undefined;
  /** Why the runtime gave the run up. */
  readonly abandoned?: Phrase | undefined;
  readonly interrupted?: boolean | undefined;
}

/** The plan, with the history's gaps. It can still find a violation, but cannot pass if there is a gap. O(events). */
export function requiringEvidence(
  plan: CheckPlan,
  history: History,
  spec: SequentialSpec | undefined,
  run?: RunFacts,
): CheckPlan {
  const gaps = gapsOf(plan, history, spec, run).filter((gap) => gap !== undefined);
  // If nothing at all succeeded, every checker says so itself.
  if (!history.operations.outcome.includes(okOutcome)) return { ...plan, gaps };
  const unfinished = run?.interrupted === true ? message('run-interrupted') : run?.abandoned;
  const weakened = gaps.reduce(
    (rest, gap) => inconclusive(rest, phraseOf(gap, gap.text), (level) => undermines(gap, level)),
    unfinished === undefined ? plan : withoutFinalReads(plan, unfinished),
  );
  return { ...weakened, gaps };
}

/** Causes come before their effects, because the first gap becomes the headline. */
function gapsOf(
  plan: CheckPlan,
  history: History,
  spec: SequentialSpec | undefined,
  run: RunFacts | undefined,
): readonly (Gap | undefined)[] {
  // A workload needs every operation that it generates. Another tool's history may have incidental ones.
  const unsuccessful = plan.always.includes(stats) ? kindGap(history) : roleGap(history, plan);
  if (run === undefined) return [unsuccessful];
  const events = faultEventsOf(history);
  const mustRecover = [...injectedFaults(events)].every((fault) => claimsToSurvive(run, fault));
  const comparesOwnReads = run.config.workload === 'custom' && plan.levels.includes('convergence');
  const gaps = [
    run.config.system === undefined ? undefined : memberGap(events),
    silenceGap(history, events),
    unsuccessful ?? (comparesOwnReads ? blankGap(history, plan.observers) : undefined),
    finalGap(history, events, spec),
    mustRecover ? writeGap(history, events, plan.observers) : undefined,
    situationGap(events),
    run.inCampaign ? undefined : faultGap(events, run.config.faults),
    diskGap(events),
  ];
  // A system need not restart after a crash that it does not claim to survive, but that still explains other gaps.
  const isRelevant = mustRecover || gaps.some((gap) => gap !== undefined);
  return [endGap(run), isRelevant ? restartGap(history, events) : undefined, ...gaps];
}

function endGap({ abandoned }: RunFacts): Gap | undefined {
  return abandoned === undefined ? undefined : withCoded({ code: 'no-end', text: abandoned });
}

/**
 * Whether a level holds only because of this gap. A search for an order ignores failed reads, so it cannot show that
 * acknowledged data survived. The other gaps limit what the run tested, not what its history shows.
 */
function undermines({ code }: Gap, level: Guarantee): boolean {
  return code === 'no-success' || (code === 'no-final' && implies(level, 'no-lost-writes'));
}
