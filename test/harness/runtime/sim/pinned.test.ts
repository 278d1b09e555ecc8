/**
 * A seed that somebody noted goes on showing what it showed: the traces of these seeds are pinned, two of each profile. Who
 * changes a protocol, a draw or a text that stands in histories on purpose says so in the commit, with the new hash.
 */
import assert from 'node:assert/strict';
import { campaignOf } from '../../../../harness/engine/sim/campaign.ts';
import { Tally } from '../../../../harness/runtime/sim/summary.ts';
import { runTrial } from '../../../../harness/runtime/sim/trial.ts';

const pinned = {
  raft: 'c869030e21038d39',
  'leader-follower': '90920e9c508da215',
  quorum: 'a63935125f7faa47',
  eventual: '7c484a0f3c9f728b',
  crdt: 'b1c8d0dedfb16f09',
  causal: '6b8a5749d21ade49',
};
const firstSeed = 100;
const seeds = 12;

describe('seeds of earlier releases', () => {
  for (const [model, hash] of Object.entries(pinned))
    it(`play the same runs of ${model}`, () => {
      const campaign = campaignOf({ model, set: [], timeLimit: 8 });
      const tally = new Tally();
      for (let at = 0; at < seeds; at++) tally.add(runTrial(campaign, firstSeed + at));
      assert.equal(tally.summary().hash, hash);
    });
});
