/**
 * Pins the traces of two seeds per profile, so that a seed that a user has noted keeps producing the same run. A commit that
 * deliberately changes a protocol, a random draw or a text recorded in histories updates the hash and says why.
 */
import assert from 'node:assert/strict';
import { campaignOf } from '../../../../../harness/engine/sim/campaign.ts';
import { Tally } from '../../../../../harness/engine/sim/trials/tally.ts';
import { runTrial } from '../../../../../harness/engine/sim/trials/trial.ts';

const pinned = {
  raft: 'eb9d80c716f244a2',
  'leader-follower': '25e8f89262427327',
  quorum: 'd198f6a81f1a1613',
  eventual: '7c484a0f3c9f728b',
  crdt: '54f6cb2e1da84310',
  causal: '6b8a5749d21ade49',
};
const firstSeed = 100;
const seeds = 12;

describe('seeds of earlier releases', () => {
  for (const [model, hash] of Object.entries(pinned))
    it(`reproduce the same runs of ${model}`, () => {
      const all = campaignOf({ model, set: [], timeLimit: 8 });
      // A seed's command names its profile, so later profiles may join the rotation.
      const campaign = { ...all, profiles: all.profiles.filter(({ name }) => name !== 'messages') };
      const tally = new Tally();
      for (let at = 0; at < seeds; at++) tally.add(runTrial(campaign, firstSeed + at));
      assert.equal(tally.summary().hash, hash);
    });
});
