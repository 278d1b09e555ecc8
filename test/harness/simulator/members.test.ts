/** Random membership changes: a correct Raft passes, and one that allows two changes at once is caught. */
import assert from 'node:assert/strict';
import type { CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { profileOf } from '../../../harness/campaign/trials/drawSeed.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { runTrial, simulatePlan, type Trial } from '../../../harness/campaign/trials/trial.ts';
import { timedCampaignOf } from '../../timedCampaign.ts';

const members: CampaignOptions = { model: 'raft', set: [], profile: 'members', timeLimit: 8 };

function trials(flags: Partial<CampaignOptions>, seeds: readonly number[]): readonly Trial[] {
  const campaign = timedCampaignOf({ ...members, ...flags });
  return seeds.map((seed) => runTrial(campaign, seed));
}

describe('random membership changes', () => {
  const revealing = [2, 12];

  it('leave a correct raft clean', () => {
    for (const { kind, explanation } of trials({}, revealing)) assert.equal(kind, null, explanation);
  });

  it('expose the bug two-changes-at-once', () => {
    const kinds = trials({ bug: 'two-changes-at-once' }, revealing).map(({ kind }) => kind);
    assert(
      kinds.some((kind) => kind === 'leader-completeness' || kind === 'election-safety'),
      kinds.join(),
    );
  });

  for (const reads of ['lease', 'leader', 'follower']) {
    it(`leave raft with reads=${reads} clean, also when disks are lost`, () => {
      const flags = { set: [`reads=${reads}`], faults: 'membership,rejoin-empty,partition', timeLimit: 4 };
      for (const { kind, explanation } of trials(flags, [1, 2])) assert.equal(kind, null, explanation);
    });
  }

  it('are confirmed by the cluster, and end at the original cluster size', () => {
    const campaign = timedCampaignOf(members);
    let [changes, losses] = [0, 0];
    for (const seed of [1, 2, 3]) {
      const plan = planTrial(campaign, seed);
      const events = simulatePlan(plan).history.filter(({ process }) => process === 'nemesis');
      const changed = events.filter(({ f }) => f === 'members-changed');
      const { members: last } = (changed.at(-1)?.value ?? assert.fail('no change')) as {
        members: readonly string[];
      };
      assert.equal(last.length, plan.config.nodes);
      changes += changed.length;
      losses += events.filter(({ f }) => f === 'start-rejoin-empty').length;
    }
    assert(changes >= 10 && losses >= 1, `${changes} changes, ${losses} disks lost`);
  });

  it('are in the profile rotation only for models that support them', () => {
    const turns = (model: string): Set<string> => {
      const campaign = timedCampaignOf({ model, set: [], timeLimit: 3 });
      return new Set(Array.from({ length: 12 }, (_, seed) => profileOf(campaign, seed).name));
    };
    assert(turns('raft').has('members'));
    assert(!turns('quorum').has('members'));
  });
});
