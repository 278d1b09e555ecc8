import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { ZipFile } from 'yazl';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { openClassArchives } from '../../../../harness/grading/submissions/classDownload.ts';
import {
  discoverSubmissions,
  isClass,
  type SubmissionSource,
} from '../../../../harness/grading/submissions/discover.ts';
import { prepareSubmission } from '../../../../harness/grading/submissions/prepare.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

type Contents = Readonly<Record<string, string | Buffer>>;

function zipOf(files: Contents): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [name, content] of Object.entries(files)) zip.addBuffer(Buffer.from(content), name);
  zip.end();
  return buffer(zip.outputStream);
}

describe('an archive of a class', () => {
  const folder = temporaryFolder();
  const program = { 'submission.json': '{}', 'node.py': '' };

  async function submissionsIn(files: Contents): Promise<readonly SubmissionSource[]> {
    const archive = join(folder(), 'download.zip');
    writeFileSync(archive, await zipOf(files));
    const paths = await openClassArchives([archive], join(folder(), 'out'), (inner) =>
      isClass(inner, [], []),
    );
    return discoverSubmissions(paths, []).submissions;
  }
  const summary = (found: readonly SubmissionSource[]): readonly string[] =>
    found
      .map(
        ({ name, path, isArchive }) => `${name}: ${isArchive ? basename(path) : readdirSync(path).join(' ')}`,
      )
      .sort();

  it('from Canvas has one submission per student, however many files they uploaded', async () => {
    const found = await submissionsIn({
      'garciaana_LATE_501_9001_lab.zip': await zipOf(program),
      'garciaana_LATE_501_9002_report.pdf': '',
      'leebo_502_9003_submission-1.json': '{}',
      'leebo_502_9004_node.py': '',
    });
    assert.deepEqual(summary(found), [
      'garciaana_LATE_501_9001_lab: garciaana_LATE_501_9001_lab.zip',
      'leebo_502: node.py submission-1.json submission.json',
    ]);
  });

  it('from Moodle has one submission per student, without their online text', async () => {
    const found = await submissionsIn({
      'Ana García_101_assignsubmission_file_/lab.zip': await zipOf(program),
      'Ana García_101_assignsubmission_onlinetext_/onlinetext.html': '',
      'Bo Lee_7_assignsubmission_file/submission.json': '{}',
      'Eva Ruiz_8_assignsubmission_file_submission.json': '{}',
    });
    assert.deepEqual(summary(found), [
      'Ana García_101_assignsubmission_file_: lab.zip',
      'Bo Lee_7_assignsubmission_file: submission.json',
      'Eva Ruiz_8: submission.json',
    ]);
  });

  it('may also be a compressed folder of submissions, unlike the project of one student', async () => {
    const names = async (files: Contents): Promise<readonly string[]> =>
      (await submissionsIn(files)).map(({ name }) => name);
    assert.deepEqual(await names({ 'all/ana/submission.json': '', 'all/bo.zip': '' }), ['ana', 'bo']);
    assert.deepEqual(await names({ 'src/submission.json': '', 'docs/report.pdf': '' }), ['download']);
  });
});

describe('a submission from a Mac', () => {
  const folder = temporaryFolder();

  it('has its files under the names that its code and commands use', async () => {
    const run = ['node', 'store.mjs'];
    const zip = await zipOf({
      ['réplica.mjs'.normalize('NFD')]: 'replica',
      'Store.mjs': 'store',
      'submission.json': JSON.stringify({ name: 'ana', model: 'eventual', run }),
    });
    // Clears the UTF-8 flag in each entry of the central directory.
    for (let at = zip.indexOf('PK\x01\x02'); at >= 0; at = zip.indexOf('PK\x01\x02', at + 1))
      zip.writeUInt16LE(zip.readUInt16LE(at + 8) & ~0x800, at + 8);
    const path = join(folder(), 'ana.zip');
    writeFileSync(path, zip);
    const prepared = await prepareSubmission({ name: 'ana', path, isArchive: true }, undefined, folder());
    const contents = ['réplica.mjs', 'store.mjs'].map((name) =>
      readFileSync(join(prepared.folder, name), 'utf8'),
    );
    assert.deepEqual(contents, ['replica', 'store']);
  });
});

describe('a class that submits only code', () => {
  const folder = temporaryFolder();

  it("is recognised by the files in the rubric's commands", () => {
    writeFiles(folder(), { 'ana/node.py': '', 'ana/tests/a.py': '', 'bo/lab/node.py': '', 'roster.csv': '' });
    const names = (path: string): readonly string[] =>
      discoverSubmissions([path], [], false, ['node.py']).submissions.map(({ name }) => name);
    assert.deepEqual([names(folder()), names(join(folder(), 'ana'))], [['ana', 'bo'], ['ana']]);
  });
});
