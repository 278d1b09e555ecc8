/**
 * The simulator refutes the guarantees that leader-follower does not claim. Its planted bugs are in ../pinnedBugs.ts.
 */
import assert from 'node:assert/strict';
import type { CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { runTrial, type Trial } from '../../../harness/campaign/trials/trial.ts';
import type { Campaign } from '../../../harness/campaign/trials/trialPlan.ts';
import { timedCampaignOf } from '../../timedCampaign.ts';

const failover = 'failover=highest-log';

function campaign(flags: Partial<CampaignOptions>): Campaign {
  return timedCampaignOf({ model: 'leader-follower', set: [], timeLimit: 5, ...flags });
}

/** The first failing trial among the first `seeds` seeds, or null. */
function firstFailure(what: Campaign, seeds: number): Trial | null {
  for (let seed = 1; seed <= seeds; seed++) {
    const trial = runTrial(what, seed);
    if (trial.kind !== null) return trial;
  }
  return null;
}

describe('guarantees that leader-follower does not claim', () => {
  for (const [guarantee, flags] of [
    ['linearizable', { set: ['reads=any'] }],
    ['read-your-writes', { set: ['reads=any'] }],
    [
      'no-lost-writes',
      { set: [failover, 'ack=1'], nodes: 5, workload: 'append', profile: 'partition', timeLimit: 8 },
    ],
  ] as [string, Partial<CampaignOptions>][]) {
    it(`${guarantee} is violated with ${flags.set?.join(', ') ?? ''}`, () => {
      assert.equal(firstFailure(campaign({ ...flags, guarantee }), 10)?.kind, guarantee);
    });
  }

  it('losing the leader permanently loses acknowledged writes with ack=1, but not with ack=majority', () => {
    const flags = {
      nodes: 5,
      concurrency: 10,
      rate: 500,
      workload: 'append',
      guarantee: 'no-lost-writes',
      schedule: 'test/samples/leader-lost-for-good.json',
      profile: 'partition',
    };
    const lost = runTrial(campaign({ ...flags, set: [failover, 'ack=1'] }), 1);
    assert.equal(lost.kind, 'no-lost-writes');
    assert.match(lost.explanation, /was acknowledged, but after the last update/);
    const kept = runTrial(campaign({ ...flags, set: [failover, 'ack=majority'] }), 1);
    assert.equal(kept.kind, null, kept.explanation);
  });
});
