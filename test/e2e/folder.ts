/** A temporary folder for each test of a suite, removed afterwards. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** To be called inside describe(); the answered function gives the folder of the running test. */
export function temporaryFolder(): () => string {
  let folder = '';
  beforeEach(() => {
    // On macOS the temporary folder is behind a link.
    folder = mkdtempSync(join(realpathSync(tmpdir()), 'ordeal-test-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));
  return () => folder;
}
