/** The simulator refutes the guarantees that crdt does not claim. Its planted bugs are in ../pinnedBugs.ts. */
import assert from 'node:assert/strict';
import { campaignOf } from '../../../harness/campaign/campaign.ts';
import { runTrial, type Trial } from '../../../harness/campaign/trials/trial.ts';

describe('planted bugs of crdt', () => {
  it('reject an unknown name', () => {
    assert.throws(
      () => campaignOf({ model: 'crdt', set: [], timeLimit: 8, bug: 'no-such-bug' }),
      /no-such-bug/,
    );
  });
});

describe('a PN-counter', () => {
  it('violates never-oversold, unlike a bounded counter', () => {
    const flags = { model: 'crdt', workload: 'inventory', timeLimit: 8, guarantee: 'never-oversold' };
    const trialOf = (type: string): Trial =>
      runTrial(campaignOf({ ...flags, set: [`type=${type}`], profile: 'partition' }), 1);
    assert.equal(trialOf('pn-counter').kind, 'never-oversold');
    assert.equal(trialOf('bounded-counter').kind, null);
  });
});
