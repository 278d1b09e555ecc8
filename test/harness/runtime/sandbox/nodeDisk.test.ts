import assert from 'node:assert/strict';
import { lstatSync, mkdirSync, readdirSync, rmdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { NodeDisk } from '../../../../harness/runtime/sandbox/nodeDisk.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('the disk of a sandboxed node', () => {
  const folder = temporaryFolder();
  const at = (path: string): string => join(folder(), path);

  it('gives its folders back, but not a link that took the place of one', () => {
    const folders = ['n1/data', 'n1/copy', 'shared'].map(at);
    for (const path of folders) mkdirSync(path, { recursive: true });
    const disk = new NodeDisk(at('n1'), at('disk'));
    assert.deepEqual(disk.gather(folders), [at('shared')]);
    writeFileSync(at('disk/data/journal'), '');
    assert.deepEqual(readdirSync(at('n1/data')), ['journal']);
    rmdirSync(at('disk/copy'));
    symlinkSync(at('shared'), at('disk/copy'));
    disk.release();
    for (const path of folders) assert.ok(lstatSync(path).isDirectory(), path);
    assert.deepEqual(readdirSync(at('n1/data')), ['journal']);
  });
});
