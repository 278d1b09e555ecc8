import assert from 'node:assert/strict';
import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { join } from 'node:path';
import type { Conversation, Listener } from '../../../harness/contract/demonstration.ts';
import type { Replay } from '../../../harness/contract/replay.ts';
import { adapterText } from '../../../harness/init/replay/adapterText.ts';
import { learnReplay } from '../../../harness/init/replay/learn.ts';
import { hasShape, isGeneralError, literal, shapesOf } from '../../../harness/init/replay/shapes.ts';
import { quoted } from '../../../harness/init/replay/transports.ts';
import { importUserModule } from '../../../harness/runtime/userModule.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

interface Protocol {
  readonly greeting?: string;
  /** A read has no value. */
  encode(key: string, value?: string): string;
  decode(request: string): readonly (string | undefined)[];
  written(index: number, value: string): string;
  found(value: string): string;
  readonly missing: string;
  readonly refused: string;
}

const bulk = (word: string): string => `$${word.length}\r\n${word}\r\n`;
const response = (status: number, body: string): string =>
  `HTTP/1.1 ${status} X\r\nConnection: close\r\nContent-Length: ${body.length}\r\n\r\n${body}`;

const lines: Protocol = {
  greeting: 'Welcome */ `${x}`\n> ',
  encode: (key, value) => (value === undefined ? `GET ${key}\n` : `SET ${key} ${value}\n`),
  decode: (request) => request.trim().split(' ').slice(1),
  written: (index) => `OK ${index}\n> `,
  found: (value) => `${value}\n> `,
  missing: '(nil)\n> ',
  refused: 'FOLLOWER\n> ',
};

const protocols: Readonly<Record<string, Protocol>> = {
  'lines after a greeting': lines,
  'lines that echo a write, and report a missing key by the lack of a value': {
    ...lines,
    written: (_, value) => `${value}\n`,
    found: (value) => `OK\n${value}\n`,
    missing: 'OK\n',
    refused: 'FOLLOWER\n',
  },
  RESP: {
    encode: (key, value) =>
      value === undefined
        ? `*2\r\n${bulk('GET')}${bulk(key)}`
        : `*3\r\n${bulk('SET')}${bulk(key)}${bulk(value)}`,
    decode: (request) =>
      [...request.matchAll(/\$(\d+)\r\n(?=([^]*))/g)]
        .map(([, size, rest]) => rest!.slice(0, Number(size)))
        .slice(1),
    written: () => '+OK\r\n',
    found: bulk,
    missing: '$-1\r\n',
    refused: '-MOVED 0 127.0.0.1:7001\r\n',
  },
  JSON: {
    encode: (key, value) => `${JSON.stringify({ key, value })}\n`,
    decode(request) {
      const { key, value } = JSON.parse(request) as Record<string, string>;
      return [key, value];
    },
    written: (index) => `{"code":0,"index":${index}}`,
    found: (value) => `{"code":0,"value":"${value}"}`,
    missing: '{"code":0,"value":null}',
    refused: '{"code":1,"index":0}',
  },
  'HTTP with a header, and a value inside text': {
    encode: (key, value) =>
      `GET /kv?k=${key}${value === undefined ? '' : `&v=${value}`} HTTP/1.1\r\nToken: t\r\n\r\n`,
    decode: (request) => /k=(\w+)(?:&v=(\w+))? [^]*token: t/i.exec(request)?.slice(1) ?? [],
    written: () => response(200, 'Error = <nil>'),
    found: (value) => response(200, `Value = "${value}", error = <nil>`),
    missing: response(200, 'Value = "", error = <nil>'),
    refused: response(200, 'Error = read-only'),
  },
};

type Operations = Record<'read' | 'write', (node: object, entry: object) => Promise<unknown>>;

