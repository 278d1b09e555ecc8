import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { selectByName } from '../../../../harness/grading/exports/submissionNames.ts';
import { findSubmissions } from '../../../../harness/grading/submissions/classDownload.ts';
import { hashFolder } from '../../../../harness/grading/submissions/contentHash.ts';
import { discoverSubmissions, withUniqueNames } from '../../../../harness/grading/submissions/discover.ts';
import { layoutOf } from '../../../../harness/grading/submissions/layout.ts';
import { BadFiles } from '../../../../harness/grading/submissions/limits.ts';
import { unpack } from '../../../../harness/grading/submissions/unpack.ts';
import { missingProgram, needs } from '../../../programs.ts';

let root: string;
const path = (...names: readonly string[]): string => join(root, ...names);
const makeSubmission = (...names: readonly string[]): string => {
  const folder = path(...names);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'submission.json'), '{}');
  writeFileSync(join(folder, 'node.py'), 'print(1)');
  return folder;
};
const namesIn = (paths: readonly string[], programs: readonly string[] = []): readonly string[] =>
  withUniqueNames(discoverSubmissions(paths, layoutOf(programs)).submissions).map(({ name }) => name);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'ordeal-grade-'));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

describe('submission discovery', () => {
  it('names submissions after their folder or archive, and skips other files', () => {
    const paths = [
      makeSubmission('ana'),
      path('bea.tar.gz'),
      path('README.md'),
      path('ana', 'submission.json'),
    ];
    for (const file of paths.slice(1, 3)) writeFileSync(file, '');
    const { submissions, skipped } = discoverSubmissions(paths, layoutOf());
    assert.deepEqual(
      submissions.map(({ name, isArchive }) => [name, isArchive]),
      [
        ['ana', false],
        ['bea', true],
      ],
    );
    assert.deepEqual(skipped, [path('README.md')]);
  });

  it('finds submissions in a class folder, unless its subfolders are the programs of one submission', () => {
    for (const name of ['quorum', 'eventual']) makeSubmission('class', name);
    assert.deepEqual(namesIn([path('class')]), ['eventual', 'quorum']);
    assert.deepEqual(namesIn([path('class')], ['quorum']), ['class']);
  });

  it('finds submissions with several programs in a class folder', () => {
    for (const name of ['ana', 'bea']) makeSubmission('class', name, 'quorum');
    assert.deepEqual(namesIn([path('class')], ['quorum']), ['ana', 'bea']);
  });

  it('recognises a class folder with a single usable submission or archive', () => {
    makeSubmission('class', 'ana');
    mkdirSync(path('class', 'bo'));
    assert.deepEqual(namesIn([path('class')]), ['ana', 'bo']);
    mkdirSync(path('packed'));
    writeFileSync(path('packed', 'eva.zip'), '');
    assert.deepEqual(namesIn([path('packed')]), ['eva']);
  });

  it('treats a folder as one submission in single mode, whatever else it contains', () => {
    makeSubmission('submission', 'project');
    mkdirSync(path('submission', 'notes'));
    const { submissions } = discoverSubmissions([path('submission')], layoutOf(), { single: true });
    assert.deepEqual(
      submissions.map(({ name }) => name),
      ['submission'],
    );
  });

  it('names a nested project or archive after its enclosing folder', async () => {
    makeSubmission('class', 'ana', 'my project');
    mkdirSync(path('class', 'Bo_123_file'));
    writeFileSync(path('class', 'Bo_123_file', 'work.zip'), '');
    const each = [path('class', 'Bo_123_file'), path('class', 'ana')];
    assert.deepEqual(namesIn(each), ['Bo_123_file', 'ana']);
    const { submissions } = await findSubmissions([path('class')], { layout: layoutOf(), out: path('out') });
    assert.deepEqual(
      submissions.map(({ name, isArchive }) => [name, isArchive]),
      [
        ['Bo_123_file', true],
        ['ana', false],
      ],
    );
  });

  it('skips the output folders of grade and jepsen', () => {
    makeSubmission('class', 'ana');
    mkdirSync(path('class', 'grades', 'submissions'), { recursive: true });
    writeFileSync(path('class', 'grades', 'gradebook.json'), '{}');
    for (const run of ['latest', '2026-12-24T06-35-13-quorum-register'])
      mkdirSync(path('class', 'runs', run), { recursive: true });
    assert.deepEqual(namesIn([path('class')]), ['ana']);
    const each = ['ana', 'grades', 'runs'].map((name) => path('class', name));
    assert.deepEqual(discoverSubmissions(each, layoutOf()).skipped, each.slice(1));
    assert.deepEqual(namesIn(each), ['ana']);
  });

  it('skips the new output folder, unless it is the class folder itself', () => {
    makeSubmission('class', 'ana');
    const names = (out: string): readonly string[] =>
      discoverSubmissions([path('class')], layoutOf(), { out }).submissions.map(({ name }) => name);
    assert.deepEqual(names(path('class')), ['ana']);
    mkdirSync(path('class', 'grades'));
    assert.deepEqual(names(path('class', 'grades')), ['ana']);
  });

  it('selects submissions by name, even if a name contains a comma', () => {
    const { submissions } = discoverSubmissions(
      [makeSubmission('García, Ana'), makeSubmission('bo')],
      layoutOf(),
    );
    const chosen = (list: string): readonly string[] =>
      selectByName(list, submissions).map(({ name }) => name);
    assert.deepEqual(chosen('García, Ana'), ['García, Ana']);
    assert.deepEqual(chosen('bo, García, Ana'), ['bo', 'García, Ana']);
    assert.throws(() => chosen('bo,García'), /--only García: no such submission/);
  });

  it('disambiguates duplicate names', () => {
    const paths = [makeSubmission('ana', 'node'), makeSubmission('bea', 'node')];
    assert.deepEqual(namesIn(paths), ['ana-node', 'bea-node']);
  });

  it('includes archives that cannot be unpacked, so that no student is left out', () => {
    makeSubmission('class', 'ana');
    writeFileSync(path('class', 'pedro.rar'), '');
    assert.deepEqual(namesIn([path('class')]), ['ana', 'pedro']);
  });

  it('rejects a missing path', () => {
    assert.throws(() => namesIn([path('nobody')]), /no such file or folder: /);
  });
});

