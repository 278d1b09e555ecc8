/** PostgreSQL under Patroni, which elects the primary in etcd. In synchronous mode, a failover loses no commit. */
import { writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { defineTest, NotApplied, type TestNode } from 'ordeal';
import pg from 'pg';

const readOnlyTransaction = '25006';

async function atPrimary(client: pg.Client, sql: string, values: string[]): Promise<number[]> {
  try {
    const { rows } = await client.query<{ element: number }>(sql, values);
    return rows.map(({ element }) => element);
  } catch (error) {
    const isStandby = error instanceof pg.DatabaseError && error.code === readOnlyTransaction;
    throw isStandby ? new NotApplied('not the primary') : error;
  }
}

function configOf(node: TestNode<'etcd' | 'db', never>): object {
  const at = (port: number) => ({
    listen: `${node.address}:${port}`,
    connect_address: `${node.address}:${port}`,
  });
  return {
    scope: 'test',
    name: node.name,
    restapi: at(8008),
    etcd3: { hosts: node.nodesOf('etcd').map(({ address, port }) => `${address}:${port}`) },
    // A paused Patroni would otherwise reset this machine.
    watchdog: { mode: 'off' },
    bootstrap: {
      initdb: ['no-sync'],
      dcs: { ttl: 5, loop_wait: 1, retry_timeout: 2, synchronous_mode: true, synchronous_mode_strict: true },
    },
    postgresql: {
      ...at(node.port),
      bin_dir: dirname(node.program('pg_controldata')),
      data_dir: `${node.folder}/pg`,
      use_pg_rewind: true,
      basebackup: ['no-sync', { checkpoint: 'fast' }],
      authentication: { superuser: { username: 'postgres' }, replication: { username: 'replicator' } },
      pg_hba: ['host all,replication all all trust'],
      parameters: { unix_socket_directories: '', shared_buffers: '16MB', fsync: 'off' },
    },
  };
}

export default defineTest({
  nodes: {
    etcd: 'etcd',
    db: {
      count: 3,
      port: 5432,
      dropRoot: true,
      programs: [
        { name: 'patroni', package: 'patroni python3-etcd' },
        { name: 'pg_controldata', package: 'postgresql', folder: '/usr/lib/postgresql/*/bin' },
      ],
      prepare: (node) => writeFileSync(`${node.folder}/patroni.yml`, JSON.stringify(configOf(node))),
      command: (node) => [node.program('patroni'), `${node.folder}/patroni.yml`],
    },
  },
  readySeconds: 90,
  async connect({ address: host, port }) {
    const client = new pg.Client({ host, port, user: 'postgres' }).on('error', () => undefined);
    await client.connect();
    return client;
  },
  close: (client) => client.end(),
  setup: (client) => client.query('create table if not exists sets (key text, element jsonb)'),
  async status(client, node) {
    const primary = await client.query("select from pg_stat_replication where sync_state = 'sync'");
    if (primary.rowCount !== 0) return { isReady: true, leader: node.name };
    const { rows } = await client.query<{ sender_host: string }>(
      "select sender_host from pg_stat_wal_receiver where status = 'streaming'",
    );
    return { isReady: rows.length > 0, leader: rows[0]?.sender_host ?? null };
  },
  workload: 'set',
  guarantee: 'no-lost-writes',
  writeOrder: 'log',
  operations: {
    async add(client, { key, element }) {
      await atPrimary(client, 'insert into sets values ($1, $2)', [key, JSON.stringify(element)]);
    },
    // A standby may lag. It refuses a read that takes locks.
    elements: (client, { key }) =>
      atPrimary(client, 'select element from sets where key = $1 for share', [key]),
  },
});
