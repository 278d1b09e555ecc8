/** A connection to one node, whose client neither tries again nor follows anybody: one call, one attempt. */
import type { Redis } from 'ioredis';
import type { DatabaseNode, Status } from '../database.ts';
import { groupName, port, sentinelPort } from './server.ts';

export interface Connection {
  readonly server: Redis;
  /** The Sentinel of the node; only asked about the cluster. */
  sentinel?: Redis;
}

const connectMs = 500;
const lookMs = 500;
/** Whoever asks has a shorter deadline. */
const answerMs = 5_000;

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

/** By default the client would send again what was in flight, and keep what it cannot send. */
async function dial(host: string, at: number): Promise<Redis> {
  const { Redis: Client } = await import('ioredis');
  const client = new Client({
    host,
    port: at,
    lazyConnect: true,
    connectTimeout: connectMs,
    commandTimeout: answerMs,
    retryStrategy: () => null,
    maxRetriesPerRequest: 0,
    enableOfflineQueue: false,
    autoResendUnfulfilledCommands: false,
    enableReadyCheck: false,
    disableClientInfo: true,
  });
  // An error that nobody listens to ends the process; whoever called hears of it by his call.
  client.on('error', () => undefined);
  await client.connect();
  return client;
}

/**
 * Sentinels look at their servers every ten seconds, and leave an old primary alone for eight: longer than a short run has.
 * Before Redis 7 that could not be changed.
 */
async function sentinelAt(address: string): Promise<Redis> {
  const sentinel = await dial(address, sentinelPort);
  const often = ['INFO-PERIOD', lookMs, 'PUBLISH-PERIOD', lookMs];
  await sentinel.call('SENTINEL', 'DEBUG', ...often).catch(() => undefined);
  return sentinel;
}

/**
 * A node has its place when its replication works and its Sentinel sees all others. The epoch of the configuration grows with
 * every failover.
 */
export async function status(connection: Connection, { address, addresses }: DatabaseNode): Promise<Status> {
  connection.sentinel ??= await sentinelAt(address);
  const [role, told] = await Promise.all([
    connection.server.role() as Promise<readonly unknown[]>,
    connection.sentinel.call('SENTINEL', 'MASTER', groupName) as Promise<readonly string[]>,
  ]);
  const of = (field: string): string => told[told.indexOf(field) + 1] ?? '';
  const leader = of('ip');
  const others = addresses.length - 1;
  const isPrimary = role[0] === 'master';
  const replicates = isPrimary
    ? address === leader && (role[2] as readonly unknown[]).length === others
    : role[1] === leader && role[3] === 'connected';
  const seesAll = Number(of('num-slaves')) === others && Number(of('num-other-sentinels')) === others;
  return {
    isReady: replicates && seesAll && of('flags') === 'master',
    leader,
    term: Number(of('config-epoch')),
  };
}
