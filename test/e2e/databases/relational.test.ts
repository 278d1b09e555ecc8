/** `jepsen --system postgresql` and `mariadb`: one short run of each, which reproduces a known anomaly. */
import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Results } from '../../../harness/contract/results.ts';
import { installProblem } from '../../../harness/targets/database/installed.ts';
import { databases } from '../../../harness/targets/database/index.ts';
import { runCommand, startCommand } from '../../command.ts';
import { itLong } from '../../depth.ts';
import { needsNamespaces } from '../../harness/runtime/netns/needsNamespaces.ts';
import { needs } from '../../programs.ts';
import { folderOfCheckedRuns } from '../checkedRuns.ts';
import { processesWith } from '../processes.ts';

const flagsOf = {
  postgresql: [
    ...['--set', 'standby=asynchronous', '--workload', 'register', '--time-limit', '7'],
    ...['--schedule', 'test/samples/primary-cut-off.json'],
  ],
  mariadb: [
    '--set',
    'snapshotIsolation=off',
    '--workload',
    'list-append',
    '--time-limit',
    '3',
    '--faults',
    'none',
  ],
};

describe('relational databases under test', () => {
  const folder = folderOfCheckedRuns();

  function needsDatabase(context: Mocha.Context, system: keyof typeof flagsOf): void {
    const database = databases.find(({ name }) => name === system);
    const line = database === undefined ? null : installProblem(database);
    needs(context, line === null ? [] : [line]);
  }

  async function violated(context: Mocha.Context, system: keyof typeof flagsOf): Promise<Results> {
    needsNamespaces(context);
    needsDatabase(context, system);
    const flags = ['--system', system, '--seed', '1', ...flagsOf[system], '--out', join(folder(), 'runs')];
    const { code, stdout, stderr } = await runCommand(['jepsen', ...flags, '--json']);
    assert.equal(code, 1, stdout + stderr);
    const results = JSON.parse(stdout) as Results & { readonly folder: string };
    const left = readdirSync(join(results.folder, 'nodes', 'n1')).sort();
    assert.deepEqual(left, ['data', 'prepare.log', 'stderr.log', 'stdout.log']);
    assert.deepEqual(processesWith(folder()), []);
    return results;
  }

  it('PostgreSQL rejects a cluster size that does not match its options', async function () {
    needsDatabase(this, 'postgresql');
    const { code, stderr } = await runCommand(['jepsen', '--system', 'postgresql', '--nodes', '3']);
    assert.equal(code, 254);
    assert.match(stderr, /with these options, postgresql needs a cluster size of 1, not 3/);
  });

  it('PostgreSQL promotes a standby that lacks writes', async function () {
    const { figures } = await violated(this, 'postgresql');
    assert.ok((figures?.lost ?? 0) > 0);
  });

  it('MariaDB violates repeatable read without snapshot isolation, but satisfies read committed', async function () {
    const { checkers } = await violated(this, 'mariadb');
    assert.equal(checkers['read-committed']?.valid, true);
  });

  for (const system of ['postgresql', 'mariadb'] as const)
    itLong(
      `${system} starts without user namespaces, in a folder with a space, and with PG… variables set`,
      async function () {
        needsDatabase(this, system);
        writeFileSync(join(folder(), 'unshare'), '#!/bin/sh\nexit 1', { mode: 0o755 });
        const env = {
          ...process.env,
          PATH: `${folder()}:${process.env['PATH']}`,
          PGSSLMODE: 'require',
          PGOPTIONS: '-c no=1',
        };
        const flags = [
          '--set',
          'isolation=serializable',
          '--time-limit',
          '2',
          '--faults',
          'none',
          '--seed',
          '1',
        ];
        const args = ['jepsen', '--system', system, ...flags, '--out', join(folder(), 'My Runs')];
        const { code, stdout, stderr } = await startCommand(args, env).ended;
        assert.equal(code, 0, stdout + stderr);
      },
    );
});
