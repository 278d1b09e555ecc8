/** Initializes, configures and starts a MariaDB server. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dropRoot } from '../dropRoot.ts';
import type { DatabaseNode } from '../database.ts';

export const port = 3306;
/** The name of both the user and the database. */
export const name = 'ordeal';

/** Runs at every start, one statement a line. */
const schema = `create database if not exists ${name};
create table if not exists ${name}.store (id varchar(64) collate utf8mb4_bin primary key, value json not null);
create user if not exists ${name}@'%';
grant all on ${name}.* to ${name}@'%';
`;

export async function prepare(node: DatabaseNode): Promise<void> {
  const file = join(node.folder, 'schema.sql');
  if (existsSync(file)) return;
  const flags = ['--skip-test-db', '--auth-root-authentication-method=normal'];
  await node.run([...dropRoot(), node.program('mariadb-install-db'), ...commonTo(node), ...flags]);
  writeFileSync(file, schema);
}

export function command(node: DatabaseNode): readonly string[] {
  const { folder, address, clients, options } = node;
  const settings = {
    'init-file': join(folder, 'schema.sql'),
    'pid-file': join(folder, 'pid'),
    socket: '',
    'bind-address': address,
    port,
    'max-connections': 2 * clients + 20,
    'innodb-buffer-pool-size': '64M',
    // Faults kill processes, not the machine, so unsynced writes survive.
    'innodb-flush-log-at-trx-commit': 2,
    'transaction-isolation': String(options['isolation']).toUpperCase(),
    'innodb-snapshot-isolation': options['snapshotIsolation'],
  };
  const flags = Object.entries(settings).map(([setting, value]) => `--${setting}=${value}`);
  return [...dropRoot(), node.program('mariadbd'), ...commonTo(node), '--skip-name-resolve', ...flags];
}

/**
 * Temporary tables are named after process ids, which repeat across namespaces, so each node needs its own
 * tmpdir.
 */
function commonTo({ folder }: DatabaseNode): readonly string[] {
  return [
    ...['--no-defaults', `--datadir=${join(folder, 'database')}`, `--tmpdir=${folder}`],
    '--innodb-log-file-size=16M',
  ];
}
