/** A connection to one Redis node. It never retries or follows redirects. */
import type { Redis } from 'ioredis';
import type { DatabaseNode, Status } from '../database.ts';
import { groupName, port, sentinelPort } from './server.ts';

export interface Connection {
  readonly server: Redis;
  /** The node's Sentinel, used only for status. */
  sentinel?: Redis;
}

const connectTimeoutMs = 500;
const sentinelPeriodMs = 500;
/** An upper bound; the run's own timeout is shorter. */
const commandTimeoutMs = 5_000;

export async function connect({ address }: Pick<DatabaseNode, 'address'>): Promise<Connection> {
  return { server: await dial(address, port) };
}

export function close({ server, sentinel }: Connection): void {
  server.disconnect();
  sentinel?.disconnect();
}

export function isOpen({ server }: Connection): boolean {
  return server.status === 'ready';
}

/** By default ioredis resends commands in flight and queues those it cannot send. */
async function dial(host: string, targetPort: number): Promise<Redis> {
  const { Redis: Client } = await import('ioredis');
  const client = new Client({
    host,
    port: targetPort,
    lazyConnect: true,
    connectTimeout: connectTimeoutMs,
    commandTimeout: commandTimeoutMs,
    retryStrategy: () => null,
    maxRetriesPerRequest: 0,
    enableOfflineQueue: false,
    autoResendUnfulfilledCommands: false,
    enableReadyCheck: false,
    disableClientInfo: true,
  });
  // An unhandled error event would crash the process. The pending call rejects anyway.
  client.on('error', () => undefined);
  await client.connect();
  return client;
}

/**
 * By default, Sentinels poll every ten seconds and wait eight seconds before demoting an old primary, which is too
 * slow for a short run. These periods are configurable since Redis 7.
 */
async function sentinelAt(address: string): Promise<Redis> {
  const sentinel = await dial(address, sentinelPort);
  const periods = ['INFO-PERIOD', sentinelPeriodMs, 'PUBLISH-PERIOD', sentinelPeriodMs];
  await sentinel.call('SENTINEL', 'DEBUG', ...periods).catch(() => undefined);
  return sentinel;
}

/**
 * A node is ready when replication is running and its Sentinel has discovered all other nodes. The config epoch
 * serves as the term, since it increases with every failover.
 */
export async function status(connection: Connection, { address, addresses }: DatabaseNode): Promise<Status> {
  connection.sentinel ??= await sentinelAt(address);
  const [role, sentinelView] = await Promise.all([
    connection.server.role() as Promise<readonly unknown[]>,
    connection.sentinel.call('SENTINEL', 'MASTER', groupName) as Promise<readonly string[]>,
  ]);
  const sentinelField = (field: string): string => sentinelView[sentinelView.indexOf(field) + 1] ?? '';
  const leader = sentinelField('ip');
  const others = addresses.length - 1;
  const isPrimary = role[0] === 'master';
  const replicates = isPrimary
    ? address === leader && (role[2] as readonly unknown[]).length === others
    : role[1] === leader && role[3] === 'connected';
  const seesAll =
    Number(sentinelField('num-slaves')) === others && Number(sentinelField('num-other-sentinels')) === others;
  return {
    isReady: replicates && seesAll && sentinelField('flags') === 'master',
    leader,
    term: Number(sentinelField('config-epoch')),
  };
}
