import assert from 'node:assert/strict';
import { createServer, type Server } from 'node:http';
import type { WireOutcome } from '../../../../harness/contract/runtime.ts';
import { listenOnFreePort } from '../../../../harness/runtime/process/freePort.ts';
import type { DatabaseNode } from '../../../../harness/targets/database/database.ts';
import { UserClient } from '../../../../harness/client/userClient.ts';
import type { Connection } from '../../../../harness/targets/database/etcd/connection.ts';
import { etcd } from '../../../../harness/targets/database/etcd/index.ts';
import { fieldsOf, type Json, type JsonObject } from '../../../../harness/base/json.ts';
import { eventually } from '../../../eventually.ts';

const encoded = (text: string): string => Buffer.from(text).toString('base64');
const found = (...values: readonly Json[]): JsonObject => ({
  responses: values.map((value) => ({
    response_range: { kvs: [{ value: encoded(JSON.stringify(value)), mod_revision: '7' }] },
  })),
});
const done: JsonObject = { succeeded: true, header: { revision: '9' } };
const failure: JsonObject = { error: 'etcdserver: request timed out', code: 14 };
const append: JsonObject = { txn: [['append', 'l', 2]] };

/** Only the first address has a server. */
const addresses = ['127.0.0.1', '127.0.0.2'] as const;

describe('the etcd client', () => {
  let server: Server;
  let nodes: readonly DatabaseNode[];
  let client: UserClient<Connection, DatabaseNode>;
  /** The server's responses, in order. The last one repeats. */
  let responses: readonly JsonObject[];
  let requests: { readonly path: string; readonly body: JsonObject }[];

  beforeEach(async () => {
    server = createServer((request, response) => {
      let text = '';
      request.on('data', (chunk: Buffer) => (text += chunk.toString()));
      request.on('end', () => {
        const reply = responses[Math.min(requests.length, responses.length - 1)] ?? {};
        requests.push({ path: request.url ?? '', body: JSON.parse(text) as JsonObject });
        response.writeHead('code' in reply ? 503 : 200).end(JSON.stringify(reply));
      });
    });
    const port = await listenOnFreePort(server);
    nodes = addresses.map((address, at) => ({
      number: at + 1,
      address,
      port,
      folder: '',
      addresses,
      options: { reads: 'linearizable', ttl: 1 },
      clients: 1,
      program: (name) => name,
      run: () => Promise.resolve(),
    }));
    client = new UserClient(etcd, nodes);
  });
  afterEach(() => {
    client.close();
    server.close();
    server.closeAllConnections();
  });

  async function send(kind: string, body: JsonObject, host: string = addresses[0]): Promise<WireOutcome> {
    const port = nodes[0]?.port ?? 0;
    return client.send({ host, port }, { method: 'POST', path: `/${kind}`, body }, 10_000);
  }
  /** The final status of an operation, or `broken` if its outcome is unknown. */
  async function statusOf(kind: string, body: JsonObject, given: readonly JsonObject[]): Promise<unknown> {
    [responses, requests] = [given, []];
    const outcome = await send(kind, body);
    return outcome.kind === 'answer' ? outcome.status : outcome.kind;
  }

  it('does not claim mutual exclusion for lease-based locks', () => {
    const options = { reads: 'linearizable', ttl: 10 };
    assert.deepEqual(etcd.claim(options, 'lock').guarantees, []);
    assert.deepEqual(etcd.claim(options, 'register').guarantees, ['linearizable', 'strict-serializable']);
  });

  it('updates keys only if they are unchanged since it read them', async () => {
    assert.equal(await statusOf('txn', append, [found([1]), done]), 200);
    const { compare, success } = requests[1]?.body ?? {};
    assert.deepEqual(compare, [{ key: encoded('l'), target: 'MOD', mod_revision: '7' }]);
    const [change] = success as readonly JsonObject[];
    assert.equal(fieldsOf(change?.['request_put'])['value'], encoded('[1,2]'));
    assert.equal(await statusOf('txn', append, [found([1]), {}]), 409);
  });

  it('reports a failed read as definite, and a failed commit as unknown', async () => {
    assert.equal(await statusOf('txn', append, [failure]), 503);
    assert.equal(await statusOf('txn', append, [found([1]), failure]), 'broken');
    assert.equal(await statusOf('transfer', { from: 'a', to: 'b', amount: 3 }, [found(2, 9)]), 409);
    assert.equal(await statusOf('cas', { key: 'k', from: 1, to: 2 }, [{}]), 409);
    const unreached = await send('write', { key: 'k', value: 1 }, addresses[1]);
    assert.deepEqual(unreached, { kind: 'refused' });
  });

  it('renews the lease of a lock until it requests the release', async () => {
    const lock = { key: 'm', owner: 'c1' };
    const granted = { ID: '5', TTL: '3' };
    assert.equal(await statusOf('acquire', lock, [granted, done, { result: granted }]), 200);
    const renewals = (): number => requests.filter(({ path }) => path === '/v3/lease/keepalive').length;
    // This release never reaches a server, so the lock is still held.
    await send('release', lock, addresses[1]);
    await eventually('renewals', () => renewals() > 0);
    assert.equal(await statusOf('release', lock, [granted]), 200);
    assert.deepEqual(requests.at(-1), { path: '/v3/lease/revoke', body: { ID: '5' } });
  });

  it('treats an expired lease as released, in the error formats of 3.4 and 3.6', async () => {
    const lock = { key: 'm', owner: 'c1' };
    for (const field of ['error', 'message']) {
      assert.equal(await statusOf('acquire', lock, [{ ID: '5', TTL: '300' }, done]), 200);
      assert.equal(
        await statusOf('release', lock, [{ code: 5, [field]: 'etcdserver: requested lease not found' }]),
        200,
      );
    }
  });

  it('gives each server the addresses of its peers', () => {
    const command = etcd.command(nodes[1] as DatabaseNode);
    assert.ok(command.includes('--name=n2'));
    assert.ok(command.includes('--initial-cluster=n1=http://127.0.0.1:2380,n2=http://127.0.0.2:2380'));
  });
});
