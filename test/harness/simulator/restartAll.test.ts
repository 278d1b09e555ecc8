/**
 * Only disks survive the fault `restart-all`, so it exposes a store that does not persist, and passes a correct one.
 */
import assert from 'node:assert/strict';
import { campaignOf, type CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { runTrial, type Trial } from '../../../harness/campaign/trials/trial.ts';

function trials(flags: Partial<CampaignOptions>, seeds: readonly number[]): readonly Trial[] {
  const campaign = campaignOf({ model: 'raft', set: [], timeLimit: 3, faults: 'restart-all', ...flags });
  return seeds.map((seed) => runTrial(campaign, seed));
}

describe('restart-all in the simulator', () => {
  const seeds = [1, 2, 3];

  for (const model of ['raft', 'leader-follower', 'quorum', 'eventual', 'causal', 'crdt']) {
    it(`${model} recovers from its disks`, () => {
      for (const { kind, explanation } of trials({ model }, seeds)) assert.equal(kind, null, explanation);
    });
  }

  it('exposes a log that is not persisted', () => {
    const kinds = trials({ bug: 'log-not-persisted' }, seeds).map(({ kind }) => kind);
    assert(kinds.some((kind) => kind !== null));
  });
});
