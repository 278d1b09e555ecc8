import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../../e2e/folder.ts';

describe('a temporary folder', () => {
  const folder = temporaryFolder();

  it('is removed if the process exits while it is in use', () => {
    const script = `
      import { writeFileSync } from 'node:fs';
      import { withTemporaryFolder } from './harness/runtime/temporaryFolder.ts';
      await withTemporaryFolder(process.argv[1], (made) => {
        writeFileSync(made + '/file', '');
        process.exit(130);
      });`;
    const { status } = spawnSync(process.execPath, [
      '--input-type=module',
      '-e',
      script,
      join(folder(), 'a-'),
    ]);
    assert.deepEqual([status, readdirSync(folder())], [130, []]);
  });
});
