/** The sandboxed programs try to read only files that these tests created, and Ordeal's own. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { realpathSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { projectFile } from '../../../../harness/build/projectFile.ts';
import { Bubblewrap, nodeLimits } from '../../../../harness/runtime/sandbox/bubblewrap.ts';
import { isInOrdeal } from '../../../../harness/runtime/sandbox/ownPackage.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { filesIn } from '../../grading/submissions/filesIn.ts';
import { needsSandbox } from './needsSandbox.ts';

const solution = 'harness/grading/units/raft/solution/node.py';

describe("Ordeal's package in a sandbox", () => {
  const folder = temporaryFolder();
  const at = (path: string): string => join(realpathSync(folder()), path);
  before(function () {
    needsSandbox(this);
  });

  interface Setting {
    readonly path?: string;
    readonly readable?: readonly string[];
    /** The first word of the command for which the sandbox is made. */
    readonly program?: string;
  }

  /** Those of the paths that a program in course/class/ana can read. */
  function readAmong(paths: readonly string[], { path = '/bin', readable = [], program = 'sh' }: Setting) {
    filesIn(at('course/class/ana'), { 'node.py': '' });
    const machine = { env: { PATH: `${path}:/usr/bin` }, home: at('home'), hidden: [at('home')] };
    const workingDirectory = at('course/class/ana');
    const [first, ...args] = new Bubblewrap(at('run'), machine, nodeLimits).enter({
      command: [program],
      workingDirectory,
      writable: [workingDirectory],
      readable,
    });
    const script = 'for file; do if cat "$file" >/dev/null 2>&1; then echo "$file"; fi; done';
    const { stdout, stderr } = spawnSync(first!, [...args, 'sh', '-c', script, 'sh', ...paths], {
      encoding: 'utf8',
    });
    assert.equal(stderr, '');
    return stdout.split('\n').filter(Boolean);
  }

  function place(...paths: readonly string[]): readonly string[] {
    filesIn(at('.'), Object.fromEntries(paths.map((path) => [path, 'text'])));
    return paths.map(at);
  }

  it('is hidden under any name and in any layout, while other packages stay', () => {
    const copies = [
      'course/node_modules/ordeal',
      'course/node_modules/alias',
      'course/node_modules/@course/grader',
      'course/node_modules/course-tools/node_modules/ordeal',
      'course/node_modules/.pnpm/ordeal@1.2.0/node_modules/ordeal',
      'home/.nvm/v26/lib/node_modules/ordeal',
    ];
    const hidden = place(
      ...copies.flatMap((copy) => [`${copy}/${solution}`, `${copy}/dist/programs/cli.cjs`]),
      'course/node_modules/.cache/ordeal/compiled/cli.cjs',
    );
    symlinkSync('.pnpm/ordeal@1.2.0/node_modules/ordeal', at('course/node_modules/linked'));
    const shown = place(
      'course/node_modules/express/index.js',
      'course/node_modules/course-tools/index.js',
      'home/.nvm/v26/lib/node_modules/npm/index.js',
      'home/.nvm/v26/bin/npm',
    );
    const paths = [...hidden, at(`course/node_modules/linked/${solution}`), ...shown];
    assert.deepEqual(readAmong(paths, { path: at('home/.nvm/v26/bin') }), shown);
    assert.deepEqual(
      paths.filter((path) => !isInOrdeal(path)),
      shown,
    );
  });

  it('shows what a guest needs, and nothing beside it', () => {
    const [main, bundler, ...hidden] = place(
      ...[
        'dist/programs/hostMain.cjs',
        'node_modules/esbuild/index.js',
        'dist/programs/cli.cjs',
        solution,
      ].map((path) => `course/node_modules/ordeal/${path}`),
    );
    assert.deepEqual(readAmong([main!, bundler!, ...hidden], { readable: [main!] }), [main, bundler]);
  });

  it('is hidden where it runs, also if that is below a folder on the PATH', () => {
    const [guest, manifest] = [projectFile('harness/guests/watchdogThread.cjs'), projectFile('package.json')];
    const setting = { path: dirname(projectFile('')), readable: [projectFile('harness/guests')] };
    assert.deepEqual(readAmong([guest, manifest], setting), [guest]);
  });

  it('is not shown to a program that names a file in it as its command', () => {
    const [file] = place(`course/node_modules/ordeal/${solution}`);
    assert.deepEqual(readAmong([file!], { program: file! }), []);
  });
});
