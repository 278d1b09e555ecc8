import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { mock } from 'node:test';
import { campaignOf, withDefaults } from '../../../../harness/campaign/campaign.ts';
import { readScenario, type OpenedScenario } from '../../../../harness/campaign/stored/scenarioFile.ts';
import { upgradeScenario } from '../../../../harness/campaign/stored/upgradeScenario.ts';
import { planScenario } from '../../../../harness/campaign/trials/planScenario.ts';
import { simProfiles, swarm } from '../../../../harness/campaign/trials/profiles.ts';
import { simulatePlan } from '../../../../harness/campaign/trials/trial.ts';
import { planTrial, recordSeed } from '../../../../harness/campaign/trials/trialPlan.ts';

function hashOf({ options, scenario }: OpenedScenario): string {
  return simulatePlan(planScenario({ ...campaignOf(options), test: options.test }, scenario)).hash;
}

/** What a seed of Raft draws, after a trip through a file. */
function drawnBy(profile: string): OpenedScenario {
  const options = withDefaults({ model: 'raft', nodes: 3, timeLimit: 1, profile });
  const { drawn } = recordSeed(campaignOf(options), 2);
  return upgradeScenario(JSON.parse(JSON.stringify({ version: 2, options, scenario: drawn })), 'drawn.json');
}

describe('a scenario', function () {
  this.timeout(120_000);
  afterEach(() => mock.restoreAll());

  it('gives the run of the seed that drew it, in every profile', () => {
    for (const { name } of simProfiles) {
      const file = drawnBy(name);
      assert.equal(hashOf(file), simulatePlan(planTrial(campaignOf(file.options), 2)).hash, name);
    }
  });

  it('is refused if its clients take no time, since its run might never end', () => {
    const { scenario, ...file } = drawnBy('crash');
    const world = { ...scenario.world, client: { minUs: 0, meanUs: 0, tailRatio: 0 } };
    assert.throws(() => upgradeScenario({ ...file, scenario: { ...scenario, world } }, 'a'), /minUs/);
  });

  it('keeps its run when every profile changes, whichever release stored it', () => {
    const released = globSync('test/harness/campaign/released/*-{partition,rounds,swarm}.json');
    const drawn = ['crash', 'slow', 'rounds'].map(drawnBy);
    const hashes = (): string[] => [...drawn, ...released.map(readScenario)].map(hashOf);
    const before = hashes();
    const generate = swarm.generate.bind(swarm);
    for (const profile of simProfiles)
      mock.method(profile, 'generate', (prng: Parameters<typeof generate>[0]) =>
        generate(prng.fork('changed')),
      );
    assert.notEqual(hashOf(drawnBy('crash')), before[0]);
    assert.deepEqual(hashes(), before);
  });
});
