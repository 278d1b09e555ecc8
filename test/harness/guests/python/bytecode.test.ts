/** Every Python program starts from the bytecode of ordeal_guest, and would be blamed if that were damaged. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { projectFile } from '../../../../harness/build/projectFile.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';
import { needs } from '../../../programs.ts';
import { missingPython, pythonWith } from './running.ts';

describe('the bytecode of the Python guest', () => {
  it('is not kept in part when there is no room for all of a file', async function () {
    needs(this, missingPython());
    await withTemporaryFolder('ordeal-bytecode-', (folder) => {
      const filter = (path: string): boolean => basename(path) !== '__pycache__';
      cpSync(projectFile('harness/guests/python'), folder, { recursive: true, filter });
      const args = ['-I', '-B', join(folder, 'main.py'), 'compile'];
      const kept = (): string[] => readdirSync(join(folder, 'ordeal_guest', '__pycache__'));

      execFileSync('sh', ['-c', 'ulimit -f 4; exec "$@"', 'sh', pythonWith()!, ...args]);
      const small = kept();
      execFileSync(pythonWith()!, args, { stdio: 'pipe' });

      const sources = readdirSync(join(folder, 'ordeal_guest')).filter((name) => name.endsWith('.py'));
      assert(small.length < sources.length);
      assert.equal(kept().length, sources.length);
    });
  });
});
