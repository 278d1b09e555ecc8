import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { Bubblewrap, machineHiding, nodeLimits } from '../../../../harness/runtime/sandbox/bubblewrap.ts';
import { keepingSecret, secretPaths } from '../../../../harness/runtime/sandbox/secretPaths.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { filesIn } from '../../grading/submissions/filesIn.ts';
import { needsSandbox } from './needsSandbox.ts';

describe('secret paths', () => {
  const folder = temporaryFolder();
  const at = (path: string): string => join(realpathSync(folder()), path);

  it('are hidden in an installation on the PATH, under each of its names', async function () {
    needsSandbox(this);
    const files = { 'bin/tool': 'tool ', 'hidden.mjs': 'hidden ', 'solution/node.py': 'solution ' };
    filesIn(at('course'), { ...files, 'pyvenv.cfg': '' });
    symlinkSync('course', at('current'));
    const paths = ['course', 'current'].flatMap((name) =>
      Object.keys(files).map((file) => at(join(name, file))),
    );
    const machine = { ...machineHiding([]), env: { PATH: `${at('current/bin')}:/usr/bin:/bin` } };
    const read = (): string => {
      const command = ['cat', ...paths];
      const sandbox = new Bubblewrap(at('run'), machine, nodeLimits);
      const [program, ...args] = sandbox.enter({
        command,
        workingDirectory: '/',
        writable: [],
        readable: [],
      });
      return spawnSync(program!, [...args, ...command], { encoding: 'utf8' }).stdout;
    };
    const secrets = ['hidden.mjs', 'solution', 'solution/node.py'].map((path) => at(`course/${path}`));
    assert.equal(await keepingSecret(secrets, () => Promise.resolve(read())), 'tool '.repeat(2));
    assert.equal(read(), 'tool hidden solution '.repeat(2));
  });

  it('stay secret until the last of their callers has ended', async () => {
    const first = keepingSecret(['/a', '/b'], () => Promise.reject(new Error('failed')));
    await keepingSecret(['/b'], async () => {
      await assert.rejects(first);
      assert.deepEqual(secretPaths(), ['/b']);
    });
    assert.deepEqual(secretPaths(), []);
  });
});
