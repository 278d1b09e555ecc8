/**
 * Runs the seeds of a campaign in the test's own process. A worker spends a second on starting, and several more before its code
 * is optimised. Use `simulate` for what a campaign adds to its seeds: the first check of a program, a seed for failover, and storing.
 */
import type { EventEmitter } from 'node:events';
import type { CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { asOpeningTest, openingTestsOf } from '../../../harness/campaign/openingTests.ts';
import { simResultOf, summaryOf, type SimResult } from '../../../harness/campaign/result.ts';
import { runSeed } from '../../../harness/campaign/runSeed.ts';
import { referenceSubject, type SimSubject } from '../../../harness/campaign/serve.ts';
import { runSetupOf, type Trial } from '../../../harness/campaign/trials/trial.ts';
import type { TrialPlan } from '../../../harness/campaign/trials/trialPlan.ts';
import { openCampaign } from '../../../harness/campaign/workers.ts';
import { rosterOf } from '../../../harness/contract/roster.ts';
import { runnerOf } from '../../../harness/engine/planned.ts';
import { ProgramSimulator } from '../../../harness/guests/simulateProgram.ts';
import type { Simulated } from '../../../harness/simulator/simulation.ts';
import type { Trace } from '../../../harness/simulator/trace.ts';

interface Seeds {
  /** The first. */
  readonly seed: number;
  readonly seeds: number;
}

export type InProcessOptions = Partial<CampaignOptions> & Seeds;

/** Runs each of a program's directed tests that `choose` keeps, as its default campaign would. */
export async function openingTestsInProcess(
  flags: Partial<CampaignOptions>,
  seed: number,
  choose: (tests: readonly string[]) => readonly string[],
): Promise<SimResult> {
  const { campaign, options, program } = await openCampaign(flags);
  const simulator = new ProgramSimulator(program!);
  const simulate = (plan: TrialPlan): Promise<Simulated> => simulatePlanOn(simulator, plan);
  const tests = [...openingTestsOf(campaign, options, { first: seed, count: 2 }).values()].flat();
  const trials: Trial[] = [];
  try {
    for (const test of choose(tests))
      trials.push(
        asOpeningTest(await runSeed({ campaign: { ...campaign, test }, options, simulate }, seed), test),
      );
  } finally {
    await simulator.close();
  }
  return simResultOf(summaryOf(trials), 0, options);
}

/** For a reference model, or a program without a build. Nothing stops a program that loops. */
export async function simulateInProcess({ seed, seeds, ...flags }: InProcessOptions): Promise<SimResult> {
  const { campaign, options, program } = await openCampaign(flags);
  if (program === undefined) return runSeeds(await referenceSubject(options), { seed, seeds });
  const simulator = new ProgramSimulator(program);
  try {
    const simulate = (plan: TrialPlan): Promise<Simulated> => simulatePlanOn(simulator, plan);
    return await runSeeds({ campaign, options, simulate }, { seed, seeds });
  } finally {
    await simulator.close();
  }
}

export async function simulatePlanOn(
  simulator: ProgramSimulator,
  plan: TrialPlan,
  trace?: Trace,
): Promise<Simulated> {
  const { model, config } = plan;
  const nodes = rosterOf(model, config.options, config.nodes).all;
  const setup = runSetupOf(plan, runnerOf(plan, { sampling: 'reported' }));
  const resumptions = uncaughtEvents.map(suspendListeners);
  try {
    return await simulator.simulate(config, nodes, { ...setup, trace });
  } finally {
    for (const resume of resumptions) resume();
  }
}

/** The simulator gives these to the guest that caused them. Mocha would fail the test as well. */
const uncaughtEvents = ['uncaughtException', 'unhandledRejection'];

/** Returns the function that puts them back. */
function suspendListeners(event: string): () => void {
  const emitter: EventEmitter = process;
  const listeners = emitter.listeners(event) as (() => void)[];
  emitter.removeAllListeners(event);
  return () => listeners.forEach((listener) => emitter.on(event, listener));
}

async function runSeeds(subject: SimSubject, { seed, seeds }: Seeds): Promise<SimResult> {
  const trials: Trial[] = [];
  for (let at = 0; at < seeds; at++) trials.push(await runSeed(subject, seed + at));
  return simResultOf(summaryOf(trials), 0, subject.options);
}
