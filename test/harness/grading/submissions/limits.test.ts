/** Whole gradings of files that cannot be read. The other submissions have no program, so no trial runs. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { Header, type HeaderData } from 'tar';
import { ZipFile } from 'yazl';
import { buffer } from 'node:stream/consumers';
import { dryRun } from '../../../../harness/grading/dryRun.ts';
import { grade, type GradeOptions } from '../../../../harness/grading/grade.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { findSubmissions } from '../../../../harness/grading/submissions/classDownload.ts';
import { hashFolder, hashUnlessAborted } from '../../../../harness/grading/submissions/contentHash.ts';
import { layoutOf } from '../../../../harness/grading/submissions/layout.ts';
import { Limits } from '../../../../harness/grading/submissions/limits.ts';
import { unpack } from '../../../../harness/grading/submissions/unpack.ts';
import { accountOf } from '../../../../reports/grade/reconciliation.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const blockBytes = 512;
const gibibyte = 1024 ** 3;

function header(fields: HeaderData): Buffer {
  const made = new Header({ type: 'File', mode: 0o644, size: 0, ...fields });
  made.encode();
  return Buffer.from(made.block!);
}

/** Its files are empty, and one block marks its end. */
function tarOf(paths: readonly string[]): Buffer {
  return Buffer.concat([...paths.map((path) => header({ path })), Buffer.alloc(blockBytes)]);
}

function zipOf(paths: readonly string[]): Promise<Buffer> {
  const zip = new ZipFile();
  for (const path of paths) zip.addBuffer(Buffer.from('{}'), path, { compress: false });
  zip.end();
  return buffer(zip.outputStream);
}

