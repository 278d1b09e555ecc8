import assert from 'node:assert/strict';
import { createServer as createHttpServer } from 'node:http';
import {
  constants,
  createServer,
  type IncomingHttpHeaders,
  type ServerHttp2Session,
  type ServerHttp2Stream,
  type Settings,
} from 'node:http2';
import { createServer as createTcpServer, type AddressInfo, type Server } from 'node:net';
import { GrpcClient } from '../../../../harness/runtime/process/grpcClient.ts';
import { kvMethods } from '../../../../harness/wire/grpcMethods.ts';
import { attemptOutcome } from '../../../../harness/client/outcome.ts';
import { keyValueProfile } from '../../../../harness/client/profiles/keyValue.ts';
import { overGrpc } from '../../../../harness/client/profiles/grpc.ts';
import type { WireOutcome } from '../../../../harness/contract/runtime.ts';
import { loadService } from '../../../../nodes/host/kvProto.ts';
import { rpcPath } from '../../../../harness/contract/transport.ts';
import type { WireRequest } from '../../../../harness/contract/wire.ts';
import type { Endpoint, NodeClient } from '../../../../harness/runtime/process/nodeClient.ts';
import { onRealSockets } from '../../guests/grpc/onRealSockets.ts';

const { Read, Write } = loadService();
const write: WireRequest = { method: 'POST', path: rpcPath('Write'), body: { key: 'k', value: 1 } };
const read: WireRequest = { method: 'POST', path: rpcPath('Read'), body: { key: 'k' } };
const timeoutMs = 60_000;

function framed(message: Buffer): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

type OnCall = (stream: ServerHttp2Stream, headers: IncomingHttpHeaders, message: Buffer) => void;

describe('the gRPC client', () => clientCases(() => new GrpcClient(kvMethods())));
describe("the simulator's gRPC client", () => clientCases(() => onRealSockets(kvMethods())));

