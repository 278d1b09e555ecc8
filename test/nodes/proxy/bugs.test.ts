/**
 * Simulates proxies in front of both log-based models. Every read mode upholds its claim, and unclaimed guarantees
 * are refuted. The planted bugs are in ../pinnedBugs.ts.
 */
import assert from 'node:assert/strict';
import type { CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { runTrial, type Trial } from '../../../harness/campaign/trials/trial.ts';
import type { Campaign } from '../../../harness/campaign/trials/trialPlan.ts';
import { timedCampaignOf } from '../../timedCampaign.ts';

function campaign(flags: Partial<CampaignOptions>): Campaign {
  return timedCampaignOf({ model: 'raft', timeLimit: 4, ...flags, set: ['proxy=on', ...(flags.set ?? [])] });
}

function firstFailure(what: Campaign, seeds: number): Trial | null {
  for (let seed = 1; seed <= seeds; seed++) {
    const trial = runTrial(what, seed);
    if (trial.kind !== null) return trial;
  }
  return null;
}

const failover = 'failover=highest-log';

describe('proxies', () => {
  it('must be enabled to plant a proxy bug', () => {
    assert.throws(
      () => timedCampaignOf({ model: 'raft', set: [], timeLimit: 4, bug: 'retries-unsafe' }),
      /proxy=on/,
    );
  });

  for (const [model, set] of [
    ['raft', 'reads=follower'],
    ['leader-follower', 'reads=any'],
  ] as const) {
    it(`are not linearizable with ${set} on ${model}`, () => {
      const flags = { model, set: [set], guarantee: 'linearizable' };
      assert.equal(firstFailure(campaign(flags), 10)?.kind, 'linearizable');
    });
  }

  for (const [model, ...set] of [
    ['raft', 'proxyReads=follower'],
    ['raft', 'proxyReads=follower', 'reads=lease'],
    ['raft', 'proxyReads=leader'],
    ['raft', 'proxyReads=quorum'],
    ['raft', 'reads=follower'],
    ['leader-follower', 'proxyReads=follower'],
    ['leader-follower', 'proxyReads=quorum', failover],
    ['leader-follower', 'proxyReads=leader', failover],
    ['leader-follower', 'proxyReads=quorum'],
  ]) {
    it(`uphold the claims of ${model} with ${set.join(', ')}`, () => {
      const failure = firstFailure(campaign({ ...(model && { model }), set }), 3);
      assert.equal(failure, null, failure?.explanation);
    });
  }
});
