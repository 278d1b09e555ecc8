import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { runTrial } from '../../../../harness/grading/trials/runTrial.ts';
import { missingForFaketime } from '../../../../harness/runtime/process/faketime.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needs } from '../../../programs.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';

describe('a trial with clock faults', () => {
  const folder = temporaryFolder();

  it('runs in the sandbox', async function () {
    needsSandbox(this);
    needs(this, missingForFaketime());
    const program = {
      submission: resolve('test/submissions/eventual-node'),
      network: 'netns',
      sandbox: true,
    };
    const trial = { name: 'clock', options: { test: 'clock-decides' }, hasFaults: false, seconds: 5 };
    const done = await runTrial(trial, { program, out: folder(), runs: folder() });
    assert.equal(done?.outcome, 'held', JSON.stringify(done?.why));
  });
});
