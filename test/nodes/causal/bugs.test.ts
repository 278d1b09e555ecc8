/** The simulator refutes the guarantees that causal does not claim. Its planted bugs are in ../pinnedBugs.ts. */
import assert from 'node:assert/strict';
import { campaignOf } from '../../../harness/campaign/campaign.ts';
import { runTrial } from '../../../harness/campaign/trials/trial.ts';
import { rulesOf } from '../../../nodes/causal/bugs.ts';

describe('planted bugs of causal', () => {
  it('reject an unknown name', () => {
    assert.throws(() => rulesOf('no-such-bug'), /causal has no bug named no-such-bug/);
  });

  it('are not needed to violate linearizable, sequential and cm, which are not claimed', () => {
    for (const guarantee of ['linearizable', 'sequential', 'cm']) {
      const campaign = campaignOf({
        model: 'causal',
        set: [],
        profile: 'partition',
        timeLimit: 8,
        guarantee,
      });
      assert.equal(runTrial(campaign, 1).kind, guarantee);
    }
  });
});
