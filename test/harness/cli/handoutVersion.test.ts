import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { release } from '../../../harness/build/release.ts';
import { versionWarning } from '../../../harness/cli/handoutVersion.ts';
import { phraseIn } from '../../../harness/contract/messages/index.ts';
import { autograder } from '../../../harness/grading/exports/autograder.ts';
import { versionIn } from '../../../harness/targets/submission/versionLine.ts';
import { writeHandout } from '../../../harness/grading/handout/writeHandout.ts';
import { loadRubric } from '../../../harness/grading/rubrics/select.ts';
import { runCommand } from '../../command.ts';

describe("a hand-out's version", () => {
  let [folder, rubric, original] = ['', '', ''];
  const older = () => original.replace(release(), '0.9.1');

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'ordeal-version-'));
    writeHandout({ template: 'node', language: 'en', out: folder });
    rubric = join(folder, 'rubric.yaml');
    original = readFileSync(rubric, 'utf8');
  });
  afterEach(() => writeFileSync(rubric, original));
  after(() => rmSync(folder, { recursive: true }));

  it('is recorded, and causes no warning under that version', () => {
    assert.equal(versionIn(rubric), release());
    assert.equal(versionWarning(rubric, folder), undefined);
  });

  it('is recorded in an autograder too', () => {
    const files = autograder({ rubric: loadRubric('raft'), language: 'en' });
    for (const name of ['rubric.yaml', 'setup.sh']) assert(files[name].includes(`Ordeal ${release()}\n`));
  });

  it('is found from the rubric, the program or a part of a course, as Windows saves it', () => {
    writeFileSync(rubric, `\uFEFF${older().replaceAll('\n', '\r\n')}`);
    for (const [given, program] of [
      [rubric],
      [folder],
      [undefined, folder],
      [undefined, join(folder, 'part')],
    ])
      assert.match(phraseIn(versionWarning(given, program), 'en'), /for Ordeal 0\.9\.1, but/);
  });

  it('does not concern a teacher who grades by another rubric', () => {
    writeFileSync(rubric, older());
    assert.equal(versionWarning('raft', folder), undefined);
  });

  it("is printed in the student's language", async () => {
    writeFileSync(rubric, older());
    for (const args of [
      ['sim', '--test', 'none-such'],
      ['grade', '--rubric', rubric, '--dry-run'],
    ]) {
      const { stderr } = await runCommand([...args, folder, '--language', 'es']);
      assert.match(stderr, /es para Ordeal 0\.9\.1/);
    }
  }).timeout(120_000);
});
