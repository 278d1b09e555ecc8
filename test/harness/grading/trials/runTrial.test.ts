import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { runTrial } from '../../../../harness/grading/trials/runTrial.ts';
import type { TrialOptions } from '../../../../harness/grading/trials/trialOptions.ts';
import { eventually } from '../../../eventually.ts';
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

  describe('keeps only the files that its program changed', () => {
    const at = (...names: readonly string[]): string => join(folder(), ...names);
    const keptIn = (path: string): readonly string[] =>
      readdirSync(at('runs', 'latest', 'nodes', path), { recursive: true, encoding: 'utf8' }).sort();

    function runScript(script: string, build?: string, signal?: AbortSignal) {
      const manifest = {
        name: 'ana',
        model: 'eventual',
        run: ['sh', '-c', script],
        build: build && ['sh', '-c', build],
      };
      writeFiles(at('ana'), {
        'submission.json': JSON.stringify(manifest),
        'docs/video.mp4': 'unchanged',
        'state/count': '0',
      });
      const program = { submission: at('ana') };
      return runTrial(trial, { program, out: folder(), runs: at('runs'), buildCache: at('built'), signal });
    }

    it('if it fails', async () => {
      await runScript('printf 1 >state/count; touch log; exit 1', 'touch binary');
      const kept = ['n1', 'n2', 'n3'].flatMap((node) =>
        keptIn(node).filter((path) => path.startsWith('copy/')),
      );
      assert.deepEqual([...new Set(kept)].sort(), ['copy/log', 'copy/state', 'copy/state/count']);
      assert.ok(existsSync(at('built', 'binary')) && existsSync(at('ana', 'docs', 'video.mp4')));
    });

    it('if its build fails', async () => {
      await runScript('exit 1', 'touch half.o; exit 1');
      assert.deepEqual(keptIn('build'), ['half.o']);
    });

    it('if it is interrupted', async () => {
      const stop = new AbortController();
      const done = runScript('touch log; exec sleep 600', undefined, stop.signal);
      await eventually('a node to start', () =>
        existsSync(at('runs', 'latest', 'nodes', 'n1', 'copy', 'log')),
      );
      stop.abort();
      assert.equal(await done, undefined);
      const left = readdirSync(at('runs'), { recursive: true, encoding: 'utf8' });
      assert.deepEqual(
        left.filter((path) => path !== 'latest'),
        [],
      );
    });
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
