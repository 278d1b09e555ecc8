import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import { judgeTrial, simulatePlan, trialOf } from '../../../../harness/campaign/trials/trial.ts';
import { planTrial } from '../../../../harness/campaign/trials/trialPlan.ts';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';
import { planDirected } from '../../../../harness/engine/directedPlan.ts';
import { planRun, type Plan, type PlanSettings } from '../../../../harness/engine/plan.ts';
import { undemandedProgress } from '../../../../harness/run/progress/undemanded.ts';
import { referenceTarget } from '../../../../harness/targets/reference/target.ts';
import { models } from '../../../../nodes/index.ts';
import { timedCampaignOf } from '../../../timedCampaign.ts';
import { described } from '../described.ts';

function planOf(settings: PlanSettings): Plan {
  return planRun(referenceTarget({ model: 'raft', set: [], seed: 1, ...settings }));
}

function undeclared<P extends Plan>(plan: P): P {
  return described({ ...plan, model: { ...plan.model, redundancy: undefined } });
}

const warningsOf = (plan: Plan): string => undemandedProgress(plan).map(inEnglish).join('\n');

describe('a run in which progress is not demanded', () => {
  const raft = planOf({});
  const reasons: readonly (readonly [string, Plan, RegExp])[] = [
    ['the system declares nothing', undeclared(raft), /does not declare which nodes must serve$/],
    ['the workload has no probe', planOf({ workload: 'lock' }), /the workload has no write that/],
    [
      'clients cannot follow the leader',
      described({ ...raft, profile: { ...raft.profile, writesAtFirst: true } }),
      /clients write only to the first node/,
    ],
    [
      'a fault is not claimed',
      described({
        ...raft,
        model: { ...raft.model, survives: () => ['partitions', 'pauses', 'poor-links'] },
      }),
      /does not claim to survive kill/,
    ],
  ];
  for (const [name, plan, reason] of reasons)
    it(`says so in one line if ${name}`, () => {
      assert.match(warningsOf(plan), /^progress was not checked, [^\n]*$/);
      assert.match(warningsOf(plan), reason);
    });

  it('is not the default run of any reference model', () => {
    for (const { name } of models) assert.equal(warningsOf(planOf({ model: name })), '', name);
  });

  it('says nothing about a single node or a directed test', () => {
    assert.equal(warningsOf(undeclared(planOf({ nodes: 1 }))), '');
    const directed = planDirected(referenceTarget({ model: 'raft', set: [] }), 'old-leader-reads');
    assert.equal(warningsOf(undeclared(directed)), '');
  });

  it('says so after a pass, and not after a violation', () => {
    const plan = undeclared(
      planTrial(timedCampaignOf({ model: 'raft', set: [], timeLimit: 2, faults: 'none' }), 1),
    );
    const simulated = simulatePlan(plan);
    assert.deepEqual(trialOf(plan, simulated).caveats, [warningsOf(plan)]);

    const recorded = { ...simulated, warnings: undemandedProgress(plan) };
    assert.ok(judgeTrial(plan, recorded).warnings.includes(warningsOf(plan)));
    const failure = { kind: 'crash', node: nodeId(1), timeNs: 0, explanation: 'it crashed' };
    assert.ok(!judgeTrial(plan, { ...recorded, failure }).warnings.includes(warningsOf(plan)));
  });
});
