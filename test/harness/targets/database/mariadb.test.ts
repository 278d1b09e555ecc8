import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import type { Connection as Client } from 'mysql2/promise';
import { Connection } from '../../../../harness/targets/database/mariadb/connection.ts';
import { Rejected } from '../../../../harness/contract/definiteErrors.ts';

/** A server that responds to every statement with this error code. */
function connectionTo(code: string): Connection {
  const query = (): Promise<never> => Promise.reject(Object.assign(new Error(code), { code }));
  const client = Object.assign(new EventEmitter(), { query, destroy: () => undefined });
  return new Connection(client as unknown as Client);
}

describe('a MariaDB commit', () => {
  it('fails definitely after a conflict', async () => {
    for (const code of ['ER_LOCK_DEADLOCK', 'ER_CHECKREAD'])
      await assert.rejects(connectionTo(code).commit(), Rejected);
  });

  it('has an unknown outcome if there is no response', async () => {
    const isIndefinite = (error: Error): boolean => !('applied' in error);
    await assert.rejects(connectionTo('PROTOCOL_CONNECTION_LOST').commit(), isIndefinite);
  });

  it('is never attempted after a failed rollback, which closes the connection', async () => {
    const connection = connectionTo('PROTOCOL_CONNECTION_LOST');
    await connection.rollback();
    assert.equal(connection.isOpen, false);
  });
});
