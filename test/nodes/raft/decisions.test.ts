import assert from 'node:assert/strict';
import { campaignOf } from '../../../harness/campaign/campaign.ts';
import { simulatePlan } from '../../../harness/campaign/trials/trial.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { Trace } from '../../../harness/simulator/trace.ts';
import { raft } from '../../../nodes/raft/model.ts';

describe('the decisions that a Raft node logs', () => {
  it('name the election of every leader, and do not change the run', () => {
    const campaign = campaignOf({ model: 'raft', set: [], timeLimit: 2, profile: 'leaders' });
    const trace = new Trace(raft.describe);
    assert.equal(simulatePlan(planTrial(campaign, 1), trace).hash, simulatePlan(planTrial(campaign, 1)).hash);
    const { logs, states } = trace.recorded();
    const leaders = states.filter((state) => state.raft?.role === 'leader');
    assert.ok(leaders.length > 0);
    for (const { node, raft: state } of leaders)
      assert.ok(
        logs.some((line) => line.node === node && line.text.startsWith(`term ${state?.term}: elected by`)),
      );
  });
});
