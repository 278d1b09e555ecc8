import assert from 'node:assert/strict';
import type { OptionValues } from '../../../harness/contract/system.ts';
import { campaignOf, type CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { runTrial, simulatePlan } from '../../../harness/campaign/trials/trial.ts';
import { planTrial, type Campaign } from '../../../harness/campaign/trials/trialPlan.ts';
import { Trace } from '../../../harness/simulator/trace.ts';
import { raft } from '../../../nodes/raft/model.ts';

const sized = (options: OptionValues, nodes: number): OptionValues => raft.sized?.(options, nodes) ?? {};

function campaign(set: string, more: Partial<CampaignOptions> = {}): Campaign {
  return campaignOf({ model: 'raft', set: set.split(' '), timeLimit: 4, ...more });
}

/** The kind of the first failure, or null. */
function failureOf(set: string, seeds: number): string | null {
  const planned = campaign(set, { guarantee: 'linearizable' });
  for (let seed = 1; seed <= seeds; seed++) {
    const { kind } = runTrial(planned, seed);
    if (kind !== null) return kind;
  }
  return null;
}

describe('raft: separate election and commit quorums', () => {
  it('claims something only if an election quorum intersects every quorum', () => {
    const sizes = [1, 2, 3, 4];
    const claiming = sizes.flatMap((electionQuorum) =>
      sizes
        .filter(
          (commitQuorum) => raft.claim(sized({ electionQuorum, commitQuorum }, 4)).guarantees.length > 0,
        )
        .map((commitQuorum) => `${electionQuorum}+${commitQuorum}`),
    );
    assert.deepEqual(claiming, ['3+2', '3+3', '3+4', '4+1', '4+2', '4+3', '4+4']);
  });

  it('defaults to the smallest safe election quorum', () => {
    const sizes = [1, 2, 3, 4, 5].map((commitQuorum) => sized({ commitQuorum }, 5)['electionQuorum']);
    assert.deepEqual(sizes, [5, 4, 3, 3, 3]);
  });

  it('loses committed entries if the two kinds need not intersect', () => {
    assert.equal(failureOf('electionQuorum=3 commitQuorum=2', 20), 'leader-completeness');
  });

  it('elects two leaders in a term without a majority, although the two kinds intersect', () => {
    assert.equal(failureOf('electionQuorum=2 commitQuorum=4', 20), 'election-safety');
  });

  for (const set of [
    'commitQuorum=2',
    'commitQuorum=1 reads=lease',
    'commitQuorum=2 proxy=on proxyReads=quorum',
  ])
    it(`keeps its claim with ${set}`, () => {
      assert.equal(failureOf(set, 4), null);
    });

  it('refuses directed tests, which expect majorities', () => {
    assert.throws(
      () => planTrial({ ...campaign('commitQuorum=2'), test: 'minority-of-two' }, 1),
      /omit --test/,
    );
  });

  it('refuses what does not fit the cluster', () => {
    assert.throws(() => campaign('commitQuorum=6'), /only 5 nodes/);
    assert.throws(() => campaign('electionQuorum=2.5'), /whole number/);
    assert.throws(() => campaign('firstLeader=n6'), /only 5 nodes/);
    assert.throws(() => campaign('commitQuorum=2', { faults: 'membership' }), /membership is fixed/);
  });
});

describe('raft: firstLeader', () => {
  it('wins the first election, even from the farthest region', () => {
    const world = {
      latency: 'wan:ireland,frankfurt,tokyo',
      nodes: 3,
      faults: 'none',
      profile: 'partition',
      rate: 1,
    };
    const planned = campaign('firstLeader=n3 electionTimeoutMs=300', world);
    for (let seed = 1; seed <= 8; seed++) {
      const trace = new Trace(raft.describe);
      simulatePlan(planTrial(planned, seed), trace);
      const elected = trace.recorded().logs.filter(({ text }) => text.includes('elected by'));
      assert.deepEqual(
        elected.map(({ node }) => node),
        ['n3'],
        `seed ${seed}`,
      );
    }
  });
});
