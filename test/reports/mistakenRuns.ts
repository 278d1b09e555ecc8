/** Records failing runs of systems with one known mistake. No invariant is checked, so only clients notice it. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { deserialize } from 'node:v8';
import { withDefaults } from '../../harness/campaign/campaign.ts';
import { record, referenceSubject, shrinkRun, type SimSubject } from '../../harness/campaign/serve.ts';
import { planScenario } from '../../harness/campaign/trials/planScenario.ts';
import { recordSeed } from '../../harness/campaign/trials/trialPlan.ts';
import { simulatePlan, trialOf } from '../../harness/campaign/trials/trial.ts';
import { resultsOf } from '../../harness/engine/results.ts';
import { writeVariant, type Variant } from '../../harness/grading/catalogue/variant.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { withoutInvariants } from '../../harness/simulator/invariants.ts';
import { models } from '../../nodes/index.ts';
import { plantableBugs } from '../../nodes/kernel/processConfig.ts';
import type { Recorded } from './acceptableCauses.ts';

/** Undefined if clients saw nothing wrong with this seed. */
export async function runOfBug(model: string, bug: string, seed: number): Promise<Recorded | undefined> {
  const known = models.find(({ name }) => name === model)!;
  const { needs = {}, options } = plantableBugs(known).find(({ name }) => name === bug)!;
  const needed = Object.entries(needs.options ?? {}).map(([name, values]) => [name, values[0]] as const);
  // A bug of the proxies may name an option that only one of their models has.
  const set = Object.entries({ ...Object.fromEntries(needed), ...options })
    .filter(([name]) => known.options.some((option) => option.name === name))
    .map((pair) => pair.join('='));
  const workload = needs.workload === undefined ? {} : { workload: needs.workload };
  const checked = await referenceSubject(withDefaults({ model, bug, set, ...workload, timeLimit: 3 }));
  const subject: typeof checked = {
    ...checked,
    simulate: (plan, trace) =>
      Promise.resolve(simulatePlan({ ...plan, model: withoutInvariants(plan.model) }, trace)),
  };
  return failingRun(subject, seed);
}

/** The whole record of a seed's run. Undefined if clients saw nothing wrong. */
export async function failingRun(subject: SimSubject, seed: number): Promise<Recorded | undefined> {
  const recorded = recordSeed(subject.campaign, seed);
  const original = await subject.simulate(recorded.plan);
  if (!trialOf(recorded.plan, original).isSeenByClients) return undefined;
  const scenario = await shrinkRun(subject, recorded, original, { attempts: 0, steps: 0 });
  const run = await record(subject, scenario);
  const { inCampaign: _, ...plan } = planScenario(subject.campaign, scenario);
  const { history, config, messages, states, logs } = run;
  return { history, config, results: resultsOf(plan, run), trace: { messages, states, logs } };
}

/** A program's folder, its directed test, and the file that gets the run. */
export type Job = Readonly<Record<'submission' | 'test' | 'out', string>>;

/** One run for each program, or undefined where clients saw nothing wrong in its directed test. */
export function runsOfVariants(
  tested: readonly (readonly [variant: Variant, test: string])[],
): Promise<readonly (Recorded | undefined)[]> {
  return withTemporaryFolder('ordeal-variant-', async (parent) => {
    const jobs = tested.map(([variant, test], at): Job => ({
      submission: writeVariant(variant, parent),
      test,
      out: join(parent, `run-${at}`),
    }));
    const loader = new URL('../../harness/build/loader.js', import.meta.url).href;
    const script = join(import.meta.dirname, 'recordPrograms.ts');
    await promisify(execFile)(process.execPath, ['--import', loader, script, JSON.stringify(jobs)]);
    return jobs.map(({ out }) => deserialize(readFileSync(out)) as Recorded | undefined);
  });
}
