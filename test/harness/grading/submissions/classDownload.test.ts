import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { findSubmissions } from '../../../../harness/grading/submissions/classDownload.ts';
import { discoverSubmissions } from '../../../../harness/grading/submissions/discover.ts';
import { layoutOf } from '../../../../harness/grading/submissions/layout.ts';
import { platformName } from '../../../../harness/grading/submissions/platformNames.ts';
import { prepareSubmission } from '../../../../harness/grading/submissions/prepare.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { english } from '../../../english.ts';
import { zipOf, type Contents } from './zipOf.ts';

const manifest = JSON.stringify({ run: ['python3', 'node.py'] });
const program = { 'submission.json': manifest, 'node.py': '' };
const prefixed = (prefix: string, files: Contents): Contents =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [prefix + name, content]));

describe('a download of a class', () => {
  const folder = temporaryFolder();

  /** The files of each submission, then what is left over. Checks that every way to pass the download agrees. */
  async function contentsOf(files: Contents, programs: readonly string[] = []): Promise<readonly string[]> {
    const at = (...names: readonly string[]): string => join(folder(), ...names);
    writeFileSync(at('download.zip'), await zipOf(files));
    writeFileSync(at('again.zip'), await zipOf({ ...prefixed('class/', files), '__MACOSX/class/._a': '' }));
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(dirname(at('lab', 'unpacked', name)), { recursive: true });
      writeFileSync(at('lab', 'unpacked', name), content);
    }
    const listing = (): string[] => readdirSync(at('lab'), { recursive: true, encoding: 'utf8' });
    const before = listing();
    const each = readdirSync(at('lab', 'unpacked')).map((name) => at('lab', 'unpacked', name));
    const results: (readonly string[])[] = [];
    for (const paths of [
      [at('download.zip')],
      [at('again.zip')],
      [at('lab', 'unpacked')],
      [at('lab')],
      each,
    ]) {
      const { submissions, leftOver } = await findSubmissions(paths, {
        layout: layoutOf(programs),
        out: at('out'),
      });
      const lines = leftOver.map(({ name }) => `left over: ${name}`);
      for (const source of submissions) {
        const prepared = await prepareSubmission(source, { title: '', items: [] }, at('out'));
        const inside = (): string[] => readdirSync(prepared.folder, { recursive: true, encoding: 'utf8' });
        lines.push(
          `${source.name}: ${english(prepared.problem)?.split(':')[0] ?? inside().sort().join(' ')}`,
        );
      }
      results.push(lines.sort());
    }
    const [first = []] = results;
    for (const result of results) assert.deepEqual(result, first);
    assert.deepEqual(listing(), before, "the teacher's folder is unchanged");
    return first;
  }

  it('from Canvas has one submission per student, however many files they uploaded', async () => {
    const found = await contentsOf({
      'garciaana_LATE_501_9001_lab.zip': await zipOf(program),
      'garciaana_LATE_501_9002_report.pdf': '',
      'leebo_502_9003_submission-1.json': '{}',
      'leebo_502_9004_node.py': '',
    });
    assert.deepEqual(found, [
      'garciaana_LATE_501_9001_lab: node.py submission.json',
      'leebo_502: node.py submission-1.json submission.json',
      'left over: garciaana_LATE_501_9002_report.pdf',
    ]);
  });

  it('from Moodle has one submission per student, without their online text', async () => {
    const found = await contentsOf({
      'Ana García_101_assignsubmission_file_/lab.zip': await zipOf(program),
      'Ana García_101_assignsubmission_file_/photos.zip': await zipOf({ 'a.png': '' }),
      'Ana García_101_assignsubmission_onlinetext_/onlinetext.html': '',
      'Bo Lee_7_assignsubmission_file/submission.json': '{}',
      'Eva Ruiz_8_assignsubmission_file_submission.json': '{}',
      'Default group_assignsubmission_file/submission.json': '{}',
      '.NET fans_4_assignsubmission_file/submission.json': '{}',
    });
    assert.deepEqual(found, [
      '.NET fans_4_assignsubmission_file: submission.json',
      'Ana García_101_assignsubmission_file_: node.py submission.json',
      'Bo Lee_7_assignsubmission_file: submission.json',
      'Default group_assignsubmission_file: submission.json',
      'Eva Ruiz_8: submission.json',
      'left over: Ana García_101_assignsubmission_onlinetext_',
      'left over: photos.zip',
    ]);
  });

  it('has the program of a student who uploaded both archives and loose files', async () => {
    const found = await contentsOf({
      'ana_501_1_submission.json': manifest,
      'ana_501_2_node.py': '',
      'ana_501_3_photos.zip': await zipOf({ 'a.png': '' }),
      'bo_502_4_submission.json': manifest,
      'bo_502_5_code.zip': await zipOf({ 'lab/node.py': '' }),
      'cy_503_6_photos.rar': '',
      'cy_503_7_lab.zip': await zipOf(program),
      'cy_503_8_submission.json': manifest,
    });
    assert.deepEqual(found, [
      'ana_501: node.py photos.zip submission.json',
      'bo_502: node.py submission.json',
      'cy_503_7_lab: node.py submission.json',
      'left over: ana_501_3_photos.zip',
      'left over: cy_503_6_photos.rar',
      'left over: cy_503_8_submission.json',
    ]);
  });

  it('has two submissions if a student uploaded two programs, unless the rubric expects several', async () => {
    const files = {
      'ana_501_1_quorum.zip': await zipOf(program),
      'ana_501_2_counter-1.zip': await zipOf({ 'lab/submission.json': '' }),
    };
    assert.deepEqual(await contentsOf(files), [
      'ana_501_1_quorum: node.py submission.json',
      'ana_501_2_counter-1: lab lab/submission.json',
    ]);
    assert.deepEqual(await contentsOf(files, ['quorum', 'counter']), [
      'ana_501: counter counter/submission.json quorum quorum/node.py quorum/submission.json',
    ]);
  });

  it('survives unusual names, stray files, empty uploads and links', async () => {
    const found = await contentsOf({
      'team_b_502_9001_submission.json': '',
      'team_1_503_9002_submission.json': '',
      'team_1_503_9003_node.py': '',
      'LATE_anon_Xy3ab_9004_submission.json': '',
      'ana_504_9005_lab.zip': '',
      'bo_505_link.html': '',
      'cy_506_9006_submission.json': '',
      'cy_506_9007_submission.json': '',
      'by-email.zip': await zipOf(program),
      'notes.txt': '',
    });
    assert.deepEqual(found, [
      'LATE_anon_Xy3ab: submission.json',
      'ana_504_9005_lab: cannot unpack the archive',
      'bo_505: bo_505_link.html',
      'by-email: node.py submission.json',
      'cy_506: submission.json',
      'left over: cy_506_9006_submission.json',
      'left over: notes.txt',
      'team_1_503: node.py submission.json',
      'team_b_502: submission.json',
    ]);
  });

  it('names the student, not a number in the name of their group or file', () => {
    const ids = ['team_1_503_9002_lab.zip', 'ana_503_9002_20240101_lab.zip', 'team_1_LATE_503_text.html'];
    assert.deepEqual(
      ids.map((name) => platformName(name)?.id),
      ['503', '503', '503'],
    );
  });

  it('may also be a compressed folder of submissions, unlike the project of one student', async () => {
    const names = async (files: Contents): Promise<readonly string[]> => {
      const archive = join(folder(), 'download.zip');
      writeFileSync(archive, await zipOf(files));
      const found = await findSubmissions([archive], { layout: layoutOf(), out: join(folder(), 'out') });
      return [...found.submissions, ...found.leftOver].map(({ name }) => name);
    };
    assert.deepEqual(await names({ 'all/ana/submission.json': '', 'all/bo.zip': '', 'all/cy.py': '' }), [
      'ana',
      'bo',
      'cy.py',
    ]);
    assert.deepEqual(await names({ 'src/submission.json': '', 'docs/report.pdf': '' }), ['download']);
    const photos = { 'shot_2024_01_a.png': '', 'shot_2024_02_b.png': '' };
    assert.deepEqual(await names({ 'src/submission.json': '', ...photos }), ['download']);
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
      discoverSubmissions([path], layoutOf([], ['node.py'])).submissions.map(({ name }) => name);
    assert.deepEqual([names(folder()), names(join(folder(), 'ana'))], [['ana', 'bo'], ['ana']]);
  });
});
