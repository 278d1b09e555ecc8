import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { writeRunFolder } from '../../../harness/campaign/failureFolder.ts';
import { record, shrinkSeed } from '../../../harness/campaign/serve.ts';
import { usualLimits } from '../../../harness/campaign/storageLimits.ts';
import { simulatePlan } from '../../../harness/campaign/trials/trial.ts';
import { withTemporaryFolder } from '../../../harness/runtime/temporaryFolder.ts';
import { runPaths } from '../../../harness/store/runFolder.ts';
import { timedCampaignOf } from '../../timedCampaign.ts';

describe('the folder of a simulated failure', function () {
  this.timeout(60_000);

  it('has the bytes of messages outside its report, and a listing within the given limit', () =>
    withTemporaryFolder('ordeal-failure-', async (out) => {
      const options = { model: 'raft', bug: 'ack-before-commit', set: [], timeLimit: 2 };
      const subject = { campaign: timedCampaignOf(options), options, simulate: simulatePlan };
      const run = await record(subject, await shrinkSeed(subject, 7, { attempts: 0, steps: 0 }));
      assert.notEqual(run.trial.kind, null);
      const binary = { size: 6, hex: 'c0ffee00beef' };
      const messages = run.messages.map((one) => ({ ...one, binary }));
      const storage = { out, limits: { ...usualLimits, listingBytes: 2000 } };
      const paths = runPaths(await writeRunFolder(subject.campaign, options, { ...run, messages }, storage));
      assert(readFileSync(paths.messages, 'utf8').includes(binary.hex));
      assert(!readFileSync(paths.report, 'utf8').includes(binary.hex));
      assert.match(
        readFileSync(paths.events, 'utf8'),
        /^# \d+ lines are left out here, to keep 2000 bytes$/m,
      );
    }));
});
