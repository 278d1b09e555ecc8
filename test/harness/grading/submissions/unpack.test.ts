import assert from 'node:assert/strict';
import { readdirSync, readFileSync, readlinkSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Header, type HeaderData } from 'tar';
import { Limits, unpack } from '../../../../harness/grading/submissions/unpack.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const blockBytes = 512;

function entry(fields: HeaderData, content = '') {
  const header = new Header({ mode: 0o755, size: content.length, ...fields });
  header.encode();
  const body = Buffer.alloc(Math.ceil(content.length / blockBytes) * blockBytes);
  body.write(content);
  return Buffer.concat([header.block!, body]);
}

const program = entry({ type: 'File', path: './old/node.py' }, 'print(1)');
const hardLink = (path: string, linkpath: string) => entry({ type: 'Link', path, linkpath });

describe('a hard link in a tar archive', () => {
  const folder = temporaryFolder();
  const unpacked = (name: string) => join(folder(), 'into', name);

  function unpackEntries(entries: readonly Buffer[], limits?: Limits) {
    const archive = join(folder(), 'ana.tar');
    writeFileSync(archive, Buffer.concat([...entries, Buffer.alloc(2 * blockBytes)]));
    return unpack(archive, unpacked('.'), limits);
  }

  it('becomes a copy of its file, with the same mode', async () => {
    await unpackEntries([program, hardLink('./new/node.py', './old/node.py')]);
    assert.equal(readFileSync(unpacked('new/node.py'), 'utf8'), 'print(1)');
    assert.equal(statSync(unpacked('new/node.py')).mode, statSync(unpacked('old/node.py')).mode);
  });

  it('to itself leaves the file as it is', async () => {
    await unpackEntries([program, hardLink('old/node.py', './old/node.py')]);
    assert.equal(readFileSync(unpacked('old/node.py'), 'utf8'), 'print(1)');
  });

  it('to a symbolic link becomes one too', async () => {
    const symbolic = entry({ type: 'SymbolicLink', path: 'one', linkpath: 'old/node.py' });
    await unpackEntries([program, symbolic, hardLink('other', 'one')]);
    assert.equal(readlinkSync(unpacked('other')), 'old/node.py');
  });

  it('counts with the size of its file towards the limit', async () => {
    const limits = new Limits();
    limits.add(2 * 1024 ** 3 - 'print(1)'.length);
    await assert.rejects(unpackEntries([program, hardLink('node.py', 'old/node.py')], limits), /2 GiB/);
  });

  for (const [path, target] of [
    ['node.py', 'absent.py'],
    ['node.py', 'old'],
    ['node.py', '../rubric.yaml'],
    ['node.py', 'up/rubric.yaml'],
    ['../node.py', 'old/node.py'],
  ] as const)
    it(`is rejected from ${path} to ${target}`, async () => {
      writeFileSync(join(folder(), 'rubric.yaml'), 'hidden');
      const up = entry({ type: 'SymbolicLink', path: 'up', linkpath: '..' });
      await assert.rejects(unpackEntries([program, up, hardLink(path, target)]), {
        name: 'BadArchive',
        message: `${path} is not a valid link`,
      });
      assert.deepEqual(readdirSync(folder()).sort(), ['ana.tar', 'into', 'rubric.yaml']);
    });
});
