/**
 * The simulator refutes the guarantees that eventual does not claim. Session guarantees hold for clients that stay on
 * one node, although they are not claimed.
 */
import assert from 'node:assert/strict';
import { runTrial } from '../../../harness/campaign/trials/trial.ts';
import type { Campaign } from '../../../harness/campaign/trials/trialPlan.ts';
import { eventual } from '../../../nodes/eventual/model.ts';
import type { Guarantee } from '../../../harness/contract/guarantee.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { withModel } from '../withModel.ts';
import { timedCampaignOf } from '../../timedCampaign.ts';

const model = eventual as unknown as NodeModel;

function campaignOn(workload: string, more: Partial<CampaignOptions>): Campaign {
  return timedCampaignOf({ model: 'eventual', workload, timeLimit: 6, set: [], ...more });
}

const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

describe('guarantees that eventual does not claim', () => {
  for (const [workload, guarantee, explained] of [
    ['register', 'linearizable', /answered .* for k\d+|read of k\d+/],
    ['session', 'monotonic-reads', /process \d+ .*then read \d+ from x\d+/],
    ['session', 'read-your-writes', /process \d+ wrote \d+ to x\d+ .*, then read/],
    ['inventory', 'never-oversold', /p\d+/],
  ] as [string, Guarantee, RegExp][]) {
    it(`${guarantee} is refuted on ${workload}, within ten seeds`, () => {
      const campaign = campaignOn(workload, { guarantee });
      let explanation = 'not found';
      seeds.some((seed) => {
        const trial = runTrial(campaign, seed);
        if (trial.kind === guarantee) explanation = trial.explanation;
        return trial.kind === guarantee;
      });
      assert.match(explanation, explained);
    });
  }

  it('the session guarantees still hold for clients that stay on one node', () => {
    const sticky: NodeModel = {
      ...model,
      claim: (options) => ({
        ...model.claim(options),
        guarantees: ['read-your-writes', 'monotonic-reads', 'monotonic-writes', 'writes-follow-reads'],
        sessions: 'one-node',
      }),
    };
    for (const sync of ['full', 'digest']) {
      const campaign = withModel(campaignOn('session', { set: [`sync=${sync}`] }), sticky);
      for (const seed of seeds.slice(0, 5)) {
        const { kind, explanation } = runTrial(campaign, seed);
        assert.equal(kind, null, `seed ${seed}: ${explanation}`);
      }
    }
  });
});
