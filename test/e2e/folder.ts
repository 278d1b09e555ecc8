/** A temporary folder for each test of a suite, removed afterwards. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Call it inside `describe`. The returned function gives the folder of the current test. */
export function temporaryFolder(): () => string {
  let folder = '';
  beforeEach(() => {
    // On macOS, the path of the temporary folder contains a symbolic link.
    folder = mkdtempSync(join(realpathSync(tmpdir()), 'ordeal-test-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));
  return () => folder;
}