describe('reading what was handed in', () => {
  const folder = temporaryFolder();
  const at = (...names: readonly string[]): string => join(folder(), ...names);
  const optionsFor = (path: string, more: Partial<GradeOptions> = {}): GradeOptions => ({
    submissions: [at(path)],
    rubric: 'quorum',
    unsafeNoSandbox: true,
    out: at('out'),
    ...more,
  });
  const find = (...paths: readonly string[]) =>
    findSubmissions(
      paths.map((path) => at(path)),
      { layout: layoutOf(), out: at('out') },
    );
  beforeEach(() => writeFiles(at('class'), { 'bo/submission.json': '' }));

  it('gives an archive and a folder over the limit the same result, and grades their classmates', async () => {
    // Reading beyond the header would find the archive damaged.
    writeFileSync(at('class', 'ana.tar.gz'), gzipSync(header({ path: 'data.log', size: 30 * gibibyte })));
    writeFiles(at('class', 'cy'), { 'submission.json': '', 'data.log': '' });
    truncateSync(at('class', 'cy', 'data.log'), 2 * gibibyte + 1);
    writeFileSync(at('class', 'di.zip'), '<html>log in first</html>');
    const book = await grade(optionsFor('class'));
    assert.deepEqual(
      book.submissions.map(({ name, score, needsPerson }) => [name, score, needsPerson]),
      ['ana', 'bo', 'cy', 'di'].map((name) => [name, 0, false]),
    );
    const [unreadable, neverRan] = accountOf(book, 'en').lists;
    const advice = 'exceeds 100000 files or 2 GiB. Submit only the folder of your program';
    assert.deepEqual(unreadable?.names.slice(0, 2), [
      `ana (the archive ${advice})`,
      `cy (the submission ${advice})`,
    ]);
    assert.match(unreadable.names[2]!, /^di \(cannot unpack the archive/);
    assert.deepEqual(neverRan?.names, ['bo']);
  });

  it('writes nothing of an archive whose last file is one too many', async () => {
    writeFileSync(at('a.tar'), tarOf(['one', 'two']));
    writeFileSync(at('a.zip'), await zipOf(['one', 'two']));
    for (const name of ['a.tar', 'a.zip']) {
      const limits = new Limits();
      for (let count = 1; count < 100_000; count++) limits.add(0);
      await assert.rejects(unpack(at(name), at('into'), { limits }), { name: 'TooLarge' });
      assert.ok(!existsSync(at('into')));
    }
  });

  it('hashes names, lengths and contents as stored results expect, across pieces', async () => {
    const large = 'abc'.repeat(2 ** 20);
    writeFiles(at('ana'), { 'a/large': large, b: '', '.git/HEAD': 'ignored' });
    symlinkSync('a/large', at('ana', 'c'));
    symlinkSync('año', at('ana', 'd'));
    const hashed = ['a/large', large.length, `${large}b`, 0, 'c', large.length, `${large}d`, 3, 'año'].join(
      '\0',
    );
    const expected = createHash('sha256').update(hashed).digest('hex');
    assert.equal(hashFolder(at('ana')), expected);
    assert.equal(await hashUnlessAborted(at('ana'), undefined), expected);
  });

  it('stops when it is aborted, in a folder or an archive', async () => {
    writeFileSync(at('a.tar'), tarOf(['one']));
    writeFileSync(at('a.zip'), await zipOf(['one']));
    for (const read of [
      (signal: AbortSignal) => hashUnlessAborted(at('class'), signal),
      (signal: AbortSignal) => unpack(at('a.tar'), at('into'), { signal }),
      (signal: AbortSignal) => unpack(at('a.zip'), at('into'), { signal }),
      (signal: AbortSignal) => dryRun(optionsFor('class', { signal })),
      (signal: AbortSignal) => grade(optionsFor('class', { signal })),
    ]) {
      const stop = new AbortController();
      const reading = read(stop.signal);
      stop.abort();
      await assert.rejects(reading, { name: 'Interrupted' });
    }
    assert.deepEqual(readdirSync(folder()).sort(), ['a.tar', 'a.zip', 'class', 'out']);
  });

  describe('from an archive that is cut short', () => {
    const manifests = ['ana/submission.json', 'bo/submission.json'];
    const download = ['Ana', 'Bo'].map(
      (name, id) => `${name}_${id + 1}_assignsubmission_file/submission.json`,
    );
    const refusal = { name: 'UsageError', message: /cannot be read whole/ };

    it('refuses a class, wherever the cut is', async () => {
      const tar = tarOf(manifests);
      // Without compression, every byte before the checksum belongs to the tar archive.
      const gzip = gzipSync(tar, { level: 0 }).subarray(0, -8);
      for (const [name, whole] of Object.entries({
        'c.tar': tar,
        'c.tgz': gzip,
        'c.zip': await zipOf(manifests),
      })) {
        for (let bytes = 0; bytes < whole.length; bytes += blockBytes / 4) {
          writeFileSync(at(name), whole.subarray(0, bytes));
          await assert.rejects(find(name), refusal, `${name} at ${bytes}`);
        }
      }
      writeFileSync(at('c.tar'), tar);
      assert.equal((await find('c.tar')).submissions.length, 2);
    });

    it('refuses a download beside a late submission, and the only archive in a folder', async () => {
      writeFileSync(at('c.zip'), (await zipOf(download)).subarray(0, 100));
      writeFileSync(at('c.tar'), tarOf(download).subarray(0, blockBytes));
      for (const name of ['c.zip', 'c.tar']) await assert.rejects(find(name, 'class/bo'), refusal);
      mkdirSync(at('downloads'));
      writeFileSync(at('downloads', 'c.zip'), (await zipOf(manifests)).subarray(0, 100));
      await assert.rejects(find('downloads'), refusal);
    });

    it('leaves the earlier marks as they are', async () => {
      const whole = await zipOf(manifests);
      writeFileSync(at('c.zip'), whole);
      await grade(optionsFor('c.zip'));
      const marks = () =>
        ['gradebook.json', 'grades.csv'].map((name) => readFileSync(at('out', name), 'utf8'));
      const before = marks();
      writeFileSync(at('c.zip'), whole.subarray(0, -1));
      await assert.rejects(grade(optionsFor('c.zip')), refusal);
      assert.deepEqual(marks(), before);
    });

    it("takes it for one student's on Gradescope, or if a platform names it so", async () => {
      const cut = (await zipOf(manifests)).subarray(0, 100);
      for (const name of ['lab.zip', 'ana_1001_2002_lab.zip']) writeFileSync(at(name), cut);
      const single = await findSubmissions([at('lab.zip')], {
        layout: layoutOf(),
        out: at('out'),
        single: true,
      });
      for (const { submissions } of [single, await find('ana_1001_2002_lab.zip')])
        assert.equal(submissions.length, 1);
    });
  });
});
