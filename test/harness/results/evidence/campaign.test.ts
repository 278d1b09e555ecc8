import assert from 'node:assert/strict';
import type { CampaignOptions } from '../../../../harness/campaign/campaign.ts';
import { Tally, type Summary } from '../../../../harness/campaign/trials/tally.ts';
import { runTrial } from '../../../../harness/campaign/trials/trial.ts';
import { totalsOf, verdictOfRuns } from '../../../../harness/results/manyRuns.ts';
import { timedCampaignOf } from '../../../timedCampaign.ts';

function summaryOf(flags: Partial<CampaignOptions>, seeds = 5): Summary {
  const campaign = timedCampaignOf({ model: 'crdt', set: [], timeLimit: 3, ...flags });
  const tally = new Tally();
  for (let seed = 1; seed <= seeds; seed++) tally.add(runTrial(campaign, seed));
  return tally.summary();
}

describe('a campaign', () => {
  it('is unknown if its profile has no fault that applies, and passes if it has one', () => {
    const idle = summaryOf({ profile: 'crash', set: ['durable=off'] }, 1);
    assert.equal(idle.valid, 'unknown');
    assert.match(idle.gaps[0]?.text ?? '', /no fault was injected: .* kill/);
    assert.equal(summaryOf({ profile: 'crash' }, 1).valid, true);
  });

  it('is unknown if its runs are too short for one of the faults', () => {
    const flags = { faults: 'partition,pause', faultInterval: 5 };
    const short = summaryOf({ ...flags, timeLimit: 1 });
    assert.deepEqual([short.valid, short.gaps.map(({ faults }) => faults)], ['unknown', [['pause']]]);
    const long = summaryOf({ ...flags, timeLimit: 5 });
    assert.deepEqual([long.valid, long.notInjected], [true, []]);
  });

  it('names a fault that a few seeds missed, or that one node cannot have, and still passes', () => {
    const few = summaryOf({ faults: 'partition,pause', faultInterval: 5, timeLimit: 1 }, 2);
    assert.deepEqual([few.valid, few.notInjected], [true, ['pause']]);
    const alone = summaryOf({ model: 'raft', nodes: 1, faults: 'partition,pause', timeLimit: 5 });
    assert.deepEqual([alone.valid, alone.notInjected], [true, ['partition']]);
  });

  it('names the faults of a profile that short runs have no room for, and still passes', () => {
    const short = summaryOf({ profile: 'swarm', timeLimit: 0.6, faultInterval: 1 }, 20);
    assert.equal(short.valid, true);
    assert(short.notInjected.length > 0);
  });

  it('says that it failed under a fault which the system does not claim to survive', () => {
    const { valid, caveats } = summaryOf({ profile: 'crash', faults: 'kill', set: ['durable=off'] }, 1);
    assert.equal(valid, false);
    assert.match(caveats.join(), /crdt does not claim to survive kill/);
  });

  it('needs no fault if none was requested', () => {
    assert.equal(summaryOf({ faults: 'none' }, 1).valid, true);
  });

  it('needs one seed with something to check', () => {
    const { gaps } = verdictOfRuns(totalsOf([{ outcome: 'vacuous' }]));
    assert.deepEqual(
      gaps.map(({ code }) => code),
      ['no-success'],
    );
    assert.deepEqual(verdictOfRuns(totalsOf([{ outcome: 'vacuous' }, { outcome: 'passed' }])).gaps, []);
  });
});
