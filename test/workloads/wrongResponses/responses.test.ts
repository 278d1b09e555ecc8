/** Runs every cell of the table of wrong responses in the simulator, all in this process. */
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { summaryOf } from '../../../harness/campaign/result.ts';
import type { Summary } from '../../../harness/campaign/trials/tally.ts';
import { trialOf, type Trial } from '../../../harness/campaign/trials/trial.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { openCampaign } from '../../../harness/campaign/workers.ts';
import { javascript } from '../../../harness/guests/javascript/language.ts';
import type { Language } from '../../../harness/guests/machine.ts';
import { ProgramSimulator } from '../../../harness/guests/simulateProgram.ts';
import { simulatePlanOn } from '../../harness/campaign/inProcess.ts';
import { cells, type Cell } from './table.ts';

/** The length of each seed. Most lies show in the first. */
const secondsBySeed = [1, 3, 3, 3];
const settings = {
  submission: 'test/workloads/wrongResponses/server',
  faults: 'none',
  rate: 150,
  concurrency: 4,
};

let server: ReturnType<Language['load']> | undefined;

/** The cells differ only in the server's environment, so they share its compiled code. */
function loadNode(): ReturnType<Language['load']> {
  const folder = resolve(settings.submission);
  return (server ??= javascript.load(resolve(folder, 'server.mjs'), {
    command: ['node', 'server.mjs'],
    folder,
    env: {},
  }));
}

/** A campaign that ends as soon as `isEnough`. */
async function campaignOn(
  { model, workload, env }: Pick<Cell, 'model' | 'workload' | 'env'>,
  isEnough: (summary: Summary) => boolean = () => true,
): Promise<Summary> {
  const rules = JSON.stringify({ model, env });
  const { campaign, program } = await openCampaign({ ...settings, workload, rules });
  const simulator = new ProgramSimulator({ ...program!, loadNode });
  const trials: Trial[] = [];
  try {
    for (const [seed, timeLimit] of secondsBySeed.entries()) {
      const plan = planTrial({ ...campaign, settings: { ...campaign.settings, timeLimit } }, seed);
      trials.push(trialOf(plan, await simulatePlanOn(simulator, plan)));
      if (isEnough(summaryOf(trials))) break;
    }
    return summaryOf(trials);
  } finally {
    await simulator.close();
  }
}

/** The warnings of the truthful server, by model and workload. It has to pass. */
const usualWarnings = new Map<string, readonly string[]>();

async function usualWarningsOf({ model, workload }: Cell): Promise<readonly string[]> {
  const name = `${model} ${workload}`;
  if (!usualWarnings.has(name)) {
    const summary = await campaignOn({ model, workload, env: {} });
    assert.equal(summary.valid, true, `the truthful server did not pass: ${describeResult(summary)}`);
    usualWarnings.set(name, summary.caveats);
  }
  return usualWarnings.get(name)!;
}

function describeResult({ failures, firstUnknown, gaps }: Summary): string {
  return failures[0]?.explanation ?? firstUnknown?.reason ?? gaps[0]?.text ?? 'it passed';
}

describe('a server with one kind of wrong response', () => {
  for (const cell of cells) {
    const { model, workload, action, lie, expected } = cell;
    it(`${model} ${workload} ${action}:${lie} is ${expected}`, async () => {
      const usual = await usualWarningsOf(cell);
      const hasShown = ({ valid, caveats }: Summary): boolean =>
        valid !== true || (expected === 'mentioned' && caveats.some((caveat) => !usual.includes(caveat)));
      const summary = await campaignOn(cell, hasShown);
      // A server that crashes has not told its lie.
      assert.notEqual(summary.failures[0]?.kind, 'crash', describeResult(summary));
      const mustShow = expected !== 'harmless';
      assert.equal(hasShown(summary), mustShow, describeResult(summary));
    }).timeout(60_000);
  }
});
