/** What a benchmark folder stores, and which configs can resume it. */
import assert from 'node:assert/strict';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BenchFolder } from '../../../harness/bench/folder.ts';
import { reproCommand, resumedConfig, type BenchConfig } from '../../../harness/bench/config.ts';
import { UsageError } from '../../../harness/contract/exit.ts';

const config: BenchConfig = { sim: true, set: ['w=2'], sweep: ['r=1..n'], latency: 'wan', seed: 7 };

describe('a benchmark folder', () => {
  let out = '';
  beforeEach(() => (out = mkdtempSync(join(tmpdir(), 'ordeal-bench-folder-'))));
  afterEach(() => rmSync(out, { recursive: true, force: true }));

  it('stores the steps and the config for resuming', () => {
    const first = BenchFolder.create('quorum', config, out);
    first.store('run a', { ms: 1.5 });
    first.store('run b', null);
    for (const place of [out, first.path]) {
      const again = BenchFolder.resume(place);
      assert.equal(again.path, first.path);
      assert.deepEqual(again.config, config);
      assert.deepEqual([again.stored('run a'), again.stored('run b')], [{ ms: 1.5 }, null]);
      assert.equal(again.stored('run c'), undefined);
    }
  });

  it('drops only the step that was half-written when the process was killed', () => {
    const first = BenchFolder.create('quorum', config, out);
    first.store('run a', 1);
    appendFileSync(first.file('journal.jsonl'), '{"step":"run b","resu');
    const again = BenchFolder.resume(out);
    assert.equal(again.stored('run b'), undefined);
    again.store('run b', 2);
    assert.deepEqual(
      [BenchFolder.resume(out).stored('run a'), BenchFolder.resume(out).stored('run b')],
      [1, 2],
    );
  });

  it('rejects a corrupt journal with its line number, and a folder without a journal', () => {
    const { path } = BenchFolder.create('quorum', config, out);
    const file = join(path, 'journal.jsonl');
    writeFileSync(file, `${readFileSync(file, 'utf8')}{"step"\n{}\n`);
    assert.throws(() => BenchFolder.resume(out), /journal.jsonl:2 is corrupt/);
    assert.throws(() => BenchFolder.resume(join(out, 'nowhere')), /there is nothing to resume/);
  });
});

describe('a benchmark config', () => {
  it('is reproduced by one command', () => {
    assert.equal(
      reproCommand({ ...config, sweep: ['r=1..n', 'reads=a b'] }),
      "npm run bench -- --sim --set w=2 --sweep r=1..n --sweep 'reads=a b' --latency wan --seed 7",
    );
  });

  it('resumes if the given options are absent or unchanged', () => {
    assert.deepEqual(resumedConfig(config, { set: [], sweep: [] }, 'x'), config);
    assert.deepEqual(resumedConfig(config, { set: ['w=2'], sweep: [], sim: true, seed: 7 }, 'x'), config);
  });

  it('rejects different options on resume, and lists the differences', () => {
    const differing: readonly (readonly [Partial<BenchConfig>, RegExp])[] = [
      [
        { seed: 8 },
        /x was started with different options: --seed 8 instead of --seed 7\. Its command was\n {2}npm run bench -- --sim/,
      ],
      [{ real: true }, /--real instead of no --real/],
      [
        { sweep: ['r=1..3'], latency: 'lan' },
        /--sweep r=1..3 instead of --sweep r=1..n; --latency lan instead/,
      ],
    ];
    for (const [now, why] of differing)
      assert.throws(
        () => resumedConfig(config, { set: [], sweep: [], ...now }, 'x'),
        (error: Error) => error instanceof UsageError && why.test(error.message),
      );
  });
});
