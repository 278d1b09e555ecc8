import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { installCommand } from '../../../../harness/runtime/platform.ts';
import { installProblem, versionOf, whereIs } from '../../../../harness/targets/database/installed.ts';
import { mariadb } from '../../../../harness/targets/database/mariadb/index.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('installed servers', () => {
  const folder = temporaryFolder();
  const { PATH } = process.env;
  afterEach(() => (process.env['PATH'] = PATH));

  function install(path: string, version: string): string {
    const file = join(folder(), path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `#!/bin/sh\necho "$0 Ver ${version}"`, { mode: 0o755 });
    return file;
  }

  it('are found in versioned folders, newest first', () => {
    install('toy-9.6/bin/toyd', '9.6.1');
    const newest = install('toy-17.0/bin/toyd', '17.2');
    const program = { name: 'toyd', folder: ['/missing/*/bin', join(folder(), 'toy-*/bin')] };
    assert.deepEqual([whereIs(program), versionOf({ programs: [program] })], [newest, '17.2']);
  });

  it('are rejected if they are too old', () => {
    install('toyd', '3.3.25');
    const lineFor = (minVersion: string): string | null =>
      installProblem({ programs: [{ name: 'toyd', folder: folder(), minVersion }] });
    assert.match(lineFor('3.4') ?? '', /^toyd 3\.3\.25 is too old: put version 3\.4 or newer/);
    assert.equal(lineFor('3.3.9'), null);
  });

  it('come with their install command if they are missing', () => {
    assert.equal(
      installProblem({ programs: [{ name: 'toyd', install: 'get toy' }] }),
      'toyd cannot be found: get toy',
    );
    assert.equal(installCommand(['redis-server', 'redis-sentinel'], 'brew'), 'brew install redis');
  });

  it("decide the default of MariaDB's snapshot isolation", () => {
    const defaults = ['10.11.19', '11.6.1', '11.6.2', '11.10.0'].map((version) => {
      process.env['PATH'] = dirname(install(`${version}/mariadbd`, version));
      return mariadb.options?.find(({ name }) => name === 'snapshotIsolation')?.default;
    });
    assert.deepEqual(defaults, ['off', 'off', 'on', 'on']);
  });
});
