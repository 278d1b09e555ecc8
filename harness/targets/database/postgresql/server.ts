/** Initializes, configures and starts a PostgreSQL server, as a primary or a standby. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellQuote } from '../../../text/shellQuote.ts';
import type { DatabaseNode } from '../database.ts';
import { standbysOf } from './standbys.ts';

export const port = 5432;
export const user = 'postgres';
/** The default application_name of a standby. */
export const standbyName = 'walreceiver';

const schema = 'create table store (key text primary key, value jsonb not null)';

export async function prepare(node: DatabaseNode): Promise<void> {
  const { number, folder, addresses } = node;
  if (existsSync(join(folder, 'database')) || isFollowPending(node)) return;
  if (number > 1) return follow(node, addresses[0] ?? '');
  await node.run(['sh', '-ec', creation(node)]);
}

/** The simulator reads the whole of a file at each sync, so the segments of the log are small. */
export function initialize(node: DatabaseNode): readonly string[] {
  // Otherwise each restart syncs a thousand files, one by one. Versions before 14 have no such line.
  const syncAtOnce = String.raw`sed -n 's/^#\(recovery_init_sync_method\) = fsync/\1 = syncfs/p' database/postgresql.conf >>database/postgresql.auto.conf`;
  return ['sh', '-ec', `${creation(node, '--wal-segsize=1')}\n${syncAtOnce}`];
}

/** A shell script. */
function creation(node: DatabaseNode, flags: string = ''): string {
  const [initdb, postgres] = ['initdb', 'postgres'].map((name) => shellQuote(node.program(name)));
  return `
${initdb} --pgdata=database --username=${user} --auth=trust --encoding=UTF8 --locale=C --no-sync --no-instructions ${flags}
echo ${shellQuote(schema)} | ${postgres} --single -F -D database ${user}
echo 'host all,replication all all trust' >>database/pg_hba.conf`;
}

/** Requests that a server discard its data and become a standby of `leader`. */
export function follow({ folder }: DatabaseNode, leader: string): void {
  writeFileSync(join(folder, 'follow'), leader);
}

/** Whether a `follow` request is still pending. */
export function isFollowPending({ folder }: DatabaseNode): boolean {
  return existsSync(join(folder, 'follow'));
}

/**
 * The script that runs the server. It executes a `follow` request as soon as the new primary is reachable; a
 * server that starts before then is read-only. The data is small, so it is copied in full, and again if another primary was
 * promoted meanwhile. macOS has no `timeout` command.
 */
const agent = `
basebackup=$1; ready=$2; nosync=$3; shift 3
leader() { echo "host=$(cat follow) user=${user} connect_timeout=2 keepalives_idle=1 keepalives_interval=1 keepalives_count=2"; }
reach() { "$ready" --quiet --timeout=1 --dbname="$(leader)"; }
limited() {
  "$@" & job=$!
  (sleep 10; kill "$job") 2>/dev/null & timer=$!
  wait "$job"; status=$?
  kill "$timer" 2>/dev/null
  return "$status"
}
copy() {
  source=$(leader) && rm -rf copy &&
    limited "$basebackup" --pgdata=copy --dbname="$source" --write-recovery-conf --checkpoint=fast $nosync &&
    [ "$(leader)" = "$source" ] && rm -rf database && mv copy database &&
    [ "$(leader)" = "$source" ] && rm follow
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
    ...['sh', '-c', agent, 'agent', ...helpers, node.losesPower === true ? '' : '--no-sync'],
    ...[node.program('postgres'), '-D', 'database', ...settings],
  ];
}

/** Timeouts are short, so that a short run has several failovers. */
function settingsOf(node: DatabaseNode): Readonly<Record<string, string | number>> {
  const { address, clients, options, losesPower = false } = node;
  const { any } = standbysOf(options);
  return {
    listen_addresses: address,
    unix_socket_directories: '',
    max_connections: 2 * clients + 20,
    shared_buffers: '32MB',
    fsync: losesPower ? 'on' : 'off',
    // Aborted transactions are routine; do not log them.
    log_min_messages: 'log',
    deadlock_timeout: '100ms',
    wal_sender_timeout: '1s',
    wal_receiver_timeout: '1s',
    wal_retrieve_retry_interval: '100ms',
    synchronous_commit: options['synchronousCommit'] ?? 'on',
    ...(any > 0 && { synchronous_standby_names: `ANY ${any} (${standbyName})` }),
  };
}
