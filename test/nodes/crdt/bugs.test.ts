/** What crdt does not claim breaks in the simulator. Its planted bugs are in ../pinnedBugs.ts. */
import assert from 'node:assert/strict';
import { campaignOf } from '../../../harness/engine/sim/campaign.ts';
import { runTrial, type Trial } from '../../../harness/runtime/sim/trial.ts';

describe('planted bugs of crdt', () => {
  it('reject an unknown name', () => {
    assert.throws(
      () => campaignOf({ model: 'crdt', set: [], timeLimit: 8, bug: 'no-such-bug' }),
      /no-such-bug/,
    );
  });
});

describe('what a PN-counter does not claim', () => {
  it('is that nothing is sold twice', () => {
    const flags = { model: 'crdt', workload: 'inventory', timeLimit: 8, guarantee: 'never-oversold' };
    const trialOf = (type: string): Trial =>
      runTrial(campaignOf({ ...flags, set: [`type=${type}`], profile: 'partition' }), 1);
    assert.equal(trialOf('pn-counter').kind, 'never-oversold');
    assert.equal(trialOf('bounded-counter').kind, null);
  });
});
