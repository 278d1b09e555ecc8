import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import type { Client } from 'pg';
import type { DatabaseNode } from '../../../../harness/targets/database/database.ts';
import { Connection } from '../../../../harness/targets/database/postgresql/connection.ts';
import { type NotApplied, Rejected } from '../../../../harness/contract/definiteErrors.ts';

/** Responds to every statement in the same way: with a command tag, or with an error of this SQLSTATE. */
class Server extends EventEmitter {
  command = 'COMMIT';
  code: string | null = null;
  warning: string | null = null;

  query(statement: string): Promise<unknown> {
    if (this.warning !== null) this.emit('notice', { severity: 'WARNING', message: this.warning });
    if (this.code !== null && !statement.includes('pg_is_in_recovery'))
      return Promise.reject(Object.assign(new Error(`SQLSTATE ${this.code}`), { code: this.code }));
    return Promise.resolve({ command: this.command, rows: [{ leader: '10.0.0.2' }] });
  }
}

describe('a PostgreSQL commit', () => {
  let server = new Server();
  let connection = new Connection(server as unknown as Client);
  const isIndefinite = (error: Error): boolean => !('applied' in error);

  beforeEach(() => {
    server = new Server();
    connection = new Connection(server as unknown as Client);
  });

  it('succeeds on a COMMIT response', () => connection.commit());

  it('fails definitely after a conflict or an earlier error in its transaction', async () => {
    server.command = 'ROLLBACK';
    await assert.rejects(connection.commit(), Rejected);
    for (server.code of ['40001', '40P01']) await assert.rejects(connection.commit(), Rejected);
  });

  it('has an unknown outcome after a shutdown or an indefinite error', async () => {
    for (server.code of ['57P01', '40003', '']) await assert.rejects(connection.commit(), isIndefinite);
  });

  it('has an unknown outcome if the wait for the standby was cancelled', async () => {
    server.warning = 'canceling wait for synchronous replication due to user request';
    await assert.rejects(connection.commit(), isIndefinite);
  });

  it('is never attempted on a standby, which names the primary', async () => {
    server.code = '25006';
    const node = { options: { isolation: 'read-committed' } } as unknown as DatabaseNode;
    await assert.rejects(connection.begin(node), (error: NotApplied) => error.leader === '10.0.0.2');
  });
});
