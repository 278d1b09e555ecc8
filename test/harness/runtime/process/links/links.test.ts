import assert from 'node:assert/strict';
import { createServer as createHttpServer } from 'node:http';
import { createServer } from 'node:net';
import { listenOnFreePort } from '../../../../../harness/runtime/process/freePort.ts';
import { openLink, type LinkRule } from '../../../../../harness/contract/runtime.ts';
import { eventually } from '../../../../eventually.ts';
import { a, b, httpRequest, LinkBench, pause } from './linkBench.ts';

describe('links', () => {
  let bench: LinkBench;

  beforeEach(async () => {
    bench = await new LinkBench().open();
  });
  afterEach(() => bench.close());

  it('pass requests and responses, and count each in its own direction', async () => {
    const client = bench.client();
    client.post('one');
    client.post('two');
    await eventually('both responses', () => client.answers().length === 2);
    assert.deepEqual(client.answers(), ['one', 'two']);
    assert.equal(bench.traffic(a).passed, 2);
    assert.equal(bench.traffic(b).passed, 2);
    assert.equal(bench.traffic(b).dropped + bench.traffic(a).dropped + bench.traffic(a).held, 0);
  });

  it('hold requests, and deliver all of them, in order, when they pass again', async () => {
    const client = bench.client();
    client.post('before');
    await eventually('the first response', () => client.answers().length === 1);
    await bench.rule(a, { mode: 'hold' });
    for (const body of ['1', '2', '3']) client.post(body);
    await eventually('three held', () => bench.traffic(a).held === 3);
    await pause();
    assert.deepEqual(bench.server.requests, ['before']);
    assert.equal(client.state, 'open');
    await bench.rule(a, openLink);
    await eventually('all responses', () => client.answers().length === 4);
    assert.deepEqual(bench.server.requests, ['before', '1', '2', '3']);
  });

  it('deliver a held request whose sender has given up', async () => {
    await bench.rule(a, { mode: 'hold' });
    const client = bench.client();
    client.post('stale');
    await eventually('held', () => bench.traffic(a).held === 1);
    client.socket.destroy();
    await pause();
    await bench.rule(a, openLink);
    await eventually('the late request', () => bench.server.requests.includes('stale'));
  });

  it('deliver a held request whose connection the receiver has closed meanwhile', async () => {
    const client = bench.client();
    client.post('first');
    await eventually('the first response', () => client.answers().length === 1);
    await bench.rule(a, { mode: 'hold' });
    client.post('stale');
    await eventually('held', () => bench.traffic(a).held === 1);
    for (const socket of bench.server.sockets) socket.end();
    await eventually('the sender sees the end', () => client.state === 'end');
    await bench.rule(a, openLink);
    await eventually('the late request', () => bench.server.requests.includes('stale'));
  });

  it('do not reveal through a held link whether the peer is alive', async () => {
    bench.server.close();
    await bench.rule(a, { mode: 'hold' });
    const client = bench.client();
    client.post('anyone?');
    await eventually('held', () => bench.traffic(a).held === 1);
    await pause();
    assert.equal(client.state, 'open');
    await bench.rule(a, openLink);
    await eventually('the reset', () => client.state === 'ECONNRESET');
  });

  it('cut one way: requests arrive, and only their responses are held', async () => {
    await bench.rule(b, { mode: 'hold' });
    const client = bench.client();
    client.post('heard');
    await eventually('the request', () => bench.server.requests.length === 1);
    await eventually('the response is held', () => bench.traffic(b).held === 1);
    await pause();
    assert.equal(client.received, '');
    await bench.rule(b, openLink);
    await eventually('the response', () => client.answers().length === 1);
  });

  for (const mode of ['drop', 'reset', 'refuse'] as const) {
    it(`${mode} responses only: the request takes effect, and the sender sees a reset`, async () => {
      await bench.rule(b, { mode });
      const client = bench.client();
      client.post('heard');
      await eventually('the reset', () => client.state === 'ECONNRESET');
      assert.deepEqual(bench.server.requests, ['heard']);
      assert.equal(client.received, '');
      assert.equal(bench.traffic(b).dropped, 1);
    });
  }

  it('drop a whole message and reset its connection, so nothing after it arrives', async () => {
    const client = bench.client();
    client.post('before');
    await eventually('the first response', () => client.answers().length === 1);
    await bench.rule(a, { mode: 'drop' });
    await pause();
    assert.equal(client.state, 'open');
    client.socket.write(httpRequest('swallowed').slice(0, 20));
    await pause(10);
    client.socket.write(httpRequest('swallowed').slice(20) + httpRequest('behind it'));
    await eventually('the reset', () => client.state === 'ECONNRESET');
    await bench.rule(a, openLink);
    await pause();
    assert.deepEqual(bench.server.requests, ['before']);
    assert.ok(bench.traffic(a).dropped >= 1);
  });

  for (const mode of ['drop', 'reset', 'refuse'] as const)
    it(`${mode}: reset both ends of an old connection, refuse new ones, and accept again on the same port`, async () => {
      const client = bench.client();
      client.post('before');
      await eventually('the first response', () => client.answers().length === 1);
      const [receiver] = bench.server.sockets;
      await bench.rule(a, { mode });
      if (mode === 'drop') client.post('lost');
      await eventually('the reset', () => client.state === 'ECONNRESET' && receiver!.destroyed);
      assert.match(String(receiver!.errored), /ECONNRESET/);
      const refused = bench.client();
      await eventually('the refusal', () => refused.state === 'ECONNREFUSED');
      await bench.rule(a, openLink);
      const healed = bench.client();
      healed.post('after');
      await eventually('the response', () => healed.answers().length === 1);
      assert.deepEqual(bench.server.requests, ['before', 'after']);
    });

  it('keep the port open when refuse is set and lifted at once', async () => {
    await Promise.all([bench.rule(a, { mode: 'refuse' }), bench.rule(a, openLink)]);
    const client = bench.client();
    client.post('after');
    await eventually('the response', () => client.answers().length === 1);
  });

  it('deliver new messages at once when healed, in every cut mode', async () => {
    /** How long a message takes after this cut was healed. */
    const healedMs = async (mode: LinkRule['mode']): Promise<number> => {
      await bench.rule(a, { mode });
      await bench.rule(b, { mode });
      bench.client().post(mode);
      await pause(10);
      await bench.rule(a, openLink);
      await bench.rule(b, openLink);
      const client = bench.client();
      const startedMs = performance.now();
      client.post('fresh');
      await eventually(`a response after ${mode}`, () => client.answers().length === 1);
      return performance.now() - startedMs;
    };
    for (const mode of ['hold', 'drop', 'reset', 'refuse'] as const) {
      // A busy machine may be slow now and then, but not every time.
      let tookMs = Infinity;
      for (let attempt = 0; attempt < 20 && tookMs > 500; attempt++) tookMs = await healedMs(mode);
      assert.ok(tookMs <= 500, `${tookMs} ms after ${mode}`);
    }
  });

  it('delay with jitter, but preserve order', async () => {
    await bench.rule(a, { delayMs: 20, jitterMs: 30 });
    const client = bench.client();
    const sent = Array.from({ length: 30 }, (_, index) => String(index));
    const startedMs = performance.now();
    for (const body of sent) {
      client.post(body);
      await pause(1);
    }
    await eventually('all responses', () => client.answers().length === sent.length);
    assert.ok(performance.now() - startedMs >= 20);
    assert.deepEqual(bench.server.requests, sent);
    assert.equal(bench.traffic(a).delayed, sent.length);
    assert.equal(bench.traffic(b).delayed, 0);
  });

  it('deliver delayed messages at once when healed', async () => {
    await bench.rule(a, { delayMs: 600_000 });
    const client = bench.client();
    client.post('slow');
    await pause();
    assert.deepEqual(bench.server.requests, []);
    await bench.rule(a, openLink);
    await eventually('the request', () => bench.server.requests.length === 1);
  });

  it('share a bandwidth limit among all connections of a link', async () => {
    await bench.rule(a, { bytesPerSecond: 20_000 });
    const startedMs = performance.now();
    const clients = [bench.client(), bench.client()];
    for (const client of clients) client.post('x'.repeat(1_000));
    await eventually('both', () => bench.server.requests.length === 2);
    const tookMs = performance.now() - startedMs;
    assert.ok(tookMs >= 99, `2 kB at 20 kB/s took ${tookMs} ms`);
  });

  it('reset a connection instead of passing a message, at the given ratio', async () => {
    await bench.rule(a, { resetRatio: 0.5 });
    const clients = Array.from({ length: 40 }, () => bench.client());
    for (const client of clients) client.post('maybe');
    const isDone = ({ state, received }: { state: string; received: string }): boolean =>
      state === 'ECONNRESET' || received !== '';
    await eventually('all ended', () => clients.every(isDone));
    const resets = clients.filter(({ state }) => state === 'ECONNRESET').length;
    assert.ok(resets > 5 && resets < 35, `${resets} of 40 were reset`);
    assert.equal(bench.server.requests.length, 40 - resets);
  });

  it('deliver a request twice, and its response once', async () => {
    await bench.rule(a, { duplicateRatio: 1 });
    const client = bench.client();
    client.post('again');
    await eventually('twice', () => bench.server.requests.length === 2);
    await eventually('the response', () => client.answers().length === 1);
    await pause();
    assert.deepEqual(client.answers(), ['again']);
    assert.equal(bench.traffic(a).duplicated, 1);
    assert.equal(bench.server.connections, 2);
  });

  it('pass an unframed stream through, and never resume it after a drop', async () => {
    const client = bench.client();
    client.socket.write('POST /p HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n');
    await eventually('the first piece', () => bench.traffic(a).passed > 0);
    // If a reset arrives while bytes are unread, libuv reports it to the reader as an orderly end.
    await eventually('its response', () => client.received !== '');
    await bench.rule(a, { mode: 'drop' });
    client.socket.write('3\r\ndef\r\n');
    await eventually('the reset', () => client.state === 'ECONNRESET');
    await bench.rule(a, openLink);
    await pause();
    assert.equal(bench.traffic(a).dropped, 1);
  });

  it('carry a protocol that is not HTTP both ways', async () => {
    const echo = createServer((socket) => socket.pipe(socket));
    bench.mesh.setPort(b, await listenOnFreePort(echo));
    const client = bench.client();
    client.socket.write('hello\n');
    await eventually('the first echo', () => client.received === 'hello\n');
    const text = 'hello\n' + 'GET by chance\u0000\n'.repeat(20_000);
    client.socket.write(text.slice('hello\n'.length));
    await eventually('the echo', () => client.received.length === text.length);
    assert.equal(client.received, text);
    client.socket.end();
    await eventually('the end', () => client.state === 'end');
    echo.close();
  });

  it('stream a request that expects 100 Continue, whatever its size', async () => {
    const body = 'x'.repeat(20 * 1024 * 1024);
    let bytes = 0;
    const server = createHttpServer((request, response) => {
      request.on('data', (chunk: Buffer) => (bytes += chunk.length));
      request.on('end', () => response.end('done'));
    });
    bench.mesh.setPort(b, await listenOnFreePort(server));
    const client = bench.client();
    client.socket.write(
      `PUT / HTTP/1.1\r\nHost: b\r\nExpect: 100-continue\r\nContent-Length: ${body.length}\r\n\r\n`,
    );
    await eventually('100 Continue', () => client.received.includes('100 Continue'));
    client.socket.write(body);
    await eventually('the response', () => client.received.endsWith('done'));
    assert.equal(bytes, body.length);
    server.close();
  });

  for (const payload of [
    'VOTE 3 1\n',
    'vote 3 1\n',
    'PUT k1 5\n',
    'PUT k1 5',
    'GET',
    'GET /k1\r\n',
    '\u0000\u0001',
  ])
    it(`pass on ${JSON.stringify(payload)}, which is not HTTP`, async () => {
      const echo = createServer((socket) => socket.pipe(socket));
      bench.mesh.setPort(b, await listenOnFreePort(echo));
      const client = bench.client();
      client.socket.write(payload);
      await eventually('the echo', () => client.received === payload);
      echo.close();
    });

  it('let a peer speak first', async () => {
    const greeter = createServer((socket) => socket.end('hello\n'));
    bench.mesh.setPort(b, await listenOnFreePort(greeter));
    const client = bench.client();
    await eventually('its greeting', () => client.received === 'hello\n');
    greeter.close();
  });

  it('pass the end of a connection both ways', async () => {
    const client = bench.client();
    client.post('last');
    client.socket.end();
    await eventually('the end', () => client.state === 'end');
    assert.deepEqual(client.answers(), ['last']);
    await eventually('the server closes its socket', () => bench.server.sockets.size === 0);
  });

  it('apply back pressure to a fast sender instead of buffering without limit', async () => {
    await bench.rule(a, { mode: 'hold' });
    const client = bench.client();
    const big = httpRequest('x'.repeat(64 * 1024));
    let isFull = false;
    let sent = 0;
    for (; sent < 1_000 && !isFull; sent++) {
      isFull = !client.socket.write(big) && client.socket.writableLength > 4 * 1024 * 1024;
      if (sent % 10 === 0) await pause(1);
    }
    assert.ok(isFull, 'the sender was never slowed down');
    await bench.rule(a, openLink);
    await eventually('everything arrives', () => bench.server.requests.length >= sent);
    assert.ok(bench.server.requests.every(({ length }) => length === 64 * 1024));
  });
});
