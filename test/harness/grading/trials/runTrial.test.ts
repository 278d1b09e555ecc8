import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { runTrial } from '../../../../harness/grading/trials/runTrial.ts';
import type { TrialOptions } from '../../../../harness/grading/trials/trialOptions.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('a trial', () => {
  const folder = temporaryFolder();
  const trial = { name: 'seed 1', options: { timeLimit: 600 }, hasFaults: true, seconds: 1 };

  it('that hangs is stopped, and does not count against the program', async () => {
    const out = folder();
    const done = await runTrial(trial, {
      ...{ program: { model: 'eventual' }, out, runs: join(out, 'runs') },
      ...{ signal: new AbortController().signal, timeoutMs: 5000 },
    });
    assert.deepEqual([done?.name, done?.outcome], ['seed 1', 'disturbed']);
    assert.ok(readdirSync(out).length <= 1);
  });

  it('is not started after the deadline, and does not count against the program', async () => {
    const out = folder();
    const done = await runTrial(trial, {
      program: { model: 'eventual' },
      out,
      runs: out,
      deadline: AbortSignal.abort(),
    });
    assert.equal(done?.outcome, 'disturbed');
    assert.deepEqual(readdirSync(out), []);
  });

  it('keeps the namespaces in its repro command only if the student needs them', async () => {
    const out = folder();
    const program = { submission: join(out, 'ana'), network: 'netns', sandbox: true };
    const repeat = async (studentOptions: TrialOptions): Promise<string | undefined> =>
      (await runTrial(trial, { program, studentOptions, out, runs: out, deadline: AbortSignal.abort() }))
        ?.repeat;
    assert.equal(await repeat({}), 'npx --no-install ordeal jepsen . --time-limit 600');
    assert.match((await repeat({ network: 'netns' })) ?? '', /jepsen \. --network netns --time-limit/);
  });

  it('that cannot start has a repro command that is safe from shell expansion', async () => {
    const out = folder();
    const name = "ana's $HOME $& `id`";
    const program = { submission: join(out, name), rules: '{"api":"$PATH"}' };
    const done = await runTrial(trial, {
      program,
      studentOptions: { submission: name },
      out,
      runs: join(out, 'runs'),
    });
    assert.equal(done?.outcome, 'undecided');
    const script = done.repeat.replace('npx --no-install ordeal jepsen', "printf '%s\\n'");
    assert.deepEqual(execFileSync('sh', ['-c', script], { encoding: 'utf8' }).trimEnd().split('\n'), [
      ...[name, '--rules', program.rules, '--time-limit', '600'],
    ]);
  });
});
