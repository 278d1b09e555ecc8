import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DatabaseNode } from '../../../../harness/targets/database/database.ts';
import { command, follow } from '../../../../harness/targets/database/postgresql/server.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('the script that runs PostgreSQL', () => {
  const folder = temporaryFolder();

  it('follows a primary that is promoted while it copies the one before', () => {
    const programs = {
      pg_basebackup:
        'mkdir copy; echo "$2" >copy/source; case $2 in *host=first*) printf second >follow; esac',
      pg_isready: 'true',
      postgres: 'true',
    };
    for (const [name, script] of Object.entries(programs))
      writeFileSync(join(folder(), name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    const program = (name: string) => join(folder(), name);
    const node = { folder: folder(), address: 'self', clients: 1, options: {}, program } as DatabaseNode;
    follow(node, 'first');
    const [shell, ...args] = command(node);
    spawnSync(shell!, args, { cwd: folder(), stdio: 'ignore' });
    assert.match(readFileSync(join(folder(), 'database', 'source'), 'utf8'), /host=second /);
    assert.ok(!existsSync(join(folder(), 'follow')));
  });
});
