/** The profiles that only programs get by default. */
import assert from 'node:assert/strict';
import { roundsIn } from '../../../harness/campaign/trials/scenario.ts';
import { campaignOf, withDefaults, type CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { openProgram } from '../../../harness/campaign/programCampaign.ts';
import { record } from '../../../harness/campaign/serve.ts';
import { planTrial, recordSeed, type Campaign } from '../../../harness/campaign/trials/trialPlan.ts';
import { runTrial, simulatePlan } from '../../../harness/campaign/trials/trial.ts';
import type { System } from '../../../harness/contract/system.ts';
import { possibleAmong } from '../../../harness/faults/index.ts';

const namesOf = ({ profiles }: Campaign<System>): readonly string[] => profiles.map(({ name }) => name);

function raftWith(profile: string) {
  const options = withDefaults({ model: 'raft', profile });
  return { campaign: campaignOf(options), options, simulate: simulatePlan };
}

describe('the rotation of a program with elections', () => {
  const namesWith = async (flags: Partial<CampaignOptions>): Promise<readonly string[]> =>
    namesOf(
      (await openProgram({ submission: 'test/harness/campaign/snapshots', set: [], ...flags })).campaign,
    );

  it('has as many turns of syncs as of rounds, unless the time limit is given', async () => {
    const [names, usual] = [
      await namesWith({ hasDefaultTimeLimit: true }),
      await namesWith({ timeLimit: 8 }),
    ];
    const replaced = new Map([
      ['syncs', 'rounds'],
      ['laggards', 'rounds'],
    ]);
    assert.deepEqual(
      names.map((name) => replaced.get(name) ?? name),
      [...usual, 'failover'],
    );
    const countOf = (name: string): number => names.filter((one) => one === name).length;
    assert.equal(countOf('syncs'), countOf('rounds'));
  });

  it('has profiles that a reference model does not get', () => {
    const names = namesOf(campaignOf(withDefaults({ model: 'raft' })));
    assert(!names.includes('syncs') && !names.includes('bytes'));
  });
});

describe('the profile bytes', () => {
  it('gives the run of messages', () => {
    const [bytes, messages] = ['bytes', 'messages'].map((name) => runTrial(raftWith(name).campaign, 1));
    assert.deepEqual([bytes!.profile, bytes!.hash], ['bytes', messages!.hash]);
  });
});

describe('the profile syncs', () => {
  it('has more writes than rounds, but none for a leader that had none', () => {
    const [busy, usual] = ['syncs', 'rounds'].map((name) =>
      [1, 2, 3, 4].flatMap((seed) =>
        roundsIn(recordSeed(raftWith(name).campaign, seed).drawn).map(({ writes = 0 }) => writes),
      ),
    );
    assert(usual!.includes(0) && usual!.includes(1));
    for (const [at, writes] of usual!.entries()) assert(writes === 0 ? busy![at] === 0 : busy![at]! > writes);
  });

  it('passes the reference Raft, and replays from its scenario with the same hash', async () => {
    const subject = raftWith('syncs');
    for (const seed of [1, 2, 3]) {
      const { plan, scenarioOf } = recordSeed(subject.campaign, seed);
      const { history, hash } = simulatePlan(plan);
      const { trial } = await record(subject, scenarioOf(history));
      assert.deepEqual([trial.profile, trial.kind, trial.hash], ['syncs', null, hash]);
    }
  });
});

describe('the seeds of a single node', () => {
  it('all have a fault that needs no link', async () => {
    const { campaign } = await openProgram({
      submission: 'test/workloads/wrongResponses/server',
      set: [],
      timeLimit: 3,
    });
    assert(!namesOf(campaign).includes('partition'));
    for (let seed = 1; seed <= 20; seed++) {
      const { faults, nodes } = planTrial(campaign, seed).config;
      assert.equal(nodes, 1);
      assert.notDeepEqual(faults, [], `seed ${seed}`);
      assert.deepEqual(possibleAmong(1, faults), faults);
    }
  });
});