describe('an archive', () => {
  it('unpacks to the original files', async function () {
    needs(this, missingProgram('python3'));
    makeSubmission('ana');
    const run = 'import shutil, sys; shutil.make_archive(sys.argv[1], sys.argv[2], sys.argv[3])';
    for (const [format, ending] of [
      ['zip', '.zip'],
      ['gztar', '.tar.gz'],
    ] as const) {
      execFileSync('python3', ['-c', run, path('packed'), format, path('ana')]);
      await unpack(path(`packed${ending}`), path(format));
      assert.equal(hashFolder(path(format)), hashFolder(path('ana')));
    }
  });

  it('writes nothing outside its folder', async function () {
    needs(this, missingProgram('python3'));
    const run = 'import sys, zipfile; zipfile.ZipFile(sys.argv[1], "w").writestr("../outside", "x")';
    execFileSync('python3', ['-c', run, path('bad.zip')]);
    await assert.rejects(unpack(path('bad.zip'), path('into')), BadFiles);
    assert.equal(statSync(path('outside'), { throwIfNoEntry: false }), undefined);
  });

  for (const [ending, pack] of [
    [
      'tar',
      "i = tarfile.TarInfo('python3'); i.type = tarfile.SYMTYPE; i.linkname = to; tarfile.open(file, 'w').addfile(i)",
    ],
    [
      'zip',
      "i = zipfile.ZipInfo('python3'); i.create_system = 3; i.external_attr = 0o120777 << 16; zipfile.ZipFile(file, 'w').writestr(i, to)",
    ],
  ] as const)
    it(`preserves the symlinks of a virtual environment: ${ending}`, async function () {
      needs(this, missingProgram('python3'));
      const run = `import sys, tarfile, zipfile; _, file, to = sys.argv; ${pack}`;
      execFileSync('python3', ['-c', run, path(`a.${ending}`), '/usr/bin/env']);
      await unpack(path(`a.${ending}`), path('into'));
      assert.equal(readlinkSync(path('into', 'python3')), '/usr/bin/env');
    });

  it('writes nothing through a symlink that it contains', async function () {
    needs(this, missingProgram('python3'));
    const run = `import sys, tarfile
t = tarfile.open(sys.argv[1], 'w')
for name, to in (('out', sys.argv[2]), ('out/more', 'x')):
    i = tarfile.TarInfo(name); i.type = tarfile.SYMTYPE; i.linkname = to; t.addfile(i)
t.close()`;
    mkdirSync(path('outside'));
    execFileSync('python3', ['-c', run, path('bad.tar'), path('outside')]);
    await unpack(path('bad.tar'), path('into'));
    assert.deepEqual(readdirSync(path('outside')), []);
  });

  it('in an unsupported format is rejected with a list of the supported formats', async () => {
    writeFileSync(path('a.rar'), '');
    await assert.rejects(unpack(path('a.rar'), path('into')), /Submit a \.zip/);
  });

  it('that is too large is rejected, without ending the grading', async function () {
    needs(this, missingProgram('python3'));
    const run = `import sys, tarfile; i = tarfile.TarInfo('a'); i.size = 3 << 30; open(sys.argv[1], 'wb').write(i.tobuf())`;
    execFileSync('python3', ['-c', run, path('huge.tar')]);
    await assert.rejects(unpack(path('huge.tar'), path('into')), /exceeds 100000 files or 2 GiB/);
  });

  it('that is corrupt is rejected with a reason', async () => {
    writeFileSync(path('page.zip'), '<html>log in first</html>');
    await assert.rejects(unpack(path('page.zip'), path('into')), /cannot unpack the archive: /);
  });
});

describe('names that differ only in case', () => {
  const found = ['Ana', 'ana'].map((name) => ({ name, path: `/class/${name}.zip`, isArchive: true }));

  it('get separate folders on a disk that ignores case, and otherwise stay', () => {
    const namesOn = (ignoresCase: boolean): string[] =>
      withUniqueNames(found, ignoresCase).map(({ name }) => name);
    assert.deepEqual(namesOn(true), ['class-Ana', 'class-ana-2']);
    assert.deepEqual(namesOn(false), ['Ana', 'ana']);
  });
});

describe('the hash of a submission', () => {
  it('depends on file contents, not on the location of the folder', () => {
    const [ana, bea] = [makeSubmission('ana'), makeSubmission('bea')];
    mkdirSync(join(bea, 'grades'));
    writeFileSync(join(bea, 'grades', 'journal.jsonl'), '');
    assert.equal(hashFolder(ana), hashFolder(bea));
    writeFileSync(join(bea, 'node.py'), `${readFileSync(join(ana, 'node.py'), 'utf8')} `);
    assert.notEqual(hashFolder(ana), hashFolder(bea));
  });
});