describe('an adapter from recorded bytes', function () {
  this.timeout(60_000);
  const folder = temporaryFolder();
  const servers: Server[] = [];
  const state = { leader: 1, index: 0, connections: 0, overlaps: 0 };
  afterEach(() => servers.splice(0).forEach((server) => server.close()));

  /** Each reply comes in two chunks. */
  async function serve(protocol: Protocol, number: number): Promise<Listener> {
    const table = new Map<string, string>();
    const replyTo = ([key = '', value]: readonly (string | undefined)[]): string => {
      if (value !== undefined && state.connections > 1) state.overlaps++;
      if (number !== state.leader) return protocol.refused;
      if (value === undefined) return table.has(key) ? protocol.found(table.get(key)!) : protocol.missing;
      table.set(key, value);
      return protocol.written(++state.index, value);
    };
    const server = createServer({ noDelay: true }, (socket) => {
      state.connections++;
      socket.on('close', () => state.connections--);
      socket.on('error', () => undefined).write(protocol.greeting ?? '');
      socket.on('data', (request) => {
        const reply = replyTo(protocol.decode(request.toString('latin1')));
        socket.write(reply.slice(0, -2), 'latin1');
        setTimeout(() => socket.write(reply.slice(-2), 'latin1'), 5);
      });
    });
    servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  }

  /** The client talks to the follower, with the shortest of words. */
  async function learn(
    protocol: Protocol,
  ): Promise<{ replay: Replay | undefined; nodes: readonly object[] }> {
    Object.assign(state, { leader: 1, index: 0, overlaps: 0 });
    const listeners = [await serve(protocol, 0), await serve(protocol, 1)];
    const take = (commands: readonly string[]): readonly Conversation[] =>
      commands.map((command) => {
        const [, key = '', value] = command.split(' ');
        const turn = { sent: protocol.encode(key, value), received: protocol.refused };
        return { ...listeners[0]!, ...turn, turns: [turn] };
      });
    const commands = ['put x 5', 'get x'];
    const recording = {
      commands,
      takes: [take(commands), take(commands)],
      servers: listeners.map((listener) => [listener]),
      printed: '',
      run: () => assert.fail('no value was printed'),
    };
    const replay = await learnReplay(recording, new AbortController().signal);
    return { replay, nodes: listeners.map(({ host, port }) => ({ address: host, port })) };
  }

  it('writes at one node at a time, since servers with one thread could deadlock', async () => {
    assert.notEqual((await learn(lines)).replay, undefined);
    assert.equal(state.overlaps, 0);
  });

  for (const [name, protocol] of Object.entries(protocols))
    it(`speaks ${name}`, async () => {
      const { replay, nodes } = await learn(protocol);
      assert(replay !== undefined);
      const file = join(folder(), 'adapter.mjs');
      writeFileSync(file, adapterText(replay, []));
      const { read, write } = ((await importUserModule(file)) as { operations: Operations }).operations;
      const [follower, leader] = nodes as [object, object];
      state.index = 300;
      for (const entry of [
        { key: 'k', value: 1 },
        { key: 'a_much_longer_key', value: 123_456_789_012 },
        { key: 'k2', value: 'green' },
      ]) {
        assert.equal(await read(leader, entry), null);
        await write(leader, entry);
        assert.equal(await read(leader, entry), String(entry.value));
      }
      const entry = { key: 'k', value: 2 };
      await assert.rejects(read(follower, entry), /refused with|unknown reply/);
      await assert.rejects(write(follower, entry), { name: 'NotApplied' });
      state.leader = 0;
      await assert.rejects(write(leader, entry), { name: 'Error' }, 'a deposed leader may have applied it');
      await write(follower, entry);
    });

  it('takes no error for an acknowledgement, although the write took effect', async () => {
    const written = (index: number): string => (index === 2 ? 'ERR_TIMEOUT\n' : 'OK\n');
    const { replay } = await learn({ ...lines, greeting: '', written });
    assert.deepEqual(shapesOf(replay!.written), ['^OK\\n$']);
  });

  it('takes no refusal of a deposed leader for a missing key', async () => {
    const { replay } = await learn({
      ...lines,
      get missing() {
        state.leader = -1;
        return lines.missing;
      },
    });
    assert.deepEqual(replay!.missing, []);
  });

  it('widens no acknowledgement to another status, an error or a negative index', () => {
    const sample = (reply: string): Replay['written'][number] => ({ key: 'pear', value: '77', reply });
    for (const [seen, accepted, rejected] of [
      [['\0', '\x01', '\x01'], '\x01', '\x02'],
      [['rc 0', 'rc 1', 'rc 1'], 'rc 0', 'rc 2'],
      [['index=1', 'index=2'], 'index=30', 'index=-1'],
      [['n1'], 'n2', 'BUSY'],
      [['a3f', '9c1', 'b77'], 'e20', 'BUSY'],
    ] as const) {
      const shapes = shapesOf(seen.map(sample));
      assert(hasShape(shapes, sample(accepted)) && !hasShape(shapes, sample(rejected)), shapes.join());
    }
  });

  it('is not written for requests with a checksum', async () => {
    const encode = (key: string, value?: string): string =>
      `\0${createHash('sha1').update(`${key}${value}`).digest().toString('latin1', 0, 4)}${lines.encode(key, value)}`;
    assert.equal((await learn({ ...lines, encode })).replay, undefined);
  });

  it('is not written for requests with an id that the client makes', async () => {
    const encode = (key: string, value?: string): string =>
      lines.encode(key, value && `${value} ${randomUUID()}`);
    assert.equal((await learn({ ...lines, encode })).replay, undefined);
  });

  it('is not written for writes that expire', async () => {
    const encode = (key: string, value?: string): string => lines.encode(key, value && `${value} EX 10`);
    assert.equal((await learn({ ...lines, encode })).replay, undefined);
  });

  it('holds every byte only as data', () => {
    const bytes = `${String.fromCharCode(...Array(256).keys())}<key>`;
    assert.match(quoted(bytes) + literal(bytes), /^[ -~]+$/);
    assert.equal(JSON.parse(quoted(bytes)), bytes);
    assert.doesNotMatch(literal(bytes), /<|(?<!\\)\//);
    assert.match(bytes, new RegExp(`^${literal(bytes)}$`));
  });

  it('lets a term and a node change, but not a status', () => {
    const sample = (reply: string): Replay['written'][number] => ({ key: 'pear', value: '77', reply });
    const shapes = shapesOf(['200 rc=0 term=1 at n1', '201 rc=0 term=1 at n1'].map(sample));
    const replies = ['200 rc=0 term=12 at n3', '200 rc=1 term=1 at n1', '500 rc=0 term=1 at n1', ''];
    assert.deepEqual(
      replies.map((reply) => hasShape(shapes, sample(reply))),
      [true, false, false, false],
    );
    assert.deepEqual(['ERR\n', '{"ok":false}', 'ERR not found\n'].map(sample).map(isGeneralError), [
      true,
      true,
      false,
    ]);
  });

  it('takes a field of errors that ends empty for no failure', () => {
    const replies = ['committed=true error=\n', 'committed=true error=no quorum\n', 'error:\n  timeout\n'];
    assert.deepEqual(
      replies.map((reply) => isGeneralError({ key: 'pear', value: '77', reply })),
      [false, true, true],
    );
  });

  it('takes an error with an empty message for a failure', () => {
    for (const reply of ['ERROR: \n', 'Put failed: ', 'NOT_LEADER:'])
      assert(isGeneralError({ key: 'pear', value: '77', reply }), reply);
  });
});
