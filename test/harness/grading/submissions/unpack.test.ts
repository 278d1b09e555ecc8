import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, readlinkSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Header, type HeaderData } from 'tar';
import { textIn } from '../../../../harness/contract/grading.ts';
import { findSubmissions } from '../../../../harness/grading/submissions/classDownload.ts';
import { layoutOf } from '../../../../harness/grading/submissions/layout.ts';
import { Limits } from '../../../../harness/grading/submissions/limits.ts';
import { prepareSubmission } from '../../../../harness/grading/submissions/prepare.ts';
import { unpack } from '../../../../harness/grading/submissions/unpack.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const blockBytes = 512;

function entry(fields: HeaderData, content = '') {
  const header = new Header({ mode: 0o755, size: content.length, ...fields });
  header.encode();
  const body = Buffer.alloc(Math.ceil(content.length / blockBytes) * blockBytes);
  body.write(content);
  return Buffer.concat([header.block!, body]);
}

const tarOf = (entries: readonly Buffer[]) => Buffer.concat([...entries, Buffer.alloc(2 * blockBytes)]);
const program = entry({ type: 'File', path: './old/node.py' }, 'print(1)');
const hardLink = (path: string, linkpath: string) => entry({ type: 'Link', path, linkpath });

describe('a hard link in a tar archive', () => {
  const folder = temporaryFolder();
  const unpacked = (name: string) => join(folder(), 'into', name);

  function unpackEntries(entries: readonly Buffer[], limits?: Limits) {
    const archive = join(folder(), 'ana.tar');
    writeFileSync(archive, tarOf(entries));
    return unpack(archive, unpacked('.'), { limits });
  }

  it('has the content and the mode of its file', async () => {
    await unpackEntries([program, hardLink('./new/node.py', './old/node.py')]);
    assert.equal(readFileSync(unpacked('new/node.py'), 'utf8'), 'print(1)');
    assert.equal(statSync(unpacked('new/node.py')).mode, statSync(unpacked('old/node.py')).mode);
  });

  it('to itself leaves the file as it is', async () => {
    await unpackEntries([program, hardLink('old/node.py', './old/node.py')]);
    assert.equal(readFileSync(unpacked('old/node.py'), 'utf8'), 'print(1)');
  });

  for (const [replaced, expected] of [
    ['old/node.py', ['print(2)', 'print(1)']],
    ['node.py', ['print(1)', 'print(2)']],
  ] as const)
    it(`is parted from its file by a later entry for ${replaced}`, async () => {
      const later = entry({ type: 'File', path: replaced }, 'print(2)');
      await unpackEntries([program, hardLink('node.py', 'old/node.py'), later]);
      const texts = ['old/node.py', 'node.py'].map((name) => readFileSync(unpacked(name), 'utf8'));
      assert.deepEqual(texts, expected);
    });

  it('to a read-only file may be listed twice', async () => {
    const readOnly = entry({ type: 'File', path: 'one', mode: 0o444 }, 'text');
    await unpackEntries([readOnly, hardLink('other', 'one'), hardLink('other', 'one')]);
    assert.equal(readFileSync(unpacked('other'), 'utf8'), 'text');
  });

  it('to a symbolic link becomes one too, even if it dangles and is listed twice', async () => {
    const symbolic = entry({ type: 'SymbolicLink', path: 'one', linkpath: 'absent' });
    await unpackEntries([symbolic, hardLink('other', 'one'), hardLink('other', 'one')]);
    assert.equal(readlinkSync(unpacked('other')), 'absent');
  });

  it('counts with the size of its file towards the limit', async () => {
    const limits = new Limits();
    limits.add(2 * 1024 ** 3 - 'print(1)'.length);
    await assert.rejects(unpackEntries([program, hardLink('node.py', 'old/node.py')], limits), /2 GiB/);
  });

  for (const [path, target, reason] of [
    ['node.py', 'absent.py', /node\.py is not a valid link/],
    ['node.py', 'old', /node\.py is not a valid link/],
    ['node.py', '../rubric.yaml', /node\.py is not a valid link/],
    ['node.py', 'up/rubric.yaml', /node\.py is not a valid link/],
    ['../node.py', 'old/node.py', /path contains '\.\.'/],
  ] as const)
    it(`is rejected from ${path} to ${target}`, async () => {
      writeFileSync(join(folder(), 'rubric.yaml'), 'hidden');
      const up = entry({ type: 'SymbolicLink', path: 'up', linkpath: '..' });
      const old = entry({ type: 'Directory', path: 'old' });
      await assert.rejects(unpackEntries([old, program, up, hardLink(path, target)]), {
        name: 'BadFiles',
        message: reason,
      });
      assert.deepEqual(readdirSync(folder()).sort(), ['ana.tar', 'into', 'rubric.yaml']);
    });
});

