import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import type { Connection as Client } from 'mysql2/promise';
import { Connection } from '../../../../harness/targets/database/mariadb/connection.ts';
import { Rejected } from '../../../../harness/contract/definiteErrors.ts';

/** A server that answers every statement with an error of this code. */
function connectionTo(code: string): Connection {
  const query = (): Promise<never> => Promise.reject(Object.assign(new Error(code), { code }));
  const client = Object.assign(new EventEmitter(), { query, destroy: () => undefined });
  return new Connection(client as unknown as Client);
}

describe('a commit of MariaDB', () => {
  it('has not happened after a conflict', async () => {
    for (const code of ['ER_LOCK_DEADLOCK', 'ER_CHECKREAD'])
      await assert.rejects(connectionTo(code).commit(), Rejected);
  });

  it('is unknown without a response', async () => {
    const isOpen = (error: Error): boolean => !('applied' in error);
    await assert.rejects(connectionTo('PROTOCOL_CONNECTION_LOST').commit(), isOpen);
  });

  it('is not tried again on a connection that could not roll back', async () => {
    const connection = connectionTo('PROTOCOL_CONNECTION_LOST');
    await connection.rollback();
    assert.equal(connection.isOpen, false);
  });
});
