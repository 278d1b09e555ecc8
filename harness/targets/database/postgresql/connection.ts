/** A connection to PostgreSQL that separates definite failures from unknown outcomes. */
import type { Client, QueryResult } from 'pg';
import type { Json } from '../../../base/json.ts';
import type { DatabaseNode, Status } from '../database.ts';
import { NotApplied, Rejected } from '../../../contract/definiteErrors.ts';
import type { SqlConnection } from '../sql.ts';
import { port, standbyName, user } from './server.ts';

const connectTimeoutMs = 1_000;

/**
 * The driver reads unspecified settings from the user's PG* environment variables, which are meant for another
 * server.
 */
const pinnedSettings = {
  ssl: false,
  sslnegotiation: 'postgres',
  options: '-c search_path=public',
  client_encoding: 'utf8',
  replication: 'false',
} as const;

/** SQLSTATEs for a transaction that was rolled back because of a conflict or deadlock. */
const rolledBack = /^40(?!003)/;
/** SQLSTATEs with which a standby rejects writes and serializable transactions. */
const standbyCodes: ReadonlySet<string> = new Set(['25006', '0A000']);

export class Connection implements SqlConnection {
  isOpen = true;
  private readonly client: Client;
  /** The warning that came with the last response. */
  private warning: string | null = null;

  constructor(client: Client) {
    this.client = client;
    // An unhandled error event would crash the process. The pending call rejects anyway.
    client.on('error', () => (this.isOpen = false));
    client.on('end', () => (this.isOpen = false));
    client.on('notice', ({ severity, message = '' }) => {
      if (severity === 'WARNING') this.warning = message;
    });
  }

  static async to({ address }: Pick<DatabaseNode, 'address'>): Promise<Connection> {
    const { Client } = await import('pg');
    const client = new Client({
      host: address,
      port,
      user,
      database: user,
      connectionTimeoutMillis: connectTimeoutMs,
      ...pinnedSettings,
    });
    const connection = new Connection(client);
    await client.connect();
    return connection;
  }

  close(): void {
    this.isOpen = false;
    this.client.end().catch(() => undefined);
  }

  query(statement: string, values: readonly string[] = []): Promise<QueryResult> {
    return this.client.query(statement, [...values]);
  }

  async begin({ options }: DatabaseNode): Promise<void> {
    const level = String(options['isolation']).replace('-', ' ');
    try {
      await this.query(`begin isolation level ${level} read write`);
    } catch (error) {
      if (!standbyCodes.has(codeOf(error))) throw error;
      throw new NotApplied('the node is a standby', (await this.place()).leader ?? undefined);
    }
  }

  async read(key: string): Promise<Json> {
    const { rows } = await this.query('select value from store where key = $1', [key]);
    return (rows as readonly { readonly value: Json }[])[0]?.value ?? null;
  }

  async write(key: string, value: Json): Promise<void> {
    await this.upsert(key, value, 'excluded.value');
  }

  async append(key: string, element: Json): Promise<void> {
    await this.upsert(key, [element], 'store.value || excluded.value');
  }

  private async upsert(key: string, value: Json, next: string): Promise<void> {
    const statement = `insert into store values ($1, $2) on conflict (key) do update set value = ${next}`;
    await this.query(statement, [key, JSON.stringify(value)]);
  }

  /**
   * COMMIT of a failed transaction returns ROLLBACK without an error. A commit that is cancelled while waiting for
   * the standby succeeds with a warning, and may not have been replicated.
   */
  async commit(): Promise<void> {
    this.warning = null;
    const { command } = await this.query('commit').catch((error: unknown) => {
      throw this.isConflict(error) ? new Rejected((error as Error).message) : error;
    });
    if (command !== 'COMMIT') throw new Rejected('the transaction was rolled back');
    if (this.warning !== null) throw new Error(this.warning);
  }

  async rollback(): Promise<void> {
    await this.query('rollback').catch(() => this.close());
  }

  isConflict(error: unknown): boolean {
    return rolledBack.test(codeOf(error));
  }

  /** The primary according to this server and, on a primary, the number of standbys. */
  async place(): Promise<ReplicationState> {
    const { rows } = await this.query(replicationQuery, [standbyName]);
    return rows[0] as ReplicationState;
  }
}

function codeOf(error: unknown): string {
  return (error as { readonly code?: string }).code ?? '';
}

interface ReplicationState {
  readonly isStandby: boolean;
  /** The primary's address; null on a standby that is not connected to its primary. */
  readonly leader: string | null;
  readonly timeline: number | null;
  readonly standbys: number;
  /** On a standby: it has no primary to connect to, and receives nothing. */
  readonly isDetached: boolean;
  /** On a standby: how many bytes of the log it has. */
  readonly received: number | null;
}

/** Every promotion starts a new timeline. */
const replicationQuery = `
select pg_is_in_recovery() as "isStandby",
  case when pg_is_in_recovery() then sender_host else host(inet_server_addr()) end as leader,
  case when pg_is_in_recovery() then received_tli
    else ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int end as timeline,
  (select count(*)::int from pg_stat_replication where state = 'streaming' and application_name = $1) as standbys,
  current_setting('primary_conninfo') = '' and not exists (select from pg_stat_wal_receiver) as "isDetached",
  (greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0')::float8 as received
from (select 1) as one left join pg_stat_wal_receiver on status = 'streaming'`;

export async function status(connection: Connection, { addresses }: DatabaseNode): Promise<Status> {
  const { isStandby, leader, timeline, standbys } = await connection.place();
  return {
    isReady: isStandby ? leader !== null : standbys === addresses.length - 1,
    leader,
    ...(timeline !== null && { term: timeline }),
  };
}
