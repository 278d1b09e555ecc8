/** Students replay a grader's failure with plain `sim`, in another folder. Neither that nor isolation may change a run. */
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { CampaignOptions } from '../../../../harness/campaign/campaign.ts';
import { Workers } from '../../../../harness/campaign/workers.ts';
import { whyNoSandbox } from '../../../../harness/runtime/netns/machine.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';
import { itLongUnless } from '../../../depth.ts';
import { needs } from '../../../programs.ts';
import { missingFor } from '../native/running.ts';
import { missingPython, withFiles } from '../python/running.ts';
import { simulated } from './running.ts';

const isolation = whyNoSandbox() === null ? 'sandbox' : 'process';

/** The hash of a run covers its history. */
async function trialsOf(options: Partial<CampaignOptions>, tests: readonly string[]): Promise<unknown[]> {
  const trials: unknown[] = [];
  await Workers.use({ ...options, timeLimit: 1, jobs: 1 }, undefined, async (workers) => {
    const onTrial = (trial: unknown): unknown => trials.push(trial);
    if (tests.length === 0) await workers.runSeeds({ first: 1, count: 2 }, onTrial);
    for (const test of tests) await workers.forTest(test).runSeeds({ first: 1, count: 1 }, onTrial);
  });
  return trials;
}

describe('an isolated program runs as it does without isolation', () => {
  for (const script of ['connections.mjs', 'eventLoop.cjs', 'files.mjs', 'http2.mjs', 'sockets.mjs'])
    it(script, async () => {
      const folder = resolve('test/harness/guests/programs');
      const program = { folder, command: ['node', script, '/data', '9000'] };
      const plain = await simulated({ ...program, isolation: undefined });
      assert.notEqual(plain.printed, '');
      assert.deepEqual(await simulated({ ...program, isolation }), plain);
    });

  it('a crash that names a path', async () => {
    const crash = (): Promise<unknown> =>
      withFiles({ 'node.cjs': `require('fs').readFileSync(__dirname + '/missing')` }, (folder) =>
        simulated({ folder, command: ['node', 'node.cjs'], isolation }),
      );
    assert.deepEqual(await crash(), await crash());
  });

  for (const [name, ...tests] of [
    ['quorum-node-forgets'],
    ['quorum-python-wrong', 'stale-read'],
    ['counter-c-wrong'],
  ])
    itLongUnless(name === 'quorum-node-forgets')(`${name}, from another folder`, async function () {
      if (name?.includes('python')) needs(this, missingPython());
      if (name === 'counter-c-wrong') needs(this, await missingFor());
      const submission = `test/submissions/${name}`;
      const plain = await trialsOf({ submission }, tests);
      await withTemporaryFolder('ordeal-elsewhere-', async (folder) => {
        cpSync(submission, join(folder, 'handed-in'), { recursive: true });
        assert.deepEqual(await trialsOf({ submission: join(folder, 'handed-in'), isolation }, tests), plain);
      });
    });
});
