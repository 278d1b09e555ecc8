import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { junitXml } from '../../../reports/ci/junit.ts';
import { reporterFlag } from '../../../harness/cli/reporters.ts';
import { requireGradeFolder } from '../../../harness/grading/exports/folderOwner.ts';
import { runCommand } from '../../command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

describe('the file of an output flag', function () {
  this.timeout(60_000);
  const folder = temporaryFolder();
  const history = 'test/samples/stale-read.edn';

  it('gets its folder', async () => {
    const [junit, report, edn] = ['a/b/junit.xml', 'c/report.html', 'd/history.edn'].map((name) =>
      join(folder(), name),
    );
    const flags = ['--reporter', `junit=${junit}`, '--report', report!, '--export-edn', edn!];
    assert.equal((await runCommand(['check', history, ...flags])).code, 1);
    assert.match(readFileSync(junit!, 'utf8'), /<failure /);
    assert.deepEqual([existsSync(report!), existsSync(edn!)], [true, true]);
  });

  it('is refused before any work, with the name of its flag', async () => {
    writeFileSync(join(folder(), 'file'), '');
    const { code, stdout, stderr } = await runCommand([
      'check',
      history,
      '--reporter',
      `junit=${folder()}/file/a.xml`,
    ]);
    assert.deepEqual([code, stdout], [254, '']);
    assert.match(stderr, /--reporter.*a\.xml cannot be written/);
  });

  it('is refused if it names a folder, also one that does not exist yet', async () => {
    for (const path of [folder(), `${folder()}/new/`, '']) {
      const { code, stdout, stderr } = await runCommand(['check', history, '--report', path]);
      assert.deepEqual([code, stdout], [254, ''], path);
      assert.match(stderr, /--report.*not of a folder/);
    }
  });

  it('is refused in Spanish too', async () => {
    const { stderr } = await runCommand(['check', history, '--language', 'es', '--report', `${history}/a`]);
    assert.match(stderr, /No se puede escribir .*\/a: /);
  });

  it('may be inside a new folder of grades', () => {
    const out = join(folder(), 'grades');
    reporterFlag().parseArg!(`junit=${out}/ci/results/junit.xml`, []);
    requireGradeFolder(out);
    writeFileSync(join(out, 'ci/results/notes.txt'), '');
    assert.throws(() => requireGradeFolder(out), /ci/);
  });
});

describe('a JUnit test', () => {
  it('has its seed as a property of the suite, and not in its name', () => {
    const xml = junitXml('ordeal', [
      { name: 'raft register', seed: 7, cases: [{ name: 'pram', outcome: 'passed', seconds: 1 }] },
    ]);
    assert.match(xml, /<property name="seed" value="7"\/>.*classname="raft register" name="pram"/s);
  });
});