function clientCases(createClient: () => NodeClient): void {
  const servers = new Set<{ close(): void }>();
  const sessions = new Set<ServerHttp2Session>();
  let client: NodeClient;
  beforeEach(() => (client = createClient()));
  afterEach(() => {
    client.close();
    for (const session of sessions) session.destroy();
    for (const server of servers) server.close();
    servers.clear();
    sessions.clear();
  });

  const listening = (server: Server): Promise<Endpoint> => {
    servers.add(server);
    return new Promise((resolve) =>
      server.listen(0, '127.0.0.1', () =>
        resolve({ host: '127.0.0.1', port: (server.address() as AddressInfo).port }),
      ),
    );
  };
  /** A server that calls `onCall` once it has read the whole request. */
  const serve = (onCall: OnCall, settings: Settings = {}): Promise<Endpoint> => {
    const server = createServer({ settings });
    server.on('session', (session) => sessions.add(session));
    server.on('stream', (stream, headers) => {
      const chunks: Buffer[] = [];
      stream.on('error', () => undefined);
      stream.on('data', (chunk: Buffer) => chunks.push(chunk));
      stream.on('end', () => onCall(stream, headers, Buffer.concat(chunks)));
    });
    return listening(server);
  };
  /** Responds with these bytes and trailers. */
  const responding =
    (bytes: Buffer, trailers: Record<string, string> = { 'grpc-status': '0' }): OnCall =>
    (stream) => {
      stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
      stream.on('wantTrailers', () => stream.sendTrailers(trailers));
      stream.end(bytes);
    };
  /** Responds with only a status, in the headers. */
  const statusOnly =
    (trailers: Record<string, string>): OnCall =>
    (stream) =>
      stream.respond(
        { ':status': 200, 'content-type': 'application/grpc', ...trailers },
        { endStream: true },
      );
  const outcomeOf = async (onCall: OnCall, request = write): Promise<WireOutcome> =>
    client.send(await serve(onCall), request, timeoutMs);

  it('uses HTTP for paths that are not methods of the service', async () => {
    const endpoint = await listening(
      createHttpServer((request, response) => response.end(JSON.stringify({ asked: request.url }))),
    );
    const change: WireRequest = { method: 'POST', path: '/members/add', body: { node: 'n6' } };
    const body = { asked: '/members/add' };
    assert.deepEqual(await client.send(endpoint, change, timeoutMs), { kind: 'answer', status: 200, body });
  });

  it('sends a well-formed call and decodes the response', async () => {
    let received: IncomingHttpHeaders = {};
    let message: unknown;
    const endpoint = await serve((stream, headers, bytes) => {
      received = headers;
      message = Write.requestDeserialize(bytes.subarray(5));
      responding(framed(Write.responseSerialize({ context: '{"1":1}' })))(stream, headers, bytes);
    });
    const outcome = await client.send(endpoint, { ...write, requestId: '3/7' }, 1234);
    assert.deepEqual(outcome, { kind: 'answer', status: 200, body: { context: '{"1":1}' } });
    assert.deepEqual(message, { key: 'k', value: '1', level: '', context: '', session: '' });
    const { te, 'grpc-timeout': deadline, 'content-type': type, 'request-id': id } = received;
    assert.deepEqual(
      { path: received[':path'], te, deadline, type, id },
      {
        path: '/ordeal.KeyValue/Write',
        te: 'trailers',
        deadline: '1234m',
        type: 'application/grpc',
        id: '3/7',
      },
    );
  });

  it('multiplexes concurrent calls over one connection', async () => {
    const endpoint = await serve((stream, _, bytes) => {
      const { key } = Read.requestDeserialize(bytes.subarray(5)) as { key: string };
      responding(framed(Read.responseSerialize({ value: JSON.stringify(key) })))(stream, {}, bytes);
    });
    const keys = Array.from({ length: 50 }, (_, at) => `k${at}`);
    const outcomes = await Promise.all(
      keys.map((key) => client.send(endpoint, { ...read, body: { key } }, timeoutMs)),
    );
    assert.deepEqual(
      outcomes,
      keys.map((key) => ({ kind: 'answer', status: 200, body: { value: key } })),
    );
    assert.equal(sessions.size, 1);
  });

  it("keeps to the server's windows and its limit on streams", async () => {
    const echo: OnCall = (stream, _, bytes) => {
      const { key } = Read.requestDeserialize(bytes.subarray(5)) as { key: string };
      responding(framed(Read.responseSerialize({ value: JSON.stringify(key) })))(stream, {}, bytes);
    };
    const endpoint = await serve(echo, { maxConcurrentStreams: 2, initialWindowSize: 20_000 });
    const get = (key: string): Promise<WireOutcome> =>
      client.send(endpoint, { ...read, body: { key } }, timeoutMs);
    // The first call brings the server's settings.
    await get('k');
    const keys = ['a', 'b', 'c', 'd', 'e'].map((letter) => letter.repeat(150_000));
    assert.deepEqual(
      await Promise.all(keys.map(get)),
      keys.map((value) => ({ kind: 'answer', status: 200, body: { value } })),
    );
  });

  it('answers pings, and reads headers that span frames', async () => {
    const long = '~'.repeat(40_000);
    const outcome = await outcomeOf((stream, headers, bytes) =>
      stream.session?.ping(() =>
        statusOnly({ 'grpc-status': '3', 'grpc-message': long })(stream, headers, bytes),
      ),
    );
    assert.deepEqual(outcome, { kind: 'answer', status: 400, body: { error: `INVALID_ARGUMENT: ${long}` } });
  });

  it('reports a status from the headers or the trailers', async () => {
    const trailers = {
      'grpc-status': '14',
      'grpc-message': 'not%20the%20leader%3B %C3%A9',
      code: '11',
      leader: 'n2',
    };
    const expected = {
      kind: 'answer',
      status: 421,
      body: { error: 'UNAVAILABLE: not the leader; é', code: 11, leader: 'n2' },
    };
    assert.deepEqual(await outcomeOf(statusOnly(trailers)), expected);
    assert.deepEqual(await outcomeOf(responding(Buffer.alloc(0), trailers)), expected);
    const broken = { 'grpc-status': '3', 'grpc-message': '%zz' };
    assert.deepEqual(await outcomeOf(statusOnly(broken)), {
      kind: 'answer',
      status: 400,
      body: { error: 'INVALID_ARGUMENT: %zz' },
    });
  });

  it('reports refused only without a connection, or for a stream that the server did not process', async () => {
    const endpoint = await serve(() => undefined);
    for (const server of servers) server.close();
    assert.deepEqual(await client.send(endpoint, write, timeoutMs), { kind: 'refused' });
    const refuse: OnCall = (stream) => stream.close(constants.NGHTTP2_REFUSED_STREAM);
    assert.deepEqual(await outcomeOf(refuse), { kind: 'refused' });
  });

  it('reconnects to a node that was down', async () => {
    const endpoint = await serve(responding(framed(Buffer.alloc(0))));
    assert.equal((await client.send(endpoint, write, timeoutMs)).kind, 'answer');
    for (const server of servers) server.close();
    for (const session of sessions) session.destroy();
    const away = await client.send(endpoint, write, timeoutMs);
    assert.ok(away.kind === 'broken' || away.kind === 'refused', away.kind);
    assert.deepEqual(await client.send(endpoint, write, timeoutMs), { kind: 'refused' });
    const back = createServer();
    back.on('session', (session) => sessions.add(session));
    back.on('stream', (stream) => responding(framed(Buffer.alloc(0)))(stream, {}, Buffer.alloc(0)));
    servers.add(back);
    await new Promise<void>((resolve) => back.listen(endpoint.port, endpoint.host, () => resolve()));
    assert.equal((await client.send(endpoint, write, timeoutMs)).kind, 'answer');
  });

  it('opens a new connection after a GOAWAY', async () => {
    const endpoint = await serve(responding(framed(Buffer.alloc(0))));
    assert.equal((await client.send(endpoint, write, timeoutMs)).kind, 'answer');
    const [session] = sessions;
    assert(session !== undefined);
    const closed = new Promise<void>((resolve) => session.on('close', () => resolve()));
    session.close();
    await closed;
    assert.equal((await client.send(endpoint, write, timeoutMs)).kind, 'answer');
  });

  it('reports broken for any failure after the request may have been sent', async () => {
    const big = framed(Buffer.alloc(5 * 1024 * 1024));
    const compressed = framed(Buffer.alloc(0));
    compressed[0] = 1;
    const cases: readonly [string, OnCall, RegExp][] = [
      ['the connection breaks', (stream) => stream.session?.destroy(), /./],
      ['the stream is reset', (stream) => stream.close(constants.NGHTTP2_INTERNAL_ERROR), /without a status/],
      ['no status', responding(framed(Buffer.alloc(0)), {}), /without a status/],
      ['a status that is no number', statusOnly({ 'grpc-status': 'fine' }), /without a status/],
      ['OK without a message', responding(Buffer.alloc(0)), /OK without a message/],
      ['OK in the headers alone', statusOnly({ 'grpc-status': '0' }), /OK without a message/],
      [
        'two messages',
        responding(Buffer.concat([framed(Buffer.alloc(0)), framed(Buffer.alloc(0))])),
        /more than one/,
      ],
      ['half a message', responding(framed(Buffer.alloc(9)).subarray(0, 9)), /wrong length prefix/],
      ['a compressed message', responding(compressed), /compressed/],
      ['bytes that are no message', responding(framed(Buffer.from([0xff, 0xff]))), /malformed message/],
      ['too much of it', responding(big), /more than \d+ bytes/],
      ['an answer of HTTP', (stream) => stream.respond({ ':status': 502 }, { endStream: true }), /HTTP 502/],
    ];
    for (const [name, onCall, why] of cases) {
      const outcome = await outcomeOf(onCall);
      assert(outcome.kind === 'broken', `${name}: ${JSON.stringify(outcome)}`);
      assert.match(outcome.why, why, name);
    }
  });

  it('reads and writes large integers exactly', async () => {
    const value = '1700000000000000211';
    const outcome = await outcomeOf(responding(framed(Read.responseSerialize({ value }))), read);
    assert(outcome.kind === 'answer');
    assert.deepEqual(outcome.body, { value: `${value}N` });
    let written: unknown;
    const endpoint = await serve((stream, _, message) => {
      written = Write.requestDeserialize(message.subarray(5));
      stream.close();
    });
    const body = { key: 'k', ...(outcome.body as object) };
    await client.send(endpoint, { ...write, body }, timeoutMs);
    assert.equal((written as { value: unknown }).value, value);
  });

  it('reports broken for values that are not JSON or are nested too deeply', async () => {
    for (const value of ['{a:1}', `${'['.repeat(5000)}${']'.repeat(5000)}`]) {
      const outcome = await outcomeOf(responding(framed(Read.responseSerialize({ value }))), read);
      assert.equal(outcome.kind, 'broken', value.slice(0, 10));
    }
  });

  it('times out, and sends the deadline to the server', async () => {
    const cancelled = deferred();
    let isReached = false;
    const endpoint = await serve((stream) => {
      isReached = true;
      stream.on('close', () => cancelled.resolve(stream.rstCode ?? -1));
    });
    // On a busy machine, the request may take a long time to reach the server.
    for (const briefMs of [50, 500, 5_000, 50_000]) {
      assert.deepEqual(await client.send(endpoint, write, briefMs), { kind: 'timeout' });
      if (isReached) break;
    }
    assert.equal(await cancelled.promise, constants.NGHTTP2_CANCEL);
    assert.deepEqual(await outcomeOf(statusOnly({ 'grpc-status': '4' })), { kind: 'timeout' });
  });

  it('reports broken for servers that speak other protocols', async () => {
    const http = await listening(createHttpServer((_, response) => response.end('{}')));
    const tcp = await listening(
      createTcpServer((socket) => socket.on('error', () => undefined).end('hello\r\n')),
    );
    assert.deepEqual(await client.send(http, write, timeoutMs), {
      kind: 'broken',
      why: 'the response was not HTTP/2, which gRPC requires',
    });
    const outcome = await client.send(tcp, write, timeoutMs);
    assert.equal(outcome.kind, 'broken', JSON.stringify(outcome));
  });

  it('ends calls in flight when it is closed', async () => {
    const reached = deferred();
    const endpoint = await serve(() => reached.resolve(0));
    const outcome = client.send(endpoint, write, timeoutMs);
    await reached.promise;
    client.close();
    assert.equal((await outcome).kind, 'broken');
  });

  it('interprets a status without trailers as kv.proto specifies', async () => {
    const profile = overGrpc(keyValueProfile);
    const promises: readonly [status: number, read: string, write: string, cas: string][] = [
      [1, 'unclear', 'unclear', 'unclear'],
      [2, 'unclear', 'unclear', 'unclear'],
      [3, 'noEffect', 'noEffect', 'noEffect'],
      [4, 'unclear', 'unclear', 'unclear'],
      [5, 'ok', 'unclear', 'noEffect'],
      [6, 'unclear', 'unclear', 'noEffect'],
      [7, 'noEffect', 'noEffect', 'noEffect'],
      [8, 'unclear', 'unclear', 'unclear'],
      [9, 'unclear', 'unclear', 'noEffect'],
      [10, 'unclear', 'unclear', 'noEffect'],
      [11, 'noEffect', 'noEffect', 'noEffect'],
      [12, 'noEffect', 'noEffect', 'noEffect'],
      [13, 'unclear', 'unclear', 'unclear'],
      [14, 'unclear', 'unclear', 'unclear'],
      [15, 'unclear', 'unclear', 'unclear'],
      [16, 'unclear', 'unclear', 'unclear'],
      [77, 'unclear', 'unclear', 'unclear'],
    ];
    for (const [status, ...expected] of promises) {
      const outcome = await outcomeOf(statusOnly({ 'grpc-status': String(status) }));
      const words = [
        attemptOutcome(profile, { kind: 'read', key: 'k' }, outcome).kind,
        attemptOutcome(profile, { kind: 'write', key: 'k', value: 1 }, outcome).kind,
        attemptOutcome(profile, { kind: 'cas', key: 'k', from: 1, to: 2 }, outcome).kind,
      ];
      assert.deepEqual(words, expected, `status ${status}`);
    }
  });
}

interface Deferred {
  readonly promise: Promise<number>;
  resolve(value: number): void;
}

function deferred(): Deferred {
  let resolve: (value: number) => void = () => undefined;
  const promise = new Promise<number>((given) => (resolve = given));
  return { promise, resolve: (value) => resolve(value) };
}
