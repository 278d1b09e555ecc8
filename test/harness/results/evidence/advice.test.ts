import assert from 'node:assert/strict';
import { campaignOf, withDefaults, type CampaignOptions } from '../../../../harness/campaign/campaign.ts';
import { judgeTrial, simulatePlan } from '../../../../harness/campaign/trials/trial.ts';
import { planTrial } from '../../../../harness/campaign/trials/trialPlan.ts';
import type { Results } from '../../../../harness/contract/results.ts';

function run(options: Partial<CampaignOptions>): Results {
  const plan = planTrial(
    campaignOf(withDefaults({ nodes: 3, rate: 20, profile: 'crash', faults: 'none', ...options })),
    1,
  );
  return judgeTrial(plan, simulatePlan(plan));
}

/** The options with the flags that a reason names. */
function advised(options: Partial<CampaignOptions>, reason: string): Partial<CampaignOptions> {
  const set = reason.match(/(?<=--set )\S+/g);
  const seconds = /--time-limit (\d+)/.exec(reason)?.[1];
  return { ...options, ...(set && { set }), ...(seconds && { timeLimit: Number(seconds) }) };
}

describe('the advice after a gap', () => {
  for (const [title, options] of [
    ['a short request timeout', { model: 'quorum', latency: '200ms', set: ['requestTimeoutMs=250'] }],
    ['a short election timeout', { model: 'raft', latency: '200ms', set: ['electionTimeoutMs=150'] }],
    ['a run that ends before an election', { model: 'raft', timeLimit: 2, set: ['electionTimeoutMs=3000'] }],
  ] as const)
    it(`leads to a pass after ${title}`, () => {
      const { valid, reasons } = run(options);
      assert.equal(valid, 'unknown');
      assert.equal(run(advised(options, reasons[0]!)).valid, true, reasons[0]);
    });

  it('asks for no longer run if the options can never be met', () => {
    const { reasons } = run({ model: 'leader-follower', set: ['ack=3'], faults: 'pause' });
    assert.match(reasons[0]!, /need more nodes than 3, so raise --nodes/);
  });

  it('names no option if clients would give up first', () => {
    const { reasons } = run({ model: 'quorum', latency: '600ms' });
    assert.match(reasons[0]!, /about 1200 ms, and clients wait 1000 ms, so try a lower --latency$/);
  });
});
