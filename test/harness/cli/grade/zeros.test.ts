/** What a teacher sees of programs that never run: who gets a zero, who is withheld, and what to do about it. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gradesSummary } from '../../../../harness/cli/grade/summary.ts';
import { readGradebook } from '../../../../harness/grading/exports/gradeFolder.ts';
import { startCommand } from '../../../command.ts';
import { itLongUnless } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('grading programs that never run', () => {
  const folder = temporaryFolder();
  const at = (...names: readonly string[]): string => join(folder(), ...names);

  function write(files: Readonly<Record<string, string>>): void {
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(dirname(at(file)), { recursive: true });
      writeFileSync(at(file), text);
    }
  }

  const grade = (...words: readonly string[]) =>
    startCommand(['grade', ...words, '--out', at('out'), '--unsafe-no-sandbox', '--jobs', '1']).ended;

  for (const runtime of ['process', 'sim'])
    itLongUnless(runtime === 'process')(
      `withholds by cause what is not the student's fault, with runtime ${runtime}`,
      async () => {
        const items = [{ id: 'works', title: 'It works', points: 7, tests: ['write-and-read'] }];
        const run = ['python3', 'node.py', '{port}'];
        write({
          'rubric.json': JSON.stringify({ title: 'Lab', model: 'eventual', nodes: 1, run, runtime, items }),
          'class/ana/node.py': 'import absent_helpers',
          'class/ana/requirements.txt': 'absent_helpers',
          'class/bo/node.py': 'from absent_helpers import store',
          'class/bo/requirements.txt': 'absent_helpers',
          'class/cy/node.py': 'raise OSError(28, "No space left on device")',
          'class/di/notes.txt': '',
          'class/eva/node.py': 'import absent_course',
        });
        symlinkSync('../ana/node.py', at('class/di/node.py'));
        const { code, stdout, stderr } = await grade(at('class'), '--rubric', at('rubric.json'));
        assert.equal(code, 2, stderr);
        assert.match(
          stdout,
          /^ {2}Withheld, because this machine lacks absent_helpers: ana; bo\n {4}Install it/m,
        );
        assert.match(stdout, /^ {2}Withheld, because of a link into another submission: di$/m);
        assert.match(
          stdout,
          /^ {2}Withheld \(.*absent_course, which is either a package.*not handed in\): eva$/m,
        );
        // A busy machine withholds every failed start.
        assert.match(stdout, /^cy +0 of 7$|overloaded: cy$/m);

        assert.match(stdout, /does not build or start: cy$|overloaded: cy$/m);

        const book = readGradebook(at('out'))!;
        assert.deepEqual(book.reconciliation.withheld?.[0]?.cause, {
          kind: 'missing',
          name: 'absent_helpers',
        });
        const spanish = gradesSummary(book, { out: at('out'), language: 'es' });
        assert.match(
          spanish,
          /Nota retenida, porque a esta máquina le falta absent_helpers: ana; bo\n {4}Instálalo/,
        );
        assert.match(
          readFileSync(at('out/index.html'), 'utf8'),
          /lacks absent_helpers:<\/b> ana; bo.{0,20}Install it/,
        );
      },
    );

  it('fails for a class folder that is empty', async () => {
    write({ 'class/.gitkeep': '' });
    const { code, stderr } = await grade(at('class'));
    assert.equal(code, 254);
    assert.match(stderr, /nothing to grade/);
  });

  it('fails for a single file, and says how to make it a submission', async () => {
    write({ 'node.py': '' });
    const { code, stderr } = await grade(at('node.py'));
    assert.equal(code, 254);
    assert.match(stderr, /nothing to grade: node\.py is not a submission.*ordeal init/);
  });

  it("says once that the manifest is missing, with an example of the rubric's model", async () => {
    write({ 'ana/server.js': '' });
    const { stdout } = await grade(at('ana'), '--rubric', 'quorum');
    const feedback = readFileSync(at('out/grades.csv'), 'utf8').replaceAll('""', '"');
    for (const text of [stdout, feedback]) assert.equal(text.split('has no submission.json').length, 2, text);
    assert.match(feedback, /"model": "quorum",\s+"run": \["node", "server\.js"[^]*ordeal init/);
  });
});
