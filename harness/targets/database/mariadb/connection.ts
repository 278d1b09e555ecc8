/** A connection to MariaDB that separates definite failures from unknown outcomes. */
import type { Connection as Client, RowDataPacket } from 'mysql2/promise';
import type { Json } from '../../../base/json.ts';
import type { DatabaseNode } from '../database.ts';
import { Rejected } from '../../../contract/definiteErrors.ts';
import type { SqlConnection } from '../sql.ts';
import { name, port } from './server.ts';

const connectTimeoutMs = 1_000;

/** Definite aborts: deadlock, lock timeout, or a row that changed after it was read. */
const conflicts: ReadonlySet<unknown> = new Set(['ER_LOCK_DEADLOCK', 'ER_LOCK_WAIT_TIMEOUT', 'ER_CHECKREAD']);

interface Row extends RowDataPacket {
  readonly value: string;
}

export class Connection implements SqlConnection {
  isOpen = true;
  private readonly client: Client;

  constructor(client: Client) {
    this.client = client;
    // An unhandled error event would crash the process. The pending call rejects anyway.
    client.on('error', () => (this.isOpen = false));
  }

  static async to({ address }: Pick<DatabaseNode, 'address'>): Promise<Connection> {
    const { createConnection } = await import('mysql2/promise');
    const client = await createConnection({
      host: address,
      port,
      user: name,
      database: name,
      connectTimeout: connectTimeoutMs,
      // Without this, whether the driver parses JSON depends on the server version.
      jsonStrings: true,
      // Capturing the first stack trace takes seconds, and deadlocks are routine here.
      trace: false,
    });
    return new Connection(client);
  }

  close(): void {
    this.isOpen = false;
    this.client.destroy();
  }

  async begin(): Promise<void> {
    await this.client.query('start transaction');
  }

  async read(key: string): Promise<Json> {
    const [[row]] = await this.client.query<Row[]>('select value from store where id = ?', [key]);
    return row === undefined ? null : (JSON.parse(row.value) as Json);
  }

  async write(key: string, value: Json): Promise<void> {
    await this.upsert(key, value, 'values(value)');
  }

  async append(key: string, element: Json): Promise<void> {
    await this.upsert(key, [element], 'json_merge_preserve(value, values(value))');
  }

  private async upsert(key: string, value: Json, next: string): Promise<void> {
    const statement = `insert into store values (?, ?) on duplicate key update value = ${next}`;
    await this.client.query(statement, [key, JSON.stringify(value)]);
  }

  async commit(): Promise<void> {
    await this.client.query('commit').catch((error: Error) => {
      throw this.isConflict(error) ? new Rejected(error.message) : error;
    });
  }

  async rollback(): Promise<void> {
    await this.client.query('rollback').catch(() => this.close());
  }

  isConflict(error: unknown): boolean {
    return conflicts.has((error as { readonly code?: unknown }).code);
  }
}
