/** A node's data folder, from its guest to a run folder. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { writeDataFolder } from '../../../harness/campaign/dataFolder.ts';
import { usualLimits } from '../../../harness/campaign/storageLimits.ts';
import type { DataEntry } from '../../../harness/contract/dataCopy.ts';
import { copyRealData, unreadableData } from '../../../harness/guests/dataCopy.ts';
import { asDataCopy } from '../../../harness/guests/isolated/replies.ts';
import { Garbled } from '../../../harness/guests/pipePair.ts';
import { missingProgram, needs } from '../../programs.ts';
import { needsSandbox } from '../runtime/sandbox/needsSandbox.ts';
import { simulated } from './isolated/running.ts';
import { missingFor } from './native/running.ts';
import { withFiles } from './python/running.ts';

const programs = {
  'node.js': `const fs = require('fs'); fs.mkdirSync('/data/log'); fs.writeFileSync('/data/log/1', 'kept'); process.exit(1);`,
  'node.py': `import os, sys\nos.mkdir(sys.argv[1] + '/log')\nwith open(sys.argv[1] + '/log/1', 'w') as file: file.write('kept')\nsys.exit(1)`,
  'node.sh': 'mkdir "$1/log"; printf kept >"$1/log/1"; exit 1',
};
const commands = {
  JavaScript: ['node', 'node.js'],
  Python: ['python3', 'node.py'],
  Linux: ['sh', 'node.sh'],
};
const limits = { entries: 4, size: 10_000, bytes: 5 };

function fileAt(path: string, text: string, size = text.length): DataEntry {
  return { kind: 'file', path, size, base64: btoa(text) };
}

describe('the copy of a data folder', function () {
  this.timeout(60_000);

  for (const [guest, command] of Object.entries(commands))
    for (const isolation of [undefined, 'sandbox'] as const)
      it(`has the files of a crashed ${guest} program, ${isolation ? 'in' : 'without'} the sandbox`, async function () {
        if (isolation) needsSandbox(this);
        if (guest === 'Python') needs(this, missingProgram('python3'));
        if (guest === 'Linux') needs(this, await missingFor());
        await withFiles(programs, async (folder) => {
          const { data } = await simulated({
            folder,
            command: [...command, '/data'],
            isolation,
            limits: usualLimits,
          });
          assert.deepEqual(data?.['n1']?.slice(1), [
            { kind: 'folder', path: '/log' },
            fileAt('/log/1', 'kept'),
          ]);
        });
      });

  it('keeps whole files within its limits, and lists the others', () => {
    const padded = 'abc'.padEnd(9000, '\0');
    const files = { 'data/a': padded, 'data/b': 'too long', 'data/c': 'c', 'data/d': padded, 'data/e': '' };
    return withFiles(files, (root) => {
      writeDataFolder(join(root, 'n1'), asDataCopy(copyRealData(join(root, 'data'), limits), limits));
      assert.deepEqual(readdirSync(join(root, 'n1/data')), ['a', 'c']);
      assert.equal(readFileSync(join(root, 'n1/data/a'), 'utf8'), padded);
      assert.match(
        readFileSync(join(root, 'n1/data-omitted.txt'), 'utf8'),
        /^data: .*number of files\ndata\/b: .*size.*\ndata\/d: .*size.*\n$/,
      );
    });
  });

  it('follows no link', () =>
    withFiles({ 'data/own': 'x', 'private/secret': 'y' }, (root) => {
      symlinkSync(join(root, 'private/secret'), join(root, 'data/file'));
      symlinkSync(root, join(root, 'data/folder'));
      const linkAt = (path: string): DataEntry => ({ kind: 'omitted', path, reason: 'not-regular' });
      assert.deepEqual(copyRealData(join(root, 'data'), limits).slice(1), [
        linkAt('/file'),
        linkAt('/folder'),
        fileAt('/own', 'x'),
      ]);
      assert.deepEqual(copyRealData(join(root, 'data/folder'), limits), [linkAt('')]);
      assert.deepEqual(copyRealData(join(root, 'data/folder/private'), limits), unreadableData);
    }));

  it('is not written outside its folder', () =>
    withFiles({}, (root) => {
      writeDataFolder(root, [{ kind: 'folder', path: '' }, fileAt('/../stderr.log', 'forged')]);
      assert.deepEqual(readdirSync(root), ['data', 'data-omitted.txt']);
    }));

  it('is refused from a host if it is malformed or over a limit', () => {
    const many = Array.from({ length: 11 }, (_, at) => fileAt(`/${at}`, ''));
    for (const copy of [
      null,
      [null],
      many,
      [fileAt('/a', '', -1)],
      [fileAt('/a', '', 1e9)],
      [fileAt('/a', 'too long')],
    ])
      assert.throws(() => asDataCopy(copy, limits), Garbled);
  });
});
