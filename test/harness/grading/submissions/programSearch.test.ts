import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { textIn, type Rubric } from '../../../../harness/contract/grading.ts';
import { findSubmissions } from '../../../../harness/grading/submissions/classDownload.ts';
import { prepareSubmission } from '../../../../harness/grading/submissions/prepare.ts';
import { layoutFor, programFolder } from '../../../../harness/grading/submissions/program.ts';
import { findManifest } from '../../../../harness/targets/submission/manifestFile.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { english } from '../../../english.ts';
import { zipOf, type Contents } from './zipOf.ts';

const item = { id: 'works', title: 'Works', points: 1, tests: ['write-and-read'] };
const plain: Rubric = { title: 'Lab', items: [item] };
const report = { 'report.pdf': '' };

function programIn(folder: string, code = '', model = 'eventual'): Contents {
  const manifest = JSON.stringify({ name: 'store', model, run: ['python3', 'node.py', '{port}'] });
  return { [join(folder, 'submission.json')]: manifest, [join(folder, 'node.py')]: code };
}

function write(folder: string, files: Contents): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}

describe('the program in an upload', () => {
  const folder = temporaryFolder();

  /** For each submission, the folders of its programs or why it has none. */
  async function found(paths: readonly string[], rubric = plain): Promise<Record<string, string>> {
    const out = mkdtempSync(join(folder(), '.out'));
    const results: Record<string, string> = {};
    for (const source of (await findSubmissions(paths, { layout: layoutFor(rubric), out })).submissions) {
      const { folder: root, problem, withheld } = await prepareSubmission(source, rubric, out);
      const folders = (): string[] =>
        rubric.items.map(({ program }) => relative(root, programFolder(root, rubric, program)) || '.');
      results[source.name] =
        withheld === undefined
          ? (english(problem) ?? folders().join(' '))
          : `withheld: ${textIn(withheld, 'en')}`;
    }
    return results;
  }

  /** The result for one upload, as a folder and then as an archive. */
  async function inBothForms(files: Contents, rubric = plain): Promise<readonly string[]> {
    const place = mkdtempSync(join(folder(), 'class'));
    write(join(place, 'Ana_1_assignsubmission_file'), files);
    write(join(place, 'Bo_2_assignsubmission_file'), { 'lab.zip': await zipOf(files) });
    return Object.values(await found([place], rubric));
  }

  it('is found at any depth beside a report, but not among installed packages', async () => {
    const packages = {
      ...programIn('node_modules/a', '1'),
      ...programIn('env/lib/b', '2'),
      'env/pyvenv.cfg': '',
    };
    const files = { ...report, ...programIn('a/b/c/d/e'), ...packages, ...programIn('__MACOSX/a', '3') };
    assert.deepEqual(await inBothForms(files), ['a/b/c/d/e', 'a/b/c/d/e']);
    write(join(folder(), 'own'), files);
    assert.equal(findManifest(join(folder(), 'own')), join(folder(), 'own/a/b/c/d/e/submission.json'));
  });

  it('is found in an inner archive, whatever other archives there are', async () => {
    const code = await zipOf(programIn('src'));
    const photos = await zipOf({ 'a.png': '' });
    const deep = { ...report, 'lab/code.zip': code, 'photos.zip': photos, 'notes/old.rar': 'x' };
    assert.deepEqual(await inBothForms(deep), ['lab/code/src', 'lab/code/src']);
    const twice = { 'all.zip': await zipOf({ ...report, 'code.zip': code }), 'photos.zip': photos };
    assert.deepEqual(await inBothForms(twice), ['all.zip/code/src', 'all/code/src']);
  });

  it('gets the code from an archive beside its submission.json', async () => {
    const files = {
      'lab/submission.json': programIn('.')['submission.json']!,
      'lab/code.zip': await zipOf({ 'src/node.py': 'the code' }),
    };
    write(join(folder(), 'ana'), files);
    writeFileSync(join(folder(), 'bo.zip'), await zipOf(files));
    for (const name of ['ana', 'bo.zip']) {
      const source = { name, path: join(folder(), name), isArchive: name === 'bo.zip' };
      const prepared = await prepareSubmission(source, plain, join(folder(), 'out'));
      assert.equal(readFileSync(join(prepared.folder, 'lab/node.py'), 'utf8'), 'the code');
    }
    assert.deepEqual(readdirSync(join(folder(), 'ana/lab')), ['code.zip', 'submission.json']);
  });

  it('owns the archives and manifests inside it', async () => {
    const files = {
      ...programIn('lab'),
      ...programIn('lab/old', '1'),
      'lab/old.zip': await zipOf(programIn('.', '2')),
    };
    assert.deepEqual(await inBothForms(files), ['lab', 'lab']);
  });

  it('is withheld if there are two that differ, but not if one is a copy', async () => {
    for (const result of await inBothForms({ ...programIn('starter'), ...programIn('lab/code', '1') }))
      assert.match(result, /^withheld: the submission has 2 different programs \(starter, lab\/code\)/);
    const packed = { ...programIn('a/starter'), 'a/mine.zip': await zipOf(programIn('.', '1')) };
    for (const result of await inBothForms(packed))
      assert.match(result, /^withheld: .*\(a\/mine, a\/starter\)/);
    const copy = { ...programIn('a/lab'), 'a/lab.zip': await zipOf(programIn('lab')) };
    assert.deepEqual(await inBothForms(copy), ['a/lab', 'a/lab']);
  });

  it('says which inner archive cannot be opened, and stops at one that is packed again and again', async () => {
    for (const result of await inBothForms({ ...report, 'lab/code.rar': 'x' }))
      assert.match(result, /^lab\/code\.rar: unsupported archive format/);
    let files = programIn('.');
    for (let depth = 0; depth < 7; depth++) files = { 'a.zip': await zipOf(files) };
    for (const result of await inBothForms(files)) assert.match(result, /nested too deeply/);
  });

  it("is the folder with most of the files in the rubric's commands", async () => {
    const rubric = { ...plain, model: 'eventual', build: ['make'], run: ['python3', 'node.py'] };
    const files = { 'report/Makefile': '', 'a/b/c/d/Makefile': '', 'a/b/c/d/node.py': '' };
    assert.deepEqual(await inBothForms(files, rubric), ['a/b/c/d', 'a/b/c/d']);
  });

  it('is found for each part of a course, by folder name or by model', async () => {
    const items = ['quorum', 'counter'].map((program) => ({ ...item, id: program, program }));
    const rubric = { ...plain, items, programs: { quorum: { model: 'quorum' }, counter: { model: 'crdt' } } };
    const files = { ...report, ...programIn('lab/quorum/src'), ...programIn('lab/x/part2', '', 'crdt') };
    assert.deepEqual(await inBothForms(files, rubric), Array(2).fill('lab/quorum/src lab/x/part2'));
  });

  it("is not taken from a classmate's archive through a link", async () => {
    write(folder(), { 'ana/lab.zip': await zipOf(programIn('.')), 'bo/report.pdf': '' });
    symlinkSync('../ana/lab.zip', join(folder(), 'bo/lab.zip'));
    const { ana, bo = '' } = await found([folder()]);
    assert.equal(ana, '.');
    assert.match(bo, /lab\.zip/);
  });

  it('stays with its student, whether the class is given as a folder or as its entries', async () => {
    write(folder(), { ...programIn('ana/lab/code'), ...programIn('bo/v1'), ...programIn('bo/v2', '1') });
    const entries = readdirSync(folder()).map((name) => join(folder(), name));
    const results = await found([folder()]);
    assert.deepEqual(Object.keys(results), ['ana', 'bo']);
    assert.deepEqual(await found(entries), results);
  });

  it('is graded for each student whose file is named after a course and a number', async () => {
    const archive = await zipOf(programIn('.'));
    write(folder(), { 'cs_425_1001_lab.zip': archive, 'cs_425_1002_lab.zip': archive });
    assert.deepEqual(await found([folder()]), { cs_425_1001_lab: '.', cs_425_1002_lab: '.' });
  });
});
