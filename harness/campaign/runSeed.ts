/** Runs one seed of a campaign in a worker, as often as its verdict needs. */
import { stallKind } from '../contract/results.ts';
import type { Simulated } from '../simulator/simulation.ts';
import type { RepeatedFailures } from './repeatedFailures.ts';
import { sizedFor } from './sizes.ts';
import type { SimSubject } from './subject.ts';
import { shapeOf, unproven } from './stallSearch.ts';
import { trialOf, type StallShape, type Trial } from './trials/trial.ts';
import { hurried, planTrial, type TrialPlan } from './trials/trialPlan.ts';
import { unrepeatedTrial } from './unrepeated.ts';

interface Ran {
  readonly plan: TrialPlan;
  readonly simulated: Simulated;
  readonly trial: Trial;
}

/**
 * With `proven`, it searches for stalls as stallSearch.ts says. Without, it has the full limit from the start.
 *
 * A failing seed runs again, to show that its command reproduces it, unless `earlier` failures cover it.
 */
export async function runSeed(
  usual: SimSubject,
  seed: number,
  proven?: readonly StallShape[],
  earlier?: RepeatedFailures,
): Promise<Trial> {
  const { subject, annotated } = await sizedFor(usual, seed);
  return annotated(await runToVerdict(subject, seed, proven, earlier));
}

async function runToVerdict(
  subject: SimSubject,
  seed: number,
  proven: readonly StallShape[] | undefined,
  earlier: RepeatedFailures | undefined,
): Promise<Trial> {
  const plan = planTrial(subject.campaign, seed);
  const first = await run(subject, proven === undefined ? plan : hurried(plan));
  const { stall } = first.simulated;
  if (proven === undefined || stall === undefined) return repeatable(subject, first, earlier);
  const shape = shapeOf(stall);
  const isOnlyStalled = first.trial.kind === stallKind && first.trial.others === undefined;
  if (isOnlyStalled && proven.includes(shape)) return unproven(first.trial);
  const full = await run(subject, plan);
  const isProven = full.trial.kind === stallKind && shapeOf(full.simulated.stall ?? stall) === shape;
  // A suspect may be taken back, so it must not cover later seeds.
  const counted = isOnlyStalled ? undefined : earlier;
  // A proven stall has shown twice already, so the shorter run is the one to repeat.
  const trial = await repeatable(subject, full, counted, isProven ? first : full);
  if (!isOnlyStalled) return trial;
  return { ...trial, suspicion: { shape, isProven, unproven: unproven(first.trial) } };
}

async function run(subject: SimSubject, plan: TrialPlan): Promise<Ran> {
  const { statements, ...simulated } = await subject.simulate(plan);
  return { plan, simulated, trial: { ...trialOf(plan, simulated), ...(statements && { statements }) } };
}

/** The trial, with a caveat if it failed and `repeated` gives another run the second time. */
async function repeatable(
  subject: SimSubject,
  ran: Ran,
  earlier: RepeatedFailures | undefined,
  repeated = ran,
): Promise<Trial> {
  const { trial, simulated } = ran;
  // Reference models are deterministic by construction. A program may have found a way around the virtual machine.
  if (trial.kind === null || subject.campaign.target.isSimulatable) return trial;
  if (earlier?.covers(trial) === true) return trial;
  if ((await subject.simulate(repeated.plan)).hash === repeated.trial.hash) {
    earlier?.add(trial);
    return trial;
  }
  subject.onUnrepeated?.(ran.plan, simulated);
  return unrepeatedTrial(trial);
}
