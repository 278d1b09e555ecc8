/** Initializes, configures and starts a MariaDB server. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DatabaseNode } from '../database.ts';

export const port = 3306;
/** The name of both the user and the database. */
export const name = 'ordeal';

/** The init file. It runs at every start and must have one statement per line. */
const schema = `create database if not exists ${name};
create table if not exists ${name}.store (id varchar(64) collate utf8mb4_bin primary key, value json not null);
create user if not exists ${name}@'%';
grant all on ${name}.* to ${name}@'%';
`;

/** Since 11.8.6-4, the Debian and Ubuntu packages confine the server to its default folders with AppArmor. */
const appArmorHint = `
  hint: AppArmor may keep mariadbd out of the run folder. Add the rule "/path/to/runs/** rwk," to /etc/apparmor.d/local/mariadbd, then run: sudo apparmor_parser -r /etc/apparmor.d/mariadbd`;

export async function prepare(node: DatabaseNode): Promise<void> {
  const file = join(node.folder, 'schema.sql');
  if (existsSync(file)) return;
  try {
    if (!existsSync(join(node.folder, 'database'))) await node.run(initialize(node));
  } catch (error) {
    if (existsSync('/etc/apparmor.d/mariadbd')) (error as Error).message += appArmorHint;
    throw error;
  }
  writeFileSync(file, schema);
}

/** With `--force`, it does not look up the machine's name. */
export function initialize(node: DatabaseNode): readonly string[] {
  return [
    ...commandFor('mariadb-install-db', node),
    '--force',
    '--skip-test-db',
    '--auth-root-authentication-method=normal',
  ];
}

export function command(node: DatabaseNode): readonly string[] {
  const { folder, address, clients, options, losesPower = false } = node;
  const settings = {
    'init-file': join(folder, 'schema.sql'),
    'pid-file': join(folder, 'pid'),
    socket: '',
    'bind-address': address,
    port,
    'max-connections': 2 * clients + 20,
    'innodb-buffer-pool-size': '64M',
    'innodb-flush-log-at-trx-commit': losesPower ? 1 : 2,
    // A power loss cannot undo direct writes, so one before the log's sync would leave the verdict unknown.
    ...(losesPower && { 'loose-innodb-log-file-buffering': 'on' }),
    'transaction-isolation': String(options['isolation']).toUpperCase(),
    // The `loose-` prefix makes older servers ignore this setting, which is correct only when it is off.
    [`${options['snapshotIsolation'] === 'off' ? 'loose-' : ''}innodb-snapshot-isolation`]:
      options['snapshotIsolation'],
  };
  const flags = Object.entries(settings).map(([setting, value]) => `--${setting}=${value}`);
  return [...commandFor('mariadbd', node), '--skip-name-resolve', ...flags];
}

/**
 * Temporary tables are named after process ids, which repeat across namespaces, so each node needs its own
 * temporary folder. It is passed in the environment because mariadb-install-db splits `--tmpdir` at spaces.
 */
function commandFor(program: string, node: DatabaseNode): readonly string[] {
  return [
    ...['env', `TMPDIR=${node.folder}`, node.program(program)],
    ...['--no-defaults', `--datadir=${join(node.folder, 'database')}`, '--innodb-log-file-size=16M'],
  ];
}
