import assert from 'node:assert/strict';
import { simulateTrial } from '../../../../harness/grading/calibration/simulateTrial.ts';
import type { PlannedTrial } from '../../../../harness/grading/trials/plan.ts';

const trialOf = (options: PlannedTrial['options']): PlannedTrial => ({
  name: 'no-majority',
  hasFaults: false,
  seconds: 5,
  options,
});
const directed = trialOf({ test: 'no-majority', seed: 1 });

describe('a trial in virtual time', () => {
  it('catches a planted bug, and passes a correct model', async () => {
    const right = await simulateTrial(directed, { model: 'quorum' });
    const wrong = await simulateTrial(directed, { model: 'quorum', bug: 'quorum-of-live-nodes' });
    assert.deepEqual([right?.outcome, wrong?.outcome], ['held', 'violated']);
    assert.match(wrong?.repeat ?? '', /--test no-majority --bug quorum-of-live-nodes/);
  });

  it('is skipped for a random run, which needs real processes', async () => {
    assert.equal(await simulateTrial(trialOf({ seed: 1 }), { model: 'quorum' }), undefined);
  });
});
