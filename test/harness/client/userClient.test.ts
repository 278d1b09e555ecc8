import assert from 'node:assert/strict';
import type { Database, DatabaseNode } from '../../../harness/targets/database/database.ts';
import { UserClient } from '../../../harness/client/userClient.ts';
import type { Status } from '../../../harness/contract/clientDefinition.ts';
import { NotApplied, Rejected } from '../../../harness/contract/definiteErrors.ts';
import type { WireOutcome } from '../../../harness/contract/runtime.ts';

interface Connection {
  readonly number: number;
  isClosed: boolean;
  isBroken: boolean;
}

const never = new Promise<never>(() => undefined);
const addresses = ['10.0.0.1', '10.0.0.2'];
const nodes = addresses.map((address, at): DatabaseNode => ({
  number: at + 1,
  address,
  port: 1,
  folder: '',
  addresses,
  options: {},
  clients: 1,
  program: () => '',
  run: () => Promise.resolve(),
}));

describe('the client of a database', () => {
  let connections: Connection[] = [];
  let connecting: () => Promise<void> = () => Promise.resolve();
  let write: () => Promise<void> = () => Promise.resolve();
  const database: Database<Connection> = {
    name: 'toy',
    summary: '',
    programs: [],
    port: 1,
    nodesDefault: 2,
    workloads: [],
    claim: () => ({ guarantees: [], because: '' }),
    command: () => [],
    connect: async () => {
      await connecting();
      const connection = { number: connections.length + 1, isClosed: false, isBroken: false };
      connections.push(connection);
      return connection;
    },
    close: (connection) => (connection.isClosed = true),
    isOpen: (connection) => !connection.isBroken,
    status: () => Promise.resolve({ isReady: false, leader: '10.0.0.2', term: 4 }),
    operations: {
      read: (connection, { key }) => Promise.resolve([connection.number, key]),
      write: () => write(),
    },
  };
  let client = new UserClient(database, nodes);
  const send = (path: string, body = {}, timeoutMs = 10_000): Promise<WireOutcome> =>
    client.send({ host: '10.0.0.1', port: 1 }, { method: 'POST', path, body }, timeoutMs);
  const outcomeOf = (error: Error): Promise<WireOutcome> => {
    write = () => Promise.reject(error);
    return send('/write');
  };

  beforeEach(() => {
    connections = [];
    connecting = () => Promise.resolve();
    client = new UserClient(database, nodes);
  });

  it('returns the result, and reuses the connection', async () => {
    const answer = { kind: 'answer', status: 200 };
    assert.deepEqual(await send('/read', { key: 'k' }), { ...answer, body: { result: [1, 'k'] } });
    assert.deepEqual(await send('/read', { key: 'l' }), { ...answer, body: { result: [1, 'l'] } });
  });

  it('treats an ordinary error as indeterminate, and discards the connection', async () => {
    assert.deepEqual(await outcomeOf(new Error('reset')), { kind: 'broken', why: 'reset' });
    assert.deepEqual(
      connections.map(({ isClosed }) => isClosed),
      [true],
    );
  });

  it('reports definite failures, and the node to try instead', async () => {
    const unavailable = { kind: 'answer', status: 503 };
    assert.deepEqual(await outcomeOf(new NotApplied('it is a replica', '10.0.0.2')), {
      ...unavailable,
      body: { error: 'it is a replica', code: 11, leader: 'n2' },
    });
    assert.deepEqual(await outcomeOf(new Rejected('taken')), {
      kind: 'answer',
      status: 409,
      body: { error: 'taken', code: 22 },
    });
    // A plain error works too, so that a client need not import anything.
    const plain = Object.assign(new Error('no leader'), { applied: false });
    assert.deepEqual(await outcomeOf(plain), { ...unavailable, body: { error: 'no leader', code: 11 } });
    assert.equal(connections.length, 1, 'the connection is reused');
  });

  it('distinguishes a status without a leader field from one during an election', async () => {
    const bodyOf = async (status: Status): Promise<unknown> => {
      const one = new UserClient({ ...database, status: () => Promise.resolve(status) }, nodes);
      const outcome = await one.send(
        { host: '10.0.0.1', port: 1 },
        { method: 'GET', path: '/status' },
        10_000,
      );
      return outcome.kind === 'answer' && outcome.body;
    };
    assert.deepEqual(await bodyOf({ isReady: true }), {});
    assert.deepEqual(await bodyOf({ isReady: true, leader: null }), { leader: null });
    assert.deepEqual(await bodyOf({ isReady: false }), { leader: null });
  });

  it('times out, and discards the connection', async () => {
    write = () => never;
    assert.deepEqual(await send('/write', {}, 5), { kind: 'timeout' });
    assert.equal(connections[0]?.isClosed, true);
  });

  it('reports a refused connection if connecting fails or times out', async () => {
    connecting = () => Promise.reject(new Error('ECONNREFUSED'));
    assert.deepEqual(await send('/write'), { kind: 'refused' });
    let connect: () => void = () => undefined;
    connecting = () => new Promise((resolve) => (connect = resolve));
    assert.deepEqual(await send('/write', {}, 5), { kind: 'refused' });
    connect();
    await new Promise((resolve) => setImmediate(resolve));
    assert.equal(connections[0]?.isClosed, true, 'a late connection is closed');
  });

  it('does not reuse a connection that has closed', async () => {
    await send('/read');
    (connections[0] as Connection).isBroken = true;
    await send('/read');
    assert.equal(connections.length, 2);
  });

  it('reports the leader, and nodes that have not joined', async () => {
    const get = (path: string): Promise<WireOutcome> =>
      client.send({ host: '10.0.0.1', port: 1 }, { method: 'GET', path }, 10_000);
    assert.deepEqual(await get('/leader'), { kind: 'answer', status: 200, body: { leader: 'n2', term: 4 } });
    const ready = await get('/ready');
    assert.equal(ready.kind === 'answer' && ready.status, 503);
  });
});
