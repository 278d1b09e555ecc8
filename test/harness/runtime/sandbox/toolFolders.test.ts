import assert from 'node:assert/strict';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { programFolders, toolFolders } from '../../../../harness/runtime/sandbox/toolFolders.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { filesIn } from '../../grading/submissions/filesIn.ts';

describe('the parts of a home folder that a sandbox exposes', () => {
  const folder = temporaryFolder();

  function shown(path: readonly string[], env: Readonly<Record<string, string>> = {}): readonly string[] {
    const home = folder();
    for (const place of path) mkdirSync(join(home, place), { recursive: true });
    const PATH = path.map((place) => join(home, place)).join(':');
    const hidden = [home, join(home, 'course', 'run')];
    return toolFolders({ env: { PATH, ...env }, home, hidden }).map((place) => place.slice(home.length + 1));
  }

  it('include the whole installation of a version manager', () => {
    for (const place of ['.nvm/v20/include/node', '.pyenv/versions'])
      mkdirSync(join(folder(), place), { recursive: true });
    assert.deepEqual(shown(['.nvm/v20/bin', '.pyenv/shims', '.pyenv/bin']), ['.nvm/v20', '.pyenv']);
  });

  it('include the folder above a bin only if it has the layout of a toolchain', () => {
    const layouts = {
      venv: 'pyvenv.cfg',
      conda: 'conda-meta/history',
      python: 'lib/python3.14/os.py',
      golang: 'pkg/tool/linux_amd64/compile',
      jdk: 'lib/jvm.cfg',
      gradle: 'lib/gradle-launcher-9.0.jar',
      rust: 'lib/rustlib/components',
    };
    const teaching = ['bin/python3', 'bin/node', 'lib/marks.py', 'package.json', 'solutions/node.py'];
    for (const [name, file] of Object.entries(layouts)) filesIn(join(folder(), name), { [file]: '' });
    filesIn(join(folder(), 'teaching'), Object.fromEntries(teaching.map((file) => [file, ''])));
    const names = Object.keys(layouts);
    assert.deepEqual(shown([...names, 'teaching'].map((name) => `${name}/bin`)), [...names, 'teaching/bin']);
  });

  it('include no folder that a submission names, unless it is a toolchain', () => {
    const home = folder();
    filesIn(home, { 'bin/tool': '', 'notes/run.sh': '', 'venv/bin/python': '', 'venv/pyvenv.cfg': '' });
    const machine = { env: { PATH: join(home, 'bin') }, home, hidden: [home] };
    const programs = [
      '../notes/run.sh',
      ...['notes', 'notes/run.sh', 'venv/bin/python'].map((path) => join(home, path)),
    ];
    assert.deepEqual(
      programs.map((program) => programFolders(program, machine)),
      [[], [], [join(home, 'notes/run.sh')], [join(home, 'venv')]],
    );
  });

  it('exclude private data next to the programs of the user', () => {
    for (const place of ['.local/share/keys', '.local/lib/python3', 'go/src/mine', 'go/pkg'])
      mkdirSync(join(folder(), place), { recursive: true });
    const found = shown(['bin', '.local/bin', 'course/bin', 'scripts']);
    assert.deepEqual(found, ['bin', '.local/bin', '.local/lib', 'course/bin', 'scripts', 'go/pkg']);
  });

  it('never include the home folder itself, even if a variable names it', () => {
    assert.deepEqual(shown(['scripts'], { PYTHONPATH: folder(), NODE_PATH: dirname(folder()) }), ['scripts']);
  });

  it('include the installation that a symlinked program belongs to', () => {
    const home = folder();
    for (const place of ['bin', 'jdk/bin', 'jdk/jre/lib']) mkdirSync(join(home, place), { recursive: true });
    writeFileSync(join(home, 'jdk/bin/java'), '');
    symlinkSync('../jdk/bin/java', join(home, 'bin/java'));
    const machine = { env: { PATH: join(home, 'bin') }, home, hidden: [home] };
    assert.deepEqual(programFolders('java', machine), [join(home, 'bin'), join(home, 'jdk')]);
  });
});
