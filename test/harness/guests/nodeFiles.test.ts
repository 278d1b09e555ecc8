import assert from 'node:assert/strict';
import { chmodSync, mkdirSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { Machine } from '../../../harness/guests/machine.ts';
import { forgetFilesIn, NodeFiles } from '../../../harness/guests/nodeFiles.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

/** By its mode, since root may write anywhere. */
function isWritable(path: string): boolean {
  return (statSync(path).mode & 0o200) !== 0;
}

describe("a simulated node's copy of a read-only program", () => {
  const parent = temporaryFolder();

  it('has writable folders, and leaves the original and the targets of its links alone', () => {
    const folder = join(parent(), 'program');
    const scratch = join(parent(), 'scratch');
    const outside = join(parent(), 'outside');
    const readOnly = [folder, join(folder, 'state'), outside];
    for (const path of readOnly) mkdirSync(path);
    symlinkSync(outside, join(folder, 'link'));
    for (const path of readOnly) chmodSync(path, 0o555);
    try {
      const copy = new NodeFiles({ hostname: 'n1', hasNewDisk: true } as Machine, { scratch, folder }).folder;
      assert.deepEqual([copy, join(copy, 'state')].map(isWritable), [true, true]);
      assert.deepEqual(readOnly.filter(isWritable), []);
    } finally {
      forgetFilesIn(scratch);
      for (const path of readOnly) chmodSync(path, 0o755);
    }
  });
});
