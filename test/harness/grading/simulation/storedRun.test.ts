import assert from 'node:assert/strict';
import { withDefaults } from '../../../../harness/campaign/campaign.ts';
import { record, referenceSubject } from '../../../../harness/campaign/serve.ts';
import { gradingLimits } from '../../../../harness/campaign/storageLimits.ts';
import { runTrial } from '../../../../harness/campaign/trials/trial.ts';
import { runToStore } from '../../../../harness/grading/simulation/storedRun.ts';

describe('storing a failed test', () => {
  const options = withDefaults({ model: 'raft', bug: 'ack-before-commit' });

  /** Returns how many simulations it took. `tracedHash` stands for a program whose run tracing changes. */
  async function store(tracedHash?: string): Promise<number> {
    const opened = await referenceSubject(options);
    const campaign = { ...opened.campaign, test: 'no-majority' };
    let count = 0;
    const simulate: typeof opened.simulate = async (plan, trace) => {
      count += 1;
      return { ...(await opened.simulate(plan, trace)), ...(trace && tracedHash && { hash: tracedHash }) };
    };
    const firstHash = runTrial(campaign, 1).hash;
    const { finding, run } = await runToStore(
      { options, campaign, simulate },
      { options, seed: 1, firstHash },
    );
    assert.deepEqual([finding.outcome, finding.trial.hash], ['violated', firstHash]);
    const replayed = await record({ ...opened, campaign }, run.scenario, gradingLimits);
    assert(run.messages.length > 0);
    assert.deepEqual([run.history, run.messages], [replayed.history, replayed.messages]);
    return count;
  }

  it('takes one run, which its scenario replays', async () => assert.equal(await store(), 1));

  it('confirms it without tracing if that changes the run', async () =>
    assert.equal(await store('other'), 3));
});
