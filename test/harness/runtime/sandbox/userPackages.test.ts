import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { userPackages } from '../../../../harness/runtime/sandbox/userPackages.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';

describe('user-installed packages, for programs with another HOME', () => {
  const home = temporaryFolder();

  it('are found in their default locations, if those exist', () => {
    assert.deepEqual(userPackages({}, home()), {});
    for (const folder of ['.local', 'go', '.local/share/gem/ruby/3.1.0', '.gem/ruby/3.1.0'])
      mkdirSync(join(home(), folder), { recursive: true });
    assert.deepEqual(userPackages({}, home()), {
      PYTHONUSERBASE: join(home(), '.local'),
      GOPATH: join(home(), 'go'),
      GEM_PATH: `${join(home(), '.gem/ruby/3.1.0')}:${join(home(), '.local/share/gem/ruby/3.1.0')}:`,
    });
  });

  it('are located by environment variables, and no other variable is passed on', () => {
    mkdirSync(join(home(), 'go'));
    const env = { GOPATH: '/elsewhere', NODE_PATH: '/usr/lib/node_modules' };
    assert.deepEqual(userPackages({ ...env, HOME: home(), XDG_DATA_HOME: '/data' }, home()), env);
  });

  it('are found by Python', function () {
    needs(this, missingProgram('python3'));
    const run = (env: Record<string, string>, code: string): string =>
      execFileSync('python3', ['-c', code], {
        env: { PATH: process.env['PATH'] ?? '', HOME: '/nowhere', ...env },
      })
        .toString()
        .trim();
    mkdirSync(join(home(), '.local'));
    const env = userPackages({}, home());
    const folder = run(env, 'import site; print(site.getusersitepackages())');
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'of_the_user.py'), 'word = 7');
    assert.equal(run(env, 'import of_the_user; print(of_the_user.word)'), '7');
  });
});
