/** The recipes of the manual, on real processes. */
import assert from 'node:assert/strict';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RunResult, RunTestOptions } from '../../../../harness/contract/runOptions.ts';
import { runTest } from '../../../../harness/engine/runTest.ts';
import { runCommand } from '../../../command.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { needsNamespaces } from '../../runtime/netns/needsNamespaces.ts';

describe('a submission with a non-standard layout or API', () => {
  const folder = temporaryFolder();
  beforeEach(function () {
    needs(this, missingProgram('python3'));
  });

  const run = (shape: string, options: RunTestOptions = {}): Promise<RunResult> =>
    runTest({
      ...{ submission: `test/submissions/shape-${shape}`, out: join(folder(), 'runs') },
      ...{ faults: 'none', timeLimit: 1, rate: 40, concurrency: 3, seed: 1, ...options },
    });
  function assertValid({ valid, reasons, warnings, problem, folder }: RunResult): void {
    assert.equal(valid, true, JSON.stringify([problem, reasons, warnings]));
    assert.match(
      readFileSync(join(folder, 'history.jsonl'), 'utf8'),
      /"type":"ok","f":"read","key":"\w+","value":\d/,
    );
  }

  it('gets GET bodies, string values, an initial context and comma-separated peers', async () => {
    assertValid(await run('strings'));
  });

  itLong('finds its peers at hard-coded hosts, on one port, and only through the links', async function () {
    needsNamespaces(this);
    const result = await run('hosts', { faults: 'partition', timeLimit: 2, faultInterval: 0.5 });
    assertValid(result);
    assert.match(result.repro, /--network netns/);
    assert.equal(result.faults['partition']?.effective, true);
    assert.doesNotMatch(result.warnings.join(), /never affected a message|no node ever connected/);
  });

  itLong(
    'reaches its peers on a second port, where partitions act, for real and simulated',
    async function () {
      needsNamespaces(this);
      const submission = join(folder(), 'second-port');
      cpSync('test/harness/guests/programs/secondPort.mjs', join(submission, 'node.mjs'));
      const command = ['node', 'node.mjs', '{id}', '{host}', '{port}', '{peerPort}', '{peerAddresses}'];
      const manifest = { name: 'second-port', model: 'crdt', run: command, peerPort: 7000, durable: false };
      writeFileSync(join(submission, 'submission.json'), JSON.stringify(manifest));
      const real = await run('', { submission, faults: 'partition', timeLimit: 2, faultInterval: 0.5 });
      assert.equal(real.valid, true, JSON.stringify([real.problem, real.reasons]));
      assert.equal(real.faults['partition']?.effective, true);
      const flags = '--nodes 4 --faults partition --seeds 2 --seed 1 --jobs 1 --no-store'.split(' ');
      const { code, stdout, stderr } = await runCommand(['sim', submission, ...flags]);
      assert.equal(code, 0, stdout + stderr);
    },
  );

  it('starts after its proxy, in a folder that all processes share', async () => {
    assertValid(await run('proxy'));
  });

  it('is set up and called over TCP by its adapter', async () => {
    assertValid(await run('tcp'));
  });

  itLong(
    'needs only its code if --manifest supplies the rest, and its own manifest is then ignored',
    async () => {
      const submission = join(folder(), 'student');
      cpSync('test/submissions/shape-log', submission, { recursive: true });
      rmSync(join(submission, 'submission.json'));
      writeFileSync(
        join(submission, 'adapter.ts'),
        "throw new Error('the adapter of the submission was loaded');",
      );
      const result = await run('log', { submission, manifest: 'test/submissions/shape-log/submission.json' });
      assertValid(result);
      assert.match(result.repro, / --manifest \/\S+\/shape-log\/submission\.json /);
    },
  );
});
