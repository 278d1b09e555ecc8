import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { n1, n2, server, world } from './world.ts';

describe('a virtual stream', () => {
  it('delivers a prefix of what was written, and all of it unless it is reset', async () => {
    const mode = fc.constantFrom('pass', 'pass', 'hold', 'hold', 'drop', 'reset');
    const step = fc.oneof(fc.stringMatching(/^[a-z]{1,5}$/), fc.nat(3000), fc.record({ mode }));
    await fc.assert(
      fc.property(fc.nat(), fc.array(step, { maxLength: 25 }), (seed, steps) => {
        const { connect, heard, rule, scheduler, settle } = world(seed);
        const stream = connect();
        for (const one of steps)
          if (typeof one === 'string') stream.write(Buffer.from(one));
          else if (typeof one === 'number') scheduler.runUntil(scheduler.nowUs + one);
          else rule(n1, n2, one);
        stream.end();
        rule(n1, n2, {});
        settle();
        const written = `${steps.filter((one) => typeof one === 'string').join('')}<end>`;
        const received = heard.server.join('');
        if (!received.endsWith('<ECONNRESET>')) return assert.equal(received, written);
        assert(written.startsWith(received.replace('<ECONNRESET>', '')), received);
        assert(steps.some((one) => typeof one === 'object' && ['drop', 'reset'].includes(one.mode)));
        assert.deepEqual(heard.client, ['<ECONNRESET>']);
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  it('is refused if nothing listens, and unreachable if there is no such machine', () => {
    const { connect, heard, settle, trace } = world();
    connect({ ...server, port: 81 });
    connect({ ...server, host: '192.0.2.1' });
    // The loopback address of one machine does not reach another.
    connect({ ...server, host: '127.0.0.1' });
    settle();
    assert.deepEqual(heard, { client: ['<ECONNREFUSED>', '<ENETUNREACH>', '<ECONNREFUSED>'], server: [] });
    assert.deepEqual(
      trace.recorded().messages.map(({ message }) => message),
      [{ type: 'connection refused' }],
    );
  });

  it('does not reveal a dead peer across a link that holds traffic, until it heals', () => {
    const { connect, heard, rule, settle, two } = world();
    rule(n1, n2, { mode: 'hold' });
    two.closeAll();
    connect().write(Buffer.from('hello'));
    settle();
    assert.deepEqual(heard.client, []);
    rule(n1, n2, {});
    settle();
    assert.deepEqual(heard.client, ['<ECONNREFUSED>']);
  });

  for (const mode of ['drop', 'reset'] as const)
    it(`is refused across a cut in the mode ${mode}`, () => {
      const { connect, connections, heard, rule, settle } = world();
      rule(n1, n2, { mode });
      connect();
      settle();
      assert.deepEqual([connections(), heard], [0, { client: ['<ECONNREFUSED>'], server: [] }]);
    });

  for (const mode of ['hold', 'silent'] as const)
    it(`opens only once a cut in the mode ${mode} heals, and never if it was given up`, () => {
      const { accepted, connect, connections, heard, rule, settle } = world();
      rule(n1, n2, { mode });
      connect().write(Buffer.from('patient'));
      const impatient = connect();
      settle();
      impatient.close();
      assert.deepEqual([connections(), heard], [0, { client: [], server: [] }]);
      rule(n1, n2, {});
      settle();
      assert.deepEqual([connections(), accepted.length, heard], [1, 1, { client: [], server: ['patient'] }]);
    });

  it('is refused if the cut that it waits for starts to refuse', () => {
    const { connect, heard, rule, settle } = world();
    rule(n1, n2, { mode: 'hold' });
    connect();
    rule(n1, n2, { mode: 'reset' });
    settle();
    assert.deepEqual(heard.client, ['<ECONNREFUSED>']);
  });

  it('carries a request against a one-way cut, which loses the response', () => {
    const { accepted, connect, heard, rule, settle } = world();
    rule(n2, n1, { mode: 'drop' });
    connect().write(Buffer.from('request'));
    settle();
    accepted[0]?.write(Buffer.from('response'));
    settle();
    assert.deepEqual(heard, { client: ['<ECONNRESET>'], server: ['request', '<ECONNRESET>'] });
  });

  it('delivers a held request whose sender gave up, in a directed test', () => {
    const { connect, connections, heard, rule, settle } = world(1, {}, undefined, { test: 'late-write' });
    rule(n1, n2, { mode: 'hold' });
    const stream = connect();
    settle();
    stream.write(Buffer.from('late'));
    stream.close();
    rule(n1, n2, {});
    settle();
    assert.deepEqual([connections(), heard.server], [1, ['late', '<end>']]);
  });

  it('is reset while idle by a reset of its own direction only', () => {
    const { connect, heard, rule, settle } = world();
    connect();
    rule(n2, n1, { mode: 'reset' });
    settle();
    assert.deepEqual(heard.client, []);
    rule(n1, n2, { mode: 'reset' });
    settle();
    assert.deepEqual(heard, { client: ['<ECONNRESET>'], server: ['<ECONNRESET>'] });
  });

  it("delivers a process's last words, ends, and resets whatever is sent after that", () => {
    const { connect, heard, accepted, settle, two } = world();
    const stream = connect();
    settle();
    assert.equal(accepted[0]?.remote.host, '10.0.0.1');
    accepted[0]?.write(Buffer.from('bye'));
    two.closeAll();
    settle();
    stream.write(Buffer.from('hello?'));
    settle();
    assert.deepEqual(heard.client, ['bye', '<end>', '<ECONNRESET>']);
  });

  it('is read in chunks of at most 64 KiB', () => {
    const { connect, heard, settle } = world();
    connect().write(Buffer.alloc(150_000, 'a'));
    settle();
    assert.deepEqual(
      heard.server.map(({ length }) => length),
      [65_536, 65_536, 18_928],
    );
  });

  it('shows no message for the last chunk of a body', () => {
    const { connect, settle, trace } = world();
    const stream = connect();
    for (const burst of [
      'POST /sync HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n3\r\n[1]\r\n',
      '0\r\n\r\n',
    ]) {
      stream.write(Buffer.from(burst));
      settle();
    }
    assert.deepEqual(
      trace.recorded().messages.map(({ message }) => message),
      [{ type: 'POST /sync', body: [1] }],
    );
  });

  it('shows an HTTP exchange as two messages, and nothing of the connection itself', () => {
    const { connect, accepted, settle, trace } = world();
    const stream = connect();
    stream.write(Buffer.from('POST /sync HTTP/1.1\r\nContent-Length: 7\r\n\r\n'));
    stream.write(Buffer.from('{"a":1}'));
    settle();
    accepted[0]?.write(
      Buffer.from('HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n'),
    );
    accepted[0]?.close();
    settle();
    assert.deepEqual(
      trace.recorded().messages.map(({ message }) => message),
      [
        { type: 'POST /sync', body: { a: 1 } },
        { type: 'HTTP 200', request: 'POST /sync', body: 'ok' },
      ],
    );
  });
});

describe('a virtual machine', () => {
  it("resolves the cluster's names, and no others", () => {
    const { one } = world();
    const names = ['BETA', 'localhost', '10.9.9.9', 'example.com'];
    assert.deepEqual(
      names.map((name) => one.lookUp(name)),
      ['10.0.0.2', '127.0.0.1', '10.9.9.9', null],
    );
  });

  it('binds a port once', () => {
    assert.equal(
      world().two.listen(server.port, () => assert.fail()),
      'EADDRINUSE',
    );
  });

  it("receives datagrams with the sender's address, except across a partition", () => {
    const { one, two, rule, settle } = world();
    const received: unknown[] = [];
    two.bind(53, (bytes, from) => received.push([bytes.toString(), from]));
    const socket = one.bind(5353, () => undefined);
    assert(typeof socket !== 'string');
    socket.send(Buffer.from('first'), { ...server, port: 53 });
    settle();
    rule(n1, n2, { mode: 'drop' });
    socket.send(Buffer.from('second'), { ...server, port: 53 });
    settle();
    assert.deepEqual(received, [['first', { host: '10.0.0.1', port: 5353 }]]);
  });
});

describe('the kinds of messages on a socket', () => {
  function kindsSent(
    conditions: Parameters<typeof world>[1],
    messages: readonly Buffer[],
  ): readonly string[] {
    const { connect, network, settle } = world(1, { hasTraps: true, ...conditions });
    const kinds: string[] = [];
    network.watcher = { onSend: (_from, _to, kind) => kinds.push(kind), onArrival: () => undefined };
    const stream = connect();
    for (const message of messages) {
      stream.write(message);
      settle();
    }
    return kinds;
  }
  const binary = [3, 1, 1, 3].map((type) => Buffer.of(type, 0, 0, 0));

  it('are learnt from binary messages unless the scenario says otherwise', () => {
    assert.deepEqual(kindsSent({ hasOneBinaryKind: true }, binary), ['bytes', 'bytes', 'bytes', 'bytes']);
    assert.deepEqual(kindsSent({}, binary).slice(1), ['request 0x01', 'request 0x01', 'request 0x03']);
  });

  it('are those of their content, if that can be read', () => {
    const texts = ['{"type":"vote"}', '{"type":"append"}'].map((text) => Buffer.from(text));
    assert.deepEqual(kindsSent({}, texts), ['vote', 'append']);
  });
});
