import assert from 'node:assert/strict';
import { nodeIds } from '../../../../harness/base/ids.ts';
import { recordSeed } from '../../../../harness/campaign/trials/trialPlan.ts';
import { shrink } from '../../../../harness/campaign/trials/shrink.ts';
import { simulatePlan } from '../../../../harness/campaign/trials/trial.ts';
import { timedCampaignOf } from '../../../timedCampaign.ts';

/** The scenarios that are run if only the third of them fails. */
async function scenariosRun(patience: number): Promise<readonly string[]> {
  const { plan, scenarioOf } = recordSeed(timedCampaignOf({ model: 'quorum', set: [], timeLimit: 1 }), 1);
  const { history } = simulatePlan(plan);
  const run: string[] = [];
  await shrink(
    { scenario: scenarioOf(history), history },
    { sizes: [], entrances: nodeIds, isRoaming: false, keepsFinalReads: false },
    (scenario) => {
      run.push(JSON.stringify(scenario));
      return Promise.resolve({ hasFailed: run.length === 3, history, steps: 1 });
    },
    { attempts: 2000, steps: Infinity, patience },
  );
  return run;
}

describe('the runs of a shrink', () => {
  it('repeat no scenario that passed', async () => {
    const run = await scenariosRun(Infinity);
    assert.ok(run.length > 100);
    assert.equal(new Set(run).size, run.length);
  });

  it('end when patience runs out, which a failure renews', async () => {
    assert.equal((await scenariosRun(2)).length, 2);
    assert.equal((await scenariosRun(5)).length, 3 + 5);
  });
});
