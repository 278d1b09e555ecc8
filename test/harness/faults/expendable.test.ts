/** Failing disks in clusters: which nodes they strike, and what the reference models make of them. */
import assert from 'node:assert/strict';
import { campaignOf } from '../../../harness/campaign/campaign.ts';
import { runTrial } from '../../../harness/campaign/trials/trial.ts';
import type { RunSettings } from '../../../harness/contract/runOptions.ts';
import { planRun } from '../../../harness/engine/plan.ts';
import { simRuntime } from '../../../harness/simulator/abilities.ts';
import { simulatedReference } from '../../../harness/targets/reference/simulated.ts';
import { models } from '../../../nodes/index.ts';

describe('a corruption in a cluster', () => {
  function struck(settings: RunSettings) {
    const target = simulatedReference({ seed: 1, faults: 'corrupt', faultInterval: 0.5, ...settings });
    const params = planRun(target, target.settings, simRuntime).config.schedule.map((entry) => entry.params);
    return {
      nodes: [...new Set(params.flatMap(({ nodes }) => nodes as string[]))].sort(),
      losesEnds: params.some(({ how, sparesEnd }) => how === 'truncate' || sparesEnd !== true),
      demandsService: params.some(({ untilServed }) => untilServed === true),
    };
  }

  it('keeps to a minority of the nodes, without counting proxies', () => {
    const ofRaft = { losesEnds: true, demandsService: true };
    assert.deepEqual(struck({ model: 'raft', nodes: 5 }), { nodes: ['n1', 'n2'], ...ofRaft });
    assert.deepEqual(struck({ model: 'raft', nodes: 3, set: ['proxy=on'] }), { nodes: ['n1'], ...ofRaft });
  });

  it('strikes no more nodes than the quorums can spare', () => {
    assert.deepEqual(struck({ model: 'quorum', nodes: 5, set: ['r=2', 'w=4'] }).nodes, ['n1']);
    assert.equal(struck({ model: 'quorum', nodes: 3, set: ['r=1', 'w=3'] }).demandsService, false);
  });

  it('excuses its node from catching up, and the trial says so', () => {
    const campaign = campaignOf({
      model: 'raft',
      set: [],
      profile: 'disks',
      faults: 'corrupt',
      timeLimit: 2,
      rate: 20,
    });
    assert.match(JSON.stringify(runTrial(campaign, 1)), /whose data was corrupted may stay away/);
  });

  it('spares the last write where it may be the only copy', () => {
    assert.equal(struck({ model: 'eventual' }).losesEnds, false);
    assert.equal(struck({ model: 'raft', nodes: 1 }).losesEnds, false);
  });
});

describe('a reference model on failing disks', () => {
  for (const { name } of models)
    it(`${name} passes`, () => {
      const faults = 'disk-error,disk-full,corrupt';
      const campaign = campaignOf({ model: name, set: [], profile: 'disks', faults, timeLimit: 3, rate: 20 });
      const { kind, unknown, vacuous, explanation } = runTrial(campaign, 1);
      assert.deepEqual(
        { kind, unknown, vacuous },
        { kind: null, unknown: null, vacuous: false },
        explanation,
      );
    });
});
