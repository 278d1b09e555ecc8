import assert from 'node:assert/strict';
import { campaignOf, simReproLine, withDefaults } from '../../../harness/campaign/campaign.ts';
import { simulate, type SimOptions } from '../../../harness/campaign/simulate.ts';
import { simulateTests } from '../../../harness/campaign/simulateTests.ts';
import { withRevision } from '../../../harness/campaign/stored/earlierScenarios.ts';
import { planScenario, recordSeed } from '../../../harness/campaign/trials/scenario.ts';
import { runTrial } from '../../../harness/campaign/trials/trial.ts';
import type { Campaign } from '../../../harness/campaign/trials/trialPlan.ts';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { newestRevision, oldestRevision } from '../../../harness/contract/revisions.ts';

function campaignWith(profile?: string): Campaign {
  return campaignOf(withDefaults({ model: 'raft', timeLimit: 1, ...(profile && { profile }) }));
}

describe('a revision of the simulator', () => {
  it("follows from the profile, and is kept by a seed's scenario and command", () => {
    for (const [profile, revision] of [
      [undefined, newestRevision],
      ['crash', 1],
      ['crash@1', 1],
      ['crash@2', 2],
    ] as const) {
      const campaign = campaignWith(profile);
      const scenario = recordSeed(campaign, 1).scenarioOf([]);
      assert.equal(planScenario(campaignWith(), scenario).revision, revision);
      const [, named] = /--profile (\S+)/.exec(simReproLine({}, runTrial(campaign, 1)))!;
      assert.equal(campaignWith(named).revision, revision);
    }
  });

  it('is named in the command of a directed test', () => {
    assert.match(simReproLine({ test: 'x' }, { seed: 1 }), /--profile directed@4$/);
    assert.match(simReproLine({ test: 'x', profile: 'directed@1' }, { seed: 1 }), /--profile directed$/);
  });

  it('must exist', async () => {
    for (const suffix of ['', '0', '-1', 'x', '1.5', '2@2', newestRevision + 1])
      assert.throws(() => campaignWith(`crash@${suffix}`), /must be from 1 to/);
    await assert.rejects(simulate({ model: 'raft', profile: 'directed@2' }), /add --test/);
  });

  it('is read from the flags of earlier releases', () => {
    const { revision: _, ...bare } = recordSeed(campaignWith('crash'), 1).scenarioOf([]);
    const common = { observesNodes: true, sparesKeys: true, hasStrictSockets: true };
    for (const [flags, revision] of [
      [common, -1],
      [{ ...common, breaksFiles: true }, 0],
      [{ ...common, slowsRetries: true }, 1],
      [{ ...common, revision: 2 }, 2],
    ] as const)
      assert.deepEqual(withRevision({ ...bare, ...flags }), { ...bare, revision });
    assert.equal(planScenario(campaignWith(), withRevision(bare)).revision, oldestRevision);
  });

  it('keeps the runs of its release', async () => {
    const { hash } = await simulate({ model: 'raft', profile: 'rounds', seed: 2, seeds: 6, jobs: 1 });
    assert.equal(hash, '80f15fa4834107b7');
  }).timeout(60_000);
});

describe('a profile that is named without a revision', () => {
  const oneSeed = { model: 'raft', timeLimit: 1, seeds: 1, jobs: 1 };

  async function campaign(options: SimOptions) {
    let started = { seed: -1, profile: '' };
    const { hash } = await simulate({
      ...oneSeed,
      ...options,
      onWarning: (warning) => assert.fail(inEnglish(warning)),
      onProgress: ({ seeds, profile = '' }) => (started = { seed: seeds.first, profile }),
    });
    return { hash, ...started };
  }

  it('gets the newest if there is no seed', async () => {
    const drawn = await campaign({ profile: 'crash' });
    assert.equal(drawn.profile, `crash@${newestRevision}`);
    assert.deepEqual(await campaign({ profile: drawn.profile, seed: drawn.seed }), drawn);
  }).timeout(60_000);

  it('keeps the run of a seed', async () => {
    const bare = await campaign({ profile: 'crash', seed: 1 });
    const first = await campaign({ profile: 'crash@1', seed: 1 });
    assert.equal(bare.hash, first.hash);
  }).timeout(60_000);

  it('follows the same rule for a directed test', async () => {
    const reproOf = async (options: SimOptions): Promise<string> => {
      const test = {
        model: 'raft',
        bug: 'ack-before-commit',
        test: 'no-majority',
        profile: 'directed',
        jobs: 1,
      };
      let repro = '';
      await simulateTests({ ...test, ...options }, ({ failures }) => (repro = failures[0]!.repro));
      return repro;
    };
    assert.match(await reproOf({}), new RegExp(`--seed 1 --profile directed@${newestRevision} `));
    assert.match(await reproOf({ seed: 1 }), /--seed 1 --profile directed /);
  }).timeout(60_000);
});

describe('the command that repeats a seed', () => {
  it('keeps an untrusted program in the sandbox', () => {
    assert.match(simReproLine({ submission: 'a', isolation: 'sandbox' }, { seed: 1 }), / a --sandbox /);
    assert.doesNotMatch(simReproLine({ submission: 'a', isolation: 'process' }, { seed: 1 }), /sandbox/);
  });
});
