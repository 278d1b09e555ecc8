import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { openingTestsOf } from '../../../harness/campaign/openingTests.ts';
import { mergeShards, readShard } from '../../../harness/campaign/shards.ts';
import { Tally } from '../../../harness/campaign/trials/tally.ts';
import type { Trial } from '../../../harness/campaign/trials/trial.ts';
import { openCampaign } from '../../../harness/campaign/workers.ts';
import { testsOf } from '../../../harness/engine/applicableTests.ts';
import { simRuntime } from '../../../harness/simulator/abilities.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { editedRaft, sim } from './editedRaft.ts';
import { openingTestsInProcess } from './inProcess.ts';

const forgetful: [string, string] = ['fs.existsSync(file)', 'false'];

describe('the directed tests that open a campaign', function () {
  const folder = temporaryFolder();

  async function opening(count: number, flags: Partial<CampaignOptions> = {}, fields = {}) {
    const submission = editedRaft(folder(), undefined, fields);
    const { campaign, options } = await openCampaign({ submission, ...flags });
    return { bySeed: openingTestsOf(campaign, options, { first: 10, count }), target: campaign.target };
  }

  it('are all that apply, shared among the first seeds, however few those are', async () => {
    for (const count of [2, 5, 100]) {
      const { bySeed, target } = await opening(count);
      assert.deepEqual([...bySeed.values()].flat().sort(), testsOf(target, simRuntime).toSorted());
      assert.ok([...bySeed.keys()].every((seed) => seed >= 10 && seed < 10 + Math.min(count, 8)));
    }
  });

  it('are left out of one seed, of chosen operations or faults, and of an assignment', async () => {
    const narrowed = [{ profile: 'rounds' }, { faults: 'kill' }, { workload: 'register' }, { timeLimit: 2 }];
    for (const flags of narrowed) assert.equal((await opening(100, flags)).bySeed.size, 0);
    assert.equal((await opening(1)).bySeed.size, 0);
    assert.equal((await opening(100, {}, { random: { faults: ['partition'] } })).bySeed.size, 0);
  });

  it('fail the campaign, with a stored run and a command that repeat the test', async () => {
    const program = editedRaft(folder(), forgetful);
    const found = await sim(`${program} --seed 1 --seeds 4 --fail-fast --jobs 1 --out ${folder()}`);
    const [failure] = found.failures;
    assert.deepEqual([found.code, found.seeds, failure!.test], [1, 0, 'followers-forget']);
    assert.deepEqual(found.tests, { passed: ['write-and-read', 'old-leader-reads'], unknown: [] });
    const again = await sim(`${failure!.repro} --no-store`);
    assert.equal(again.failures[0]!.explanation, failure!.explanation);
    const replayed = await sim(`--replay ${failure!.folder} --no-store`);
    assert.equal(replayed.replay!.outcome, 'present');
  });

  it('end at the first failure, with several jobs as in shards', async () => {
    const campaign = `${editedRaft(folder(), forgetful)} --seed 1 --seeds 2 --fail-fast --no-store`;
    const whole = await sim(`${campaign} --jobs 2`);
    const shards = [];
    for (const number of [1, 2]) {
      const { code: _, ...printed } = await sim(`${campaign} --jobs 1 --shard ${number}/2`);
      writeFileSync(join(folder(), 'shard.json'), JSON.stringify(printed));
      shards.push(readShard(join(folder(), 'shard.json')));
    }
    const merged = mergeShards(shards);
    assert.deepEqual([merged.failures, merged.tests, merged.hash], [whole.failures, whole.tests, whole.hash]);
  });

  it('only warn of a program that is slower to serve than a test expects', async () => {
    const submission = editedRaft(folder(), [
      '400 + 400 * Math.random()',
      '(s.term > 0 ? 200_000 : 400) + 400 * Math.random()',
    ]);
    const { failures, tests, caveats } = await openingTestsInProcess({ submission }, 1, () => [
      'leader-down',
    ]);
    assert.deepEqual([failures, tests], [[], { passed: [], unknown: ['leader-down'] }]);
    assert.match(caveats.join(), /^--test leader-down --seed 1 fails, but on an expectation/);
  });

  it('prevent a pass only by a violation, by what may be one, or by a value that crossed a cut', () => {
    const common = { seed: 1, profile: 'crash', kind: null, explanation: '', unknown: null, vacuous: false };
    const seed: Trial = { ...common, outcome: 'passed', operations: 1, hash: '', probes: {} };
    const validWith = (test: Partial<Trial>) => {
      const tally = new Tally();
      for (const trial of [{ ...seed, test: 'late-votes', ...test }, seed]) tally.add(trial);
      return tally.summary().valid;
    };
    assert.equal(validWith({ outcome: 'missed', unknown: 'no second election' }), true);
    assert.equal(validWith({ outcome: 'undecided', unknown: 'a guess', isAssumed: true }), 'unknown');
    assert.equal(validWith({ outcome: 'undecided', unknown: 'a file', hasCrossing: true }), 'unknown');
    assert.equal(validWith({ outcome: 'failed', kind: 'linearizable' }), false);
  });
});
