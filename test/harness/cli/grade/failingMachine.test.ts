/** A correct program is graded on a machine that fails. Each machine is a mount namespace of the test's own. */
import assert from 'node:assert/strict';
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { create } from 'tar';
import { textIn, type Gradebook } from '../../../../harness/contract/grading.ts';
import { isolatedCommand } from '../../../../harness/runtime/netns/isolation.ts';
import { findProgram } from '../../../../harness/runtime/netns/systemPath.ts';
import { commandLine } from '../../../command.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { makeBrokenPrograms } from './brokenPrograms.ts';
import { zipOf } from '../../grading/submissions/zipOf.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';

describe('a failure of the grading machine withholds the grade', () => {
  const folder = temporaryFolder();
  const at = (...names: readonly string[]): string => join(folder(), ...names);
  before(function () {
    needsSandbox(this);
  });

  /** `damage` is a shell command. */
  function gradeAfter(damage: string, ...words: readonly string[]): SpawnSyncReturns<string> {
    const items = [{ id: 'answers', title: 'It answers', points: 1, tests: ['write-and-read'] }];
    writeFileSync(at('rubric.json'), JSON.stringify({ title: 'It answers', items }));
    mkdirSync(at('out'), { recursive: true });
    const flags = ['--rubric', at('rubric.json'), '--out', at('out')];
    const grade = [process.execPath, commandLine, 'grade', ...words, ...flags];
    const [program = '', ...args] = isolatedCommand(['sh', '-c', `${damage} && exec "$@"`, 'sh', ...grade]);
    return spawnSync(program, args, { encoding: 'utf8' });
  }

  /** Writes a submission with an executable run.sh, and returns its folder. */
  function script(...run: readonly string[]): string {
    mkdirSync(at('script'));
    writeFileSync(at('script', 'run.sh'), '#!/bin/sh\n', { mode: 0o755 });
    writeFileSync(
      at('script', 'submission.json'),
      JSON.stringify({ name: 'script', model: 'eventual', run }),
    );
    return at('script');
  }

  /** The reason for withholding each submission. */
  function reasonsAfter(damage: string, ...words: readonly string[]): readonly string[] {
    const { status, stderr } = gradeAfter(damage, ...words);
    assert.equal(status, 2, stderr);
    const book = JSON.parse(readFileSync(at('out', 'gradebook.json'), 'utf8')) as Gradebook;
    return book.submissions.map(({ items: [item] }) => {
      assert.equal(item?.status, 'withheld');
      return textIn(item.why ?? '', 'en');
    });
  }

  it('if the disk is full while an archive is unpacked', async () => {
    const data = 'x'.repeat(100_000);
    writeFileSync(at('data'), data);
    writeFileSync(at('ana.zip'), await zipOf({ data }));
    await create({ file: at('bo.tar'), cwd: folder() }, ['data']);
    const mounts = ['ana', 'bo'].map((name) => {
      const files = at('out', 'submissions', name, 'files');
      mkdirSync(files, { recursive: true });
      return `mount -t tmpfs -o size=4k full '${files}'`;
    });
    // The mount points are then those of an interrupted grading.
    writeFileSync(at('out', 'journal.jsonl'), '');
    const reasons = reasonsAfter(mounts.join(' && '), at('ana.zip'), at('bo.tar'), '--unsafe-no-sandbox');
    assert.equal(reasons.filter((reason) => reason.includes('ENOSPC')).length, 2, reasons.join('\n'));
  });

  for (const [options, message] of [
    ['noexec', /programs cannot be executed in \S+out .*noexec.*--out/],
    ['ro', /cannot write to \S+out \(EROFS\).*--out/],
    ['size=1m', /the disk of \S+out is full.*Free some space/],
  ] as const)
    it(`by not starting, if the output folder is mounted with ${options}`, () => {
      const { status, stderr } = gradeAfter(
        `mount -t tmpfs -o ${options} out '${at('out')}'`,
        script('./run.sh'),
      );
      assert.equal(status, 254, stderr);
      assert.match(stderr, message);
    });

  itLong('only of a program that executes its own file, if the output folder forbids that', () => {
    makeBrokenPrograms(folder(), folder(), ['right', 'exits-at-start']);
    const programs = [at('right'), at('exits-at-start'), script('sh', '-c', './run.sh {port}')];
    const { stdout, stderr } = gradeAfter(`mount -t tmpfs -o noexec out '${at('out')}'`, ...programs);
    assert.match(stdout, /^right +1 of 1$/m, stderr);
    assert.match(stdout, /^exits-at-start +0 of 1$/m);
    assert.match(stdout, /could not be written or run in \S+: script$/m);
  });

  itLong('or repeats the trial, if the disk is full for a moment of it', () => {
    makeBrokenPrograms(folder(), folder(), ['right']);
    const out = at('out');
    const untilStarted = `until ls '${out}'/submissions/right/runs/*/history.jsonl; do sleep 0.02; done`;
    const fill = `${untilStarted}; cat /dev/zero >'${out}/filler'; sleep 2; rm '${out}/filler'`;
    const damage = `mount -t tmpfs -o size=32m out '${out}' && { timeout 120 sh -c "${fill}" >/dev/null 2>&1 & }`;
    const { status, stdout, stderr } = gradeAfter(damage, at('right'), '--unsafe-no-sandbox');
    // A busy machine may disturb the second attempt.
    const expected = status === 0 ? /^right +1 of 1$/m : /Withheld, because .*(was full|overloaded): right$/m;
    assert.match(stdout, expected, stderr);
  });

  it('if hostname is missing and the program needs host names', () => {
    cpSync('test/submissions/shape-hosts', at('ana'), { recursive: true });
    const hostname = findProgram('hostname');
    const damage = hostname === null ? 'true' : `mount --bind /dev/null ${hostname}`;
    assert.match(reasonsAfter(damage, at('ana')).join(), /apt-get install hostname/);
  });
});