describe('a sparse file in a tar archive', () => {
  const folder = temporaryFolder();
  const paxFields =
    '22 GNU.sparse.major=1\n22 GNU.sparse.minor=0\n27 GNU.sparse.name=data.db\n28 GNU.sparse.realsize=4096\n';
  /** GNU tar writes the first with `-S`. bsdtar, which macOS has, writes the second unasked. */
  const formats = {
    gnu: [entry({ type: 'SparseFile', path: 'data.db' })],
    pax: [
      entry({ type: 'ExtendedHeader', path: 'PaxHeader/data.db' }, paxFields),
      entry({ type: 'File', path: 'GNUSparseFile.0/data.db' }, '1\n4096\n0\n'.padEnd(blockBytes, '\0')),
    ],
  };
  const reason = /ana\.tar stores data\.db as a sparse file.*tar -xf/;

  function archiveOf(entries: readonly Buffer[]) {
    const path = join(folder(), 'ana', 'ana.tar');
    mkdirSync(join(folder(), 'ana'));
    writeFileSync(path, tarOf(entries));
    return path;
  }

  const manifest = (name: string) => entry({ type: 'File', path: `${name}/submission.json` }, '{}');

  for (const [format, sparse] of Object.entries(formats)) {
    it(`withholds the mark, in the ${format} format`, async () => {
      const archive = archiveOf([manifest('ana'), ...sparse]);
      for (const path of [archive, join(folder(), 'ana')]) {
        const source = { name: 'ana', path, isArchive: path === archive };
        const { problem, withheld = '' } = await prepareSubmission(source, undefined, join(folder(), 'out'));
        assert.equal(problem, undefined);
        assert.match(textIn(withheld, 'en'), reason);
      }
    });

    it(`is an error in the archive of a class, in the ${format} format`, async () => {
      const archive = archiveOf([manifest('ana'), manifest('bo'), ...sparse]);
      await assert.rejects(
        findSubmissions([archive], { layout: layoutOf([]), out: join(folder(), 'out') }),
        reason,
      );
    });
  }
});

describe('an archive that cannot be unpacked', () => {
  const folder = temporaryFolder();
  const manifestsIn = (folders: readonly string[]) => folders.map((name) => `${name}/submission.json`);

  function submissionsIn(files: readonly string[], programs: readonly string[] = []) {
    const archive = join(folder(), 'lab.tar');
    const entries = files.map((path) => entry({ type: 'File', path }, '{}'));
    writeFileSync(archive, tarOf([...entries, hardLink('lib.py', 'absent.py')]));
    return findSubmissions([archive], { layout: layoutOf(programs), out: join(folder(), 'out') });
  }

  it('is not taken for one submission if it lists a class', async () => {
    for (const files of [manifestsIn(['ana', 'bo']), ['ana.zip', 'bo.zip']])
      await assert.rejects(submissionsIn(files), /lib\.py is not a valid link\. Unpack it yourself/);
  });

  it('is one submission if it lists no more programs than a student hands in', async () => {
    const units = ['quorum', 'counter'];
    assert.equal((await submissionsIn(manifestsIn(['ana']))).submissions.length, 1);
    assert.equal((await submissionsIn(manifestsIn(units), units)).submissions.length, 1);
  });
});
