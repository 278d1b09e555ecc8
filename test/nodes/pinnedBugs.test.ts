/** Every planted bug is revealed by a pinned seed or a scenario, and each pinned run is clean without its bug. */
import assert from 'node:assert/strict';
import { runTrial, type Trial } from '../../harness/campaign/trials/trial.ts';
import { models } from '../../nodes/index.ts';
import { plantableBugs } from '../../nodes/kernel/processConfig.ts';
import { timedCampaignOf } from '../timedCampaign.ts';
import { pins, turmoilSeeds, unpinned, type Pin } from './pinnedBugs.ts';
import { clientScenarios } from './raft/bugs/clients.ts';
import { logScenarios } from './raft/bugs/log.ts';
import { readScenarios } from './raft/bugs/reads.ts';
import { withModel } from './withModel.ts';

/** Several pins share one run without a bug. */
const cleanRuns = new Map<string, Trial>();

function withoutBug({ options, seed }: Pin): Trial {
  const key = JSON.stringify([options, seed]);
  const trial = cleanRuns.get(key) ?? runTrial(timedCampaignOf(options), seed);
  cleanRuns.set(key, trial);
  return trial;
}

function withBug({ options, bug, seed, clientsOnly }: Pin): Trial {
  const campaign = timedCampaignOf({ ...options, bug });
  return runTrial(
    clientsOnly ? withModel(campaign, { ...campaign.target.model, invariants: [] }) : campaign,
    seed,
  );
}

describe('planted bugs', () => {
  it('are each pinned to a seed or a scenario, or listed with a reason', () => {
    const pinned = new Set([
      ...pins.map(({ options, bug }) => `${options.model} ${bug}`),
      ...Object.keys(turmoilSeeds).map((bug) => `eventual ${bug}`),
      ...[...logScenarios, ...clientScenarios, ...readScenarios].map(({ bug }) => `raft ${bug}`),
    ]);
    const planted = models.flatMap((model) =>
      plantableBugs(model).map(({ name }) => `${model.name} ${name}`),
    );
    assert.deepEqual([...pinned, ...Object.keys(unpinned)].sort(), planted.sort());
  });

  for (const pin of pins) {
    const finder = `${pin.kind}${pin.clientsOnly ? ' from the history alone' : ''}`;
    it(`${pin.options.model} ${pin.bug} is found by ${finder}, and its seed is clean without it`, () => {
      const found = withBug(pin);
      assert.equal(found.kind, pin.kind, found.explanation);
      const { kind, unknown, vacuous, explanation } = withoutBug(pin);
      assert.deepEqual(
        { kind, unknown, vacuous },
        { kind: null, unknown: null, vacuous: false },
        explanation,
      );
    });
  }
});
