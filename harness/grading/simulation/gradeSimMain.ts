/**
 * The worker process that runs a grading's trials in virtual time. It also checks and stores them: the grader must stay idle,
 * because the lag of its event loop tells whether a real run was disturbed.
 */
import { readFileSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { HarnessError } from '../../contract/exit.ts';
import type { Results } from '../../contract/results.ts';
import { campaignOf, selectsProgram, withDefaults, type CampaignOptions } from '../../engine/sim/campaign.ts';
import { writeRunFolder } from '../../engine/sim/failureFolder.ts';
import { programSubject } from '../../engine/sim/programSubject.ts';
import { record, shrinkSeed, type SimSubject } from '../../engine/sim/serve.ts';
import { judgeTrial, prepareCampaign, simulatePlan } from '../../engine/sim/trials/trial.ts';
import { planTrial, type TrialPlan } from '../../engine/sim/trials/trialPlan.ts';
import { openCampaign } from '../../engine/sim/workers.ts';
import { serveTasks } from '../../engine/workerPool.ts';
import { withoutInvariants } from '../../runtime/sim/invariants.ts';
import type { Simulated } from '../../runtime/sim/simulation.ts';
import { runPaths } from '../../store/runFolder.ts';
import { explanations } from '../trials/explanations.ts';
import { simulatedOutcomeOf, stateEvidence } from '../trials/outcome.ts';
import type { SimFinding, SimTask } from './tasks.ts';

interface Opened {
  readonly subject: SimSubject;
  readonly options: CampaignOptions;
}

/** A quarter of what `sim` allows: a class has hundreds of failures, and the command in the report shrinks them further. */
const shrinkBudget = { attempts: 400, steps: 250_000 };
const noShrinking = { attempts: 0, steps: 0 };

const freeBytesMin = 16 * 2 ** 20;

/** By the options other than the test. */
const opened = new Map<string, Promise<Opened>>();

serveTasks(async (task: SimTask): Promise<SimFinding> => {
  const { test, ...given } = task.options;
  const key = JSON.stringify(given);
  if (!opened.has(key)) opened.set(key, open({ ...task, options: given }));
  const shared = await (opened.get(key) as Promise<Opened>);
  const subject = { ...shared.subject, campaign: { ...shared.subject.campaign, test } };
  const options = { ...shared.options, ...(test !== undefined && { test }) };
  const plan = planTrial(subject.campaign, task.seed);
  const simulated = await subject.simulate(plan);
  const finding = {
    ...findingOf(plan, simulated),
    options,
    profile: plan.simProfile.name,
    hash: simulated.hash,
  };
  if (task.storeIn === undefined) return finding;
  // Without a sandbox, a simulated Python program writes to the real disk.
  const { bavail, bsize } = statfsSync(tmpdir());
  if (bavail * bsize < freeBytesMin) throw new HarnessError("the grading machine's temporary folder is full");
  const budget = finding.outcome === 'violated' ? shrinkBudget : noShrinking;
  const run = await record(subject, await shrinkSeed(subject, task.seed, budget));
  const folder = await writeRunFolder(subject.campaign, options, run, { out: task.storeIn });
  const results = JSON.parse(readFileSync(runPaths(folder).results, 'utf8')) as Results;
  return { ...finding, ...explanations(folder, run.history, results, run), folder };
});

async function open({ options: given, folder, hidesState }: SimTask): Promise<Opened> {
  if (selectsProgram(given)) {
    const { options } = await openCampaign(given);
    return { options, subject: await programSubject(options, folder) };
  }
  // A reference model stands for a student's program, so it gets the short seeds of Python.
  const options = withDefaults({ ...given, isSlow: true });
  const campaign = campaignOf(options);
  await prepareCampaign(campaign);
  const subject: SimSubject<NodeModel> = {
    campaign,
    simulate: (plan, trace) =>
      simulatePlan(hidesState ? { ...plan, model: withoutInvariants(plan.model) } : plan, trace),
  };
  return { options, subject };
}

function findingOf(plan: TrialPlan, simulated: Simulated): Omit<SimFinding, 'options' | 'profile' | 'hash'> {
  const results = judgeTrial(plan, simulated);
  return { ...simulatedOutcomeOf(plan.config.test, results, simulated.history), ...stateEvidence(results) };
}
