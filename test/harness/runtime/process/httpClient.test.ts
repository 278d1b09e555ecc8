import assert from 'node:assert/strict';
import { createServer, type Server, type Socket } from 'node:net';
import { mock } from 'node:test';
import { Contexts } from '../../../../harness/client/contexts.ts';
import { resultOf, toWire } from '../../../../harness/client/profile.ts';
import type { ApiProfile } from '../../../../harness/contract/apiProfile.ts';
import { freePort, listenOnFreePort } from '../../../../harness/runtime/process/freePort.ts';
import { HttpClient } from '../../../../harness/runtime/process/httpClient.ts';
import type { WireRequest } from '../../../../harness/contract/wire.ts';
import { eventually } from '../../../eventually.ts';
import type { Endpoint } from '../../../../harness/runtime/process/nodeClient.ts';

const read: WireRequest = { method: 'GET', path: '/get/k' };
const ok = 'HTTP/1.1 200 OK\r\nConnection: keep-alive\r\nContent-Length: 7\r\n\r\n{"v":1}';
const silentOk = ok.replace('Connection: keep-alive\r\n', '');

describe('the HTTP client', () => {
  let server: Server;
  let endpoint: Endpoint;
  let client: HttpClient;
  let onRequest: (text: string, socket: Socket) => void;
  let connections: number;
  const sockets = new Set<Socket>();

  beforeEach(async () => {
    connections = 0;
    onRequest = (_, socket) => socket.write(ok);
    server = createServer((socket) => {
      connections += 1;
      sockets.add(socket);
      socket.on('error', () => undefined);
      socket.on('data', (chunk) => onRequest(chunk.toString(), socket));
    });
    endpoint = { host: '127.0.0.1', port: await listenOnFreePort(server) };
    client = new HttpClient();
  });
  afterEach(() => {
    client.close();
    mock.restoreAll();
    server.close();
    for (const socket of sockets) socket.destroy();
    sockets.clear();
  });

  const send = (request: WireRequest = read, timeoutMs = 60_000): ReturnType<HttpClient['send']> =>
    client.send(endpoint, request, timeoutMs);

  it('sends the method, path, request id and body', async () => {
    const seen: string[] = [];
    onRequest = (text, socket) => {
      seen.push(text);
      socket.write(ok);
    };
    await send({ method: 'POST', path: '/put', requestId: '3/7', body: { key: 'k', value: 'ü' } });
    await send({ method: 'POST', path: '/reset' });
    await send(read);
    const { port } = endpoint;
    assert.deepEqual(seen, [
      `POST /put HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\nRequest-Id: 3/7\r\nContent-Type: application/json\r\n` +
        `Content-Length: 24\r\n\r\n{"key":"k","value":"ü"}`,
      `POST /reset HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\nContent-Type: application/json\r\nContent-Length: 0\r\n\r\n`,
      `GET /get/k HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\n\r\n`,
    ]);
  });

  const responding = (body: string) => (_: string, socket: Socket) =>
    socket.write(`HTTP/1.1 200 OK\r\nContent-Length: ${body.length}\r\n\r\n${body}`);

  it('treats a body that is nested too deeply as invalid JSON', async () => {
    const depth = 100_000;
    onRequest = responding('['.repeat(depth) + ']'.repeat(depth));
    const outcome = await send();
    assert.ok(outcome.kind === 'answer' && outcome.status === 200);
    assert.equal(outcome.body, undefined);
  });

  it('round-trips large clock values exactly', async () => {
    const clock = '{"n1":1700000000000000211,"n2":[0.10000000000000001,1e999],"n3":"1700000000000000211N"}';
    const profile: ApiProfile = {
      name: 'clocks',
      operations: {
        read: { method: 'GET', path: '/{key}', result: 'value' },
        write: { method: 'POST', path: '/{key}?at={context.at}', body: { clock: '{context.clock}' } },
      },
      contexts: { clock: { field: 'clock', scope: 'key' }, at: { field: 'clock.n1', scope: 'session' } },
    };
    const contexts = new Contexts(profile);
    onRequest = responding(`{"value":1700000000000000210,"clock":${clock}}`);
    const response = await send(toWire(profile, { kind: 'read', key: 'k' }));
    assert(response.kind === 'answer' && response.body !== undefined);
    assert.equal(resultOf(profile, { kind: 'read', key: 'k' }, response.body), '1700000000000000210N');
    contexts.of(0, 'k');
    contexts.learn('k', response.body);
    let seen = '';
    onRequest = (text, socket) => {
      seen = text;
      socket.write(ok);
    };
    await send(toWire(profile, { kind: 'write', key: 'k', value: 1 }, undefined, contexts.of(0, 'k')));
    assert.match(seen, /^POST \/k\?at=1700000000000000211 HTTP/);
    assert.equal(seen.split('\r\n\r\n')[1], `{"clock":${clock}}`);
  });

  it('returns status and body, and reuses connections', async () => {
    for (let count = 0; count < 5; count++)
      assert.deepEqual(await send(), { kind: 'answer', status: 200, body: { v: 1 } });
    assert.equal(connections, 1);
  });

  it('opens one connection for each concurrent request', async () => {
    await Promise.all([send(), send(), send()]);
    await Promise.all([send(), send(), send()]);
    assert.equal(connections, 3);
  });

  it('loses no request to a node that silently closes after each response', async () => {
    const closeMs = 5;
    onRequest = (_, socket) => {
      socket.write(silentOk);
      setTimeout(() => socket.end(), closeMs);
    };
    // Timers that should fire after the server's are put off. After a stall of this process, they would fire together with it.
    const schedule = setTimeout;
    mock.method(globalThis, 'setTimeout', (run: () => void, ms: number) =>
      schedule(run, ms > closeMs ? 60_000 : ms),
    );
    for (let count = 0; count < 20; count++) {
      const outcomes = await Promise.all([send(), send(), send()]);
      assert.deepEqual(new Set(outcomes.map(({ kind }) => kind)), new Set(['answer']));
    }
    assert.equal(connections, 60);
  });

  it('reuses connections that stay open without announcing keep-alive', async () => {
    onRequest = (_, socket) => socket.write(silentOk);
    await eventually('a reused connection', async () => {
      const before = connections;
      await send();
      return connections === before;
    });
  });

  it('returns raw text instead of a body for a response that is not JSON', async () => {
    onRequest = (_, socket) =>
      socket.write('HTTP/1.1 405 No\r\nAllow: PUT, HEAD\r\nContent-Length: 4\r\n\r\n<ht>');
    const raw = { text: '<ht>', allow: 'PUT, HEAD' };
    assert.deepEqual(await send(), { kind: 'answer', status: 405, body: undefined, raw });
  });

  it('reports refused when the connection is refused', async () => {
    endpoint = { host: '127.0.0.1', port: await freePort() };
    assert.deepEqual(await send(), { kind: 'refused' });
  });

  it('reports broken when a new connection closes before the response', async () => {
    onRequest = (_, socket) => socket.resetAndDestroy();
    assert.equal((await send()).kind, 'broken');
    onRequest = (_, socket) => socket.end();
    assert.equal((await send()).kind, 'broken');
  });

  it('reports broken when a reused connection breaks: the request may have been sent', async () => {
    await send();
    onRequest = (_, socket) => socket.resetAndDestroy();
    assert.equal((await send()).kind, 'broken');
  });

  it('reports broken for a truncated or non-HTTP response', async () => {
    onRequest = (_, socket) => socket.end(ok.slice(0, -2));
    assert.equal((await send()).kind, 'broken');
    onRequest = (_, socket) => socket.write('nonsense\r\n\r\n');
    assert.equal((await send()).kind, 'broken');
  });

  it('times out, and never mistakes the late response for the next one', async () => {
    let late: Socket | undefined;
    onRequest = (_, socket) => (late = socket);
    const startedMs = performance.now();
    assert.deepEqual(await send(read, 60), { kind: 'timeout' });
    const tookMs = performance.now() - startedMs;
    assert.ok(tookMs >= 55, `${tookMs} ms`);
    onRequest = (_, socket) => socket.write('HTTP/1.1 201 Created\r\nContent-Length: 2\r\n\r\n{}');
    late?.write(ok);
    assert.deepEqual(await send(), { kind: 'answer', status: 201, body: {}, raw: { text: '{}' } });
    assert.equal(connections, 2);
  });

  it('opens a new connection after the node has closed the idle one', async () => {
    await send();
    const closed = [...sockets].map((socket) => new Promise((resolve) => socket.once('close', resolve)));
    for (const socket of sockets) socket.end();
    await Promise.all(closed);
    assert.equal((await send()).kind, 'answer');
    assert.equal(connections, 2);
  });

  it('does not reuse a connection that received unsolicited bytes', async () => {
    onRequest = (_, socket) => socket.write(ok + ok);
    assert.equal((await send()).kind, 'answer');
    onRequest = (_, socket) => socket.write('HTTP/1.1 503 X\r\nContent-Length: 2\r\n\r\n{}');
    assert.deepEqual(await send(), { kind: 'answer', status: 503, body: {}, raw: { text: '{}' } });
  });

  it('ends requests in flight when it is closed', async () => {
    onRequest = () => undefined;
    const open = send();
    client.close();
    assert.equal((await open).kind, 'broken');
  });
});
