/** How a server is made, configured and run, alone or as the standby of another one. */
import { appendFileSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dropRoot } from '../dropRoot.ts';
import type { DatabaseNode } from '../database.ts';

export const port = 5432;
export const user = 'postgres';
/** What standbys call themselves at their primary. */
export const standbyName = 'walreceiver';

const schema = 'create table store (key text primary key, value jsonb not null)';

export async function prepare(node: DatabaseNode): Promise<void> {
  const { number, folder, addresses } = node;
  if (existsSync(join(folder, 'database')) || isToldToFollow(node)) return;
  if (number > 1) return follow(node, addresses[0] ?? '');
  const [initdb, postgres] = [node.program('initdb'), node.program('postgres')];
  await node.run([
    ...[...dropRoot(), initdb, '--pgdata=database', `--username=${user}`, '--auth=trust', '--encoding=UTF8'],
    ...['--locale=C.UTF-8', '--no-sync', '--no-instructions'],
  ]);
  const single = `echo '${schema}' | '${postgres}' --single -F -D database ${user}`;
  await node.run([...dropRoot(), 'sh', '-c', single]);
  appendFileSync(join(folder, 'database', 'pg_hba.conf'), 'host all,replication all all trust\n');
}

/** Orders a server to give up what it has, and to become the standby of the one at this address. */
export function follow({ folder }: DatabaseNode, leader: string): void {
  writeFileSync(join(folder, 'follow'), leader);
}

/** Whether such an order is still to be carried out. */
export function isToldToFollow({ folder }: DatabaseNode): boolean {
  return existsSync(join(folder, 'follow'));
}

/**
 * What looks after the server on its machine. It carries out an order to follow another one as soon as that one can be
 * reached. A server that is started before serves what it has, and takes no writes. The copy is small, so nothing of the old
 * data is used for it.
 */
const agent = `
basebackup=$1; ready=$2; shift 2
leader() { echo "host=$(cat follow) user=${user} connect_timeout=2 keepalives_idle=1 keepalives_interval=1 keepalives_count=2"; }
reach() { "$ready" --quiet --timeout=1 --dbname="$(leader)"; }
copy() {
  rm -rf copy &&
    timeout 10 "$basebackup" --pgdata=copy --dbname="$(leader)" --write-recovery-conf --checkpoint=fast --no-sync &&
    rm -rf database && mv copy database && rm follow
}
trap 'kill -INT "$server"' TERM
while :; do
  while [ -e follow ] && { reach || [ ! -e database ]; }; do reach && copy || sleep 0.2; done
  [ -e follow ] && touch database/standby.signal
  "$@" & server=$!
  while kill -0 "$server" 2>/dev/null; do
    [ -e follow ] && reach && kill -QUIT "$server"
    sleep 0.2
  done
  [ -e follow ] || exit 1
done`;

export function command(node: DatabaseNode): readonly string[] {
  const settings = Object.entries(settingsOf(node)).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
  const helpers = [node.program('pg_basebackup'), node.program('pg_isready')];
  return [
    ...[...dropRoot(), 'sh', '-c', agent, 'agent', ...helpers],
    ...[node.program('postgres'), '-D', 'database', ...settings],
  ];
}

/** Timeouts are short, so that a short run has several failovers. */
function settingsOf({ address, clients, options }: DatabaseNode): Readonly<Record<string, string | number>> {
  return {
    listen_addresses: address,
    unix_socket_directories: '',
    max_connections: 2 * clients + 20,
    shared_buffers: '32MB',
    // Processes are killed here, and not the machine: what they have written is kept.
    fsync: 'off',
    // Transactions that are refused are no news.
    log_min_messages: 'log',
    deadlock_timeout: '100ms',
    wal_sender_timeout: '1s',
    wal_receiver_timeout: '1s',
    wal_retrieve_retry_interval: '100ms',
    ...(options['standby'] === 'synchronous' && { synchronous_standby_names: standbyName }),
  };
}
