import assert from 'node:assert/strict';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { programFolders, toolFolders } from '../../../../harness/runtime/sandbox/toolFolders.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('what a sandbox shows of a home folder', () => {
  const folder = temporaryFolder();

  function shown(path: readonly string[], env: Readonly<Record<string, string>> = {}): readonly string[] {
    const home = folder();
    for (const place of path) mkdirSync(join(home, place), { recursive: true });
    const PATH = path.map((place) => join(home, place)).join(':');
    const hidden = [home, join(home, 'course', 'run')];
    return toolFolders({ env: { PATH, ...env }, home, hidden }).map((place) => place.slice(home.length + 1));
  }

  it('are version managers with all that belongs to them', () => {
    assert.deepEqual(shown(['.nvm/v20/bin', '.pyenv/shims', '.pyenv/bin']), ['.nvm/v20', '.pyenv']);
  });

  it('is not what lies beside the programs of the user', () => {
    for (const place of ['.local/share/keys', '.local/lib/python3', 'go/src/mine', 'go/pkg'])
      mkdirSync(join(folder(), place), { recursive: true });
    const found = shown(['bin', '.local/bin', 'course/bin', 'scripts']);
    assert.deepEqual(found, ['bin', '.local/bin', '.local/lib', 'course/bin', 'scripts', 'go/pkg']);
  });

  it('is never the home itself, whatever a variable says', () => {
    assert.deepEqual(shown(['scripts'], { PYTHONPATH: folder(), NODE_PATH: dirname(folder()) }), ['scripts']);
  });

  it('is the place that the program of a command is linked from', () => {
    const home = folder();
    for (const place of ['bin', 'jdk/bin']) mkdirSync(join(home, place), { recursive: true });
    writeFileSync(join(home, 'jdk/bin/java'), '');
    symlinkSync('../jdk/bin/java', join(home, 'bin/java'));
    const machine = { env: { PATH: join(home, 'bin') }, home, hidden: [home] };
    assert.deepEqual(programFolders('java', machine), [join(home, 'bin'), join(home, 'jdk')]);
  });
});
