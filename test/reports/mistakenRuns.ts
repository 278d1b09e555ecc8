/** Records failing runs of systems with one known mistake. No invariant is checked, so only clients notice it. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { withDefaults } from '../../harness/campaign/campaign.ts';
import { record, referenceSubject, shrinkRun } from '../../harness/campaign/serve.ts';
import { planScenario, recordSeed } from '../../harness/campaign/trials/scenario.ts';
import { simulatePlan, trialOf } from '../../harness/campaign/trials/trial.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import { resultsOf } from '../../harness/engine/results.ts';
import { writeVariant, type Variant } from '../../harness/grading/catalogue/variant.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { withoutInvariants } from '../../harness/simulator/invariants.ts';
import { readConfig, readResults, runPaths } from '../../harness/store/runFolder.ts';
import { storedText } from '../../harness/store/storedFile.ts';
import { models } from '../../nodes/index.ts';
import { plantableBugs } from '../../nodes/kernel/processConfig.ts';
import { runCommand } from '../command.ts';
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
  const recorded = recordSeed(subject.campaign, seed);
  const original = await subject.simulate(recorded.plan);
  if (!trialOf(recorded.plan, original).isSeenByClients) return undefined;
  const scenario = await shrinkRun(subject, recorded, original, { attempts: 0, steps: 0 });
  const run = await record(subject, scenario);
  const { inCampaign: _, ...plan } = planScenario(subject.campaign, scenario);
  const { history, config, messages, states, logs } = run;
  return { history, config, results: resultsOf(plan, run), trace: { messages, states, logs } };
}

/** Undefined if the program passes the directed test. */
export function runOfVariant(variant: Variant, test: string): Promise<Recorded | undefined> {
  return withTemporaryFolder('ordeal-variant-', async (parent) => {
    const out = join(parent, 'runs');
    const flags = ['--test', test, '--no-shrink', '--jobs', '1', '--out', out];
    const { code, stdout, stderr } = await runCommand(['sim', writeVariant(variant, parent), ...flags]);
    if (code === 0) return undefined;
    assert.equal(code, 1, stdout + stderr);
    const folder = join(out, 'latest');
    const paths = runPaths(folder);
    return {
      history: recordsIn(paths.history) as Op[],
      config: readConfig(folder),
      results: readResults(folder)!,
      trace: { messages: recordsIn(paths.messages) as MessageRecord[], states: [], logs: [] },
    };
  });
}

function recordsIn(file: string): unknown[] {
  const lines = storedText(file).split('\n');
  return lines.filter((line) => line !== '').map((line): unknown => JSON.parse(line));
}
