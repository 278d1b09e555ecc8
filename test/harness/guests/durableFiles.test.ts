import assert from 'node:assert/strict';
import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { DurableFiles } from '../../../harness/guests/durableFiles.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

describe('the synced files of a node', () => {
  const folder = temporaryFolder();

  function disk() {
    const root = join(folder(), 'root');
    const pins = join(folder(), 'pins');
    mkdirSync(root);
    const files = new DurableFiles(root, pins);
    const path = (name: string) => join(root, name);
    const inode = (name: string) => String(statSync(path(name), { bigint: true }).ino);
    return {
      write: (name: string, text: string) => writeFileSync(path(name), text),
      append: (name: string, text: string) => appendFileSync(path(name), text),
      rename: (from: string, to: string) => renameSync(path(from), path(to)),
      sync: (name: string) => files.fsync(inode(name)),
      truncate: (name: string, size: number) => {
        truncateSync(path(name), size);
        files.resized(inode(name), size);
      },
      afterPowerLoss: (name: string, seed = '1') => {
        files.losePower({ damage: 'cut', seed });
        return readFileSync(path(name), 'utf8');
      },
      pinned: () => readdirSync(pins).length,
    };
  }

  it('keep what was synced, and lose part of the rest', () => {
    const { write, append, sync, afterPowerLoss } = disk();
    write('log', 'abc');
    sync('log');
    append('log', 'def');
    assert.match(afterPowerLoss('log'), /^abc(d|de)?$/);
  });

  it('forget a truncation once they are synced again', () => {
    const { write, append, sync, truncate, afterPowerLoss } = disk();
    write('log', 'abcdef');
    sync('log');
    for (const seed of '12345678') {
      truncate('log', 0);
      append('log', 'ghijkl');
      sync('log');
      append('log', 'm');
      assert.equal(afterPowerLoss('log', seed), 'ghijkl');
    }
  });

  it('let go of the files that later saves have replaced', () => {
    const { write, sync, rename, pinned, afterPowerLoss } = disk();
    for (let save = 1; save <= 200; save++) {
      write('next', `save ${save}`);
      sync('next');
      rename('next', 'state');
    }
    assert.equal(pinned(), 2);
    assert.equal(afterPowerLoss('state'), 'save 200');
  });

  it('keep a file that has left the folder for a while', () => {
    const { write, sync, rename, afterPowerLoss } = disk();
    write('state', 'abc');
    sync('state');
    rename('state', '../away');
    write('other', 'x');
    sync('other');
    rename('../away', 'state');
    assert.equal(afterPowerLoss('state'), 'abc');
  });
});
