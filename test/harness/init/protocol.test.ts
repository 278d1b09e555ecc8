import assert from 'node:assert/strict';
import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type AddressInfo, type Server } from 'node:net';
import type { Conversation, Listener, Sample, Samples } from '../../../harness/contract/demonstration.ts';
import { literal, patternOf, propose, type Proposal } from '../../../harness/init/protocol/proposals.ts';
import { sampleReplies } from '../../../harness/init/protocol/samples.ts';
import protocolAdapter from '../../../harness/targets/submission/protocol/adapter.ts';
import {
  quoteOf,
  matches,
  statusAndOutput,
  valuesIn,
} from '../../../harness/targets/submission/protocol/patterns.ts';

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

describe('a protocol from recorded bytes', function () {
  this.timeout(60_000);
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
    typedKey = 'x',
  ): Promise<{ proposal: Proposal | undefined; nodes: readonly object[] }> {
    Object.assign(state, { leader: 1, index: 0, overlaps: 0 });
    const listeners = [await serve(protocol, 0), await serve(protocol, 1)];
    const take = (commands: readonly string[]): readonly Conversation[] =>
      commands.map((command) => {
        const [, key = '', value] = command.split(' ');
        const turn = { sent: protocol.encode(key, value), received: protocol.refused };
        return { ...listeners[0]!, ...turn, turns: [turn] };
      });
    const commands = [`put ${typedKey} 5`, `get ${typedKey}`];
    const recording = {
      commands,
      takes: [take(commands), take(commands)],
      servers: listeners.map((listener) => ({ listeners: [listener] })),
      printed: '',
      run: () => assert.fail('no value was printed'),
    };
    const samples = await sampleReplies(recording, new AbortController().signal);
    return {
      proposal: samples && propose(samples, {}),
      nodes: listeners.map(({ host, port }) => ({ address: host, port })),
    };
  }

  it('writes at one node at a time, since servers with one thread could deadlock', async () => {
    assert.notEqual((await learn(lines)).proposal, undefined);
    assert.equal(state.overlaps, 0);
  });

  for (const [name, protocol] of Object.entries(protocols))
    it(`speaks ${name}`, async () => {
      const { proposal, nodes } = await learn(protocol);
      const { read, write } = protocolAdapter(proposal!.protocol, false).operations as unknown as Operations;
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
      await assert.rejects(read(follower, entry), { code: 'UNKNOWN_REPLY' });
      await assert.rejects(write(follower, entry), { applied: false });
      state.leader = 0;
      await assert.rejects(
        write(leader, entry),
        (error: object) => !('applied' in error),
        'a deposed leader may have applied it',
      );
      await write(follower, entry);
    });

  it('takes no error for an acknowledgement, although the write took effect', async () => {
    const written = (index: number): string => (index === 2 ? 'ERR_TIMEOUT\n' : 'OK\n');
    const { proposal } = await learn({ ...lines, greeting: '', written });
    assert.equal(proposal!.protocol.written, '^OK$');
  });

  it('takes no refusal of a deposed leader for a missing key', async () => {
    const { proposal } = await learn({
      ...lines,
      get missing() {
        state.leader = -1;
        return lines.missing;
      },
    });
    assert.deepEqual(
      proposal!.facts.map(({ name }) => name),
      ['written', 'value'],
    );
  });

  it('is not written for requests with a checksum', async () => {
    const encode = (key: string, value?: string): string =>
      `\0${createHash('sha1').update(`${key}${value}`).digest().toString('latin1', 0, 4)}${lines.encode(key, value)}`;
    assert.equal((await learn({ ...lines, encode })).proposal, undefined);
  });

  it('is not written for requests with an id that the client makes', async () => {
    const encode = (key: string, value?: string): string =>
      lines.encode(key, value && `${value} ${randomUUID()}`);
    assert.equal((await learn({ ...lines, encode })).proposal, undefined);
  });

  it('renews the id of each request, and the name of its client', async () => {
    const seen = new Set<string>();
    const { proposal } = await learn({
      ...lines,
      greeting: '',
      encode: (key, value) => lines.encode(key, value && `${value} client_id=me request_id=r-1`),
      decode(request) {
        const [key, value, , id = ''] = lines.decode(request);
        const isRepeated = value !== undefined && seen.has(id);
        seen.add(id);
        return isRepeated ? [key] : [key, value];
      },
    });
    assert.equal(proposal!.protocol.write, 'SET {key} {value} client_id={id} request_id={id}\n');
  });

  it('is written for a store that refuses overwrites, so that the trial can say so', async () => {
    const keys = new Set<string | undefined>();
    const decode = (request: string): readonly (string | undefined)[] => {
      const [key, value] = lines.decode(request);
      if (value === undefined || keys.has(key)) return [key];
      keys.add(key);
      return [key, value];
    };
    const { proposal } = await learn({ ...lines, greeting: '', decode });
    assert.equal(proposal!.protocol.write, 'SET {key} {value}\n');
  });

  it('replaces the whole of a key such as user:1 in RESP', async () => {
    const { proposal } = await learn(protocols['RESP']!, 'user:1');
    assert.equal(proposal!.protocol.read, '*2\r\n$3\r\nGET\r\n${keyLength}\r\n{key}\r\n');
  });

  it('is not written if all keys lead to one', async () => {
    const decode = (request: string): readonly (string | undefined)[] => ['one', lines.decode(request)[1]];
    assert.equal((await learn({ ...lines, greeting: '', decode })).proposal, undefined);
  });

  it('is not written for writes that expire', async () => {
    const encode = (key: string, value?: string): string => lines.encode(key, value && `${value} EX 10`);
    assert.equal((await learn({ ...lines, encode })).proposal, undefined);
  });
});

describe("the output of a program's own client", () => {
  it('loses its colours', () => {
    assert.deepEqual(statusAndOutput('exit 0 []\n\u001B[32m7\u001B[0m\n'), ['exit 0 []', '7\n']);
  });

  it('is quoted by its result, however long the menu is', () => {
    const menu = Array.from({ length: 20 }, (_, at) => `${at}.   Another choice\n-----\n`).join('');
    assert.match(quoteOf(`${menu}not the leader\n${menu}`), /^not the leader\n0. Another/);
    assert.equal(quoteOf(`${menu}FOLLOWER\n> `), 'FOLLOWER');
  });
});

describe('the proposals for replies', () => {
  type Replies = Readonly<Record<'written' | 'found' | 'missing', (entry: Sample, at: number) => string>>;
  const entry = { key: 'pear', value: '77', reply: '' };
  const plain: Replies = {
    written: () => 'OK\n',
    found: ({ value }) => `${value}\n`,
    missing: () => 'nil\n',
  };
  const client = { requests: { addresses: ['127.0.0.1:7001'] } };

  function proposal(replies: Partial<Replies>, others: Partial<Samples> = {}, stated = {}): Proposal {
    const samplesOf = (kind: keyof Replies): readonly Sample[] =>
      [0, 1, 2, 3, 4].map((at) => {
        const one = { key: `q${at}z`, value: String(84_130 + at), reply: '', status: 'exit 0 []' };
        return { ...one, reply: { ...plain, ...replies }[kind](one, at) };
      });
    const [written, found, missing] = [samplesOf('written'), samplesOf('found'), samplesOf('missing')];
    const rest = { requests: {}, entrance: { host: '', port: 0 }, refused: [], unserved: [], ...others };
    return propose({ written, found, missing, ...rest }, stated);
  }

  it('widen no acknowledgement to another status, an error or a negative index', () => {
    for (const [seen, accepted, ...rejected] of [
      [['\0', '\x01', '\x01'], '\x01', '\x02'],
      [['rc 0', 'rc 1', 'rc 1'], 'rc 0', 'rc 2'],
      [['index=1', 'index=2'], 'index=30', 'index=-1'],
      [['n1'], 'n2', 'BUSY'],
      [['a3f', '9c1', 'b77'], 'e20', 'BUSY'],
      [['OK'], 'OK', 'NOT OK', 'OK?'],
      [['valid=1'], 'valid=1', 'valid=0'],
      [
        ['200 rc=0 term=1 at n1', '201 rc=0 term=1 at n1'],
        ...['200 rc=0 term=12 at n3', '200 rc=1 term=1 at n1', '500 rc=0 term=1 at n1', ''],
      ],
    ] as const) {
      const { pattern } = patternOf(seen);
      assert(matches(pattern, accepted, entry), pattern);
      for (const reply of rejected) assert(!matches(pattern, reply, entry), `${pattern} ${reply}`);
    }
  });

  it('hold every character only as data', () => {
    const text = String.fromCharCode(...Array(256).keys());
    assert.match(text, new RegExp(`^${literal(text)}$`));
  });

  it('ignore a menu, and the exception with which it ends', () => {
    const inMenu = (line: string): string => `1 put\n2 get\n${line}\n1 put\n2 get\nEOFError\n`;
    const replies: Replies = {
      written: ({ key }) => inMenu(`PUT_OK ${key}`),
      found: ({ key, value }) => inMenu(`chave ${key} é ${value}`),
      missing: ({ key }) => inMenu(`chave ${key} é None`),
    };
    assert.deepEqual(proposal(replies, client).protocol, {
      ...client.requests,
      written: '^PUT_OK {key}$',
      value: String.raw`^chave {key} é ([\w.:-]+)$`,
      probablyMissing: '^chave {key} é None$',
      writtenWith: ['exit 0 []'],
    });
  });

  it('end where the replies differ, if that is after their status', () => {
    const holder = (at: number): string => `"at":"${'abcde'[at]}"`;
    const { protocol } = proposal({
      written: (_, at) => `{"status":"stored",${holder(at)}}`,
      found: ({ value }, at) => `{${holder(at)},"value":"${value}"}`,
      missing: (_, at) => `{"value":null,${holder(at)}}`,
    });
    assert.equal(protocol.written, String.raw`^\{"status":"stored","at":"`);
    assert.deepEqual(valuesIn(protocol.value, '{"at":"f","value":"12"}', 'k'), ['12']);
    assert.deepEqual([protocol.missing, typeof protocol.probablyMissing], [undefined, 'string']);
    assert.equal(proposal({ written: (_, at) => `{${holder(at)},"ok":1}` }).protocol.written, undefined);
  });

  it('find siblings, in a list or in versions', () => {
    for (const format of [
      (values: number[]) => JSON.stringify({ values: values.map(String) }),
      (values: number[]) => JSON.stringify({ versions: values.map((value) => ({ value, clock: { a: 1 } })) }),
    ]) {
      const { hasSiblings, protocol } = proposal({
        found: ({ value }, at) => format(at % 2 === 1 ? [Number(value) - 1, Number(value)] : [Number(value)]),
      });
      assert.deepEqual(
        [hasSiblings, valuesIn(protocol.value, format([3, 4, 5]), 'k')],
        [true, ['3', '4', '5']],
      );
    }
  });

  it('leave to the user an acknowledgement that may be none', () => {
    const refused = [{ ...entry, reply: 'OK\n', status: 'exit 0 []' }];
    assert.equal(proposal({}, { ...client, refused }).protocol.written, undefined);
    assert.equal(proposal({ written: () => 'sent\n' }, client).protocol.written, undefined);
    for (const reply of [
      'ERR\n',
      '{"ok":false}',
      'ERROR: \n',
      'NOT_LEADER:',
      'committed=true error=no quorum\n',
    ])
      assert.equal(proposal({ written: () => reply }).protocol.written, undefined, reply);
    assert.notEqual(proposal({ written: () => 'committed=true error=\n' }).protocol.written, undefined);
    const told = { ...client, refused: [{ ...entry, reply: 'no\n', status: 'exit 0 []' }] };
    assert.equal(proposal({ written: () => 'sent\n' }, told).protocol.written, '^sent$');
    const { protocol } = proposal({ written: () => 'sent\n' }, client, { written: 'sent' });
    assert.deepEqual([protocol.written, protocol.writtenWith], ['sent', undefined]);
  });

  it('leave to the user a value that a redirect also seems to have', () => {
    assert.equal(proposal({}, { unserved: [{ ...entry, reply: '2\n' }] }).protocol.value, undefined);
  });

  it('only guess at a missing key that a node does not name, or that a client reports', () => {
    for (const { protocol } of [proposal({ missing: () => 'ERR\n' }), proposal({}, client)])
      assert.deepEqual([protocol.missing, typeof protocol.probablyMissing], [undefined, 'string']);
    assert.equal(proposal({}).protocol.missing, '^nil$');
    assert.equal(proposal({}, client, { missing: 'nil' }).protocol.missing, 'nil');
  });
});

describe('stated replies', () => {
  const stated = {
    write: 'put',
    read: 'get',
    addresses: [],
    written: 'OK',
    value: 'is (\\S+)',
    missing: 'não há',
  };
  const printing = (output: string, status = 'exit 1 []'): object => ({
    run: () => Promise.resolve(`${status}\n${Buffer.from(output).toString('latin1')}`),
  });
  const operationsOf = (fields = {}, keepsSiblings = false): Operations =>
    protocolAdapter({ ...stated, ...fields }, keepsSiblings).operations as unknown as Operations;
  const entry = { key: 'k', value: 5 };

  it('count whatever the exit status', async () => {
    const { read, write } = operationsOf();
    await write(printing('OK\nEOFError'), entry);
    assert.equal(await read(printing('k is 5\nEOFError'), entry), '5');
    assert.equal(await read(printing('não há'), entry), null);
    assert.deepEqual(await operationsOf({}, true).read(printing('is 4 is 5'), entry), ['4', '5']);
  });

  it('leave every other reply unknown', async () => {
    const { read, write } = operationsOf();
    for (const output of ['', 'is 0', 'is -1', 'is down', 'is 4 is 5', 'não há, leader is 2'])
      await assert.rejects(read(printing(output), entry), { code: 'UNKNOWN_REPLY' }, output);
    await assert.rejects(write(printing('no'), entry), (error: object) => !('applied' in error));
    const guessed = operationsOf({ writtenWith: ['exit 0 []'] });
    await assert.rejects(guessed.write(printing('OK', 'exit 0 [quorum]'), entry), { code: 'UNKNOWN_REPLY' });
  });

  it('take no status for the value if the capture is empty', () =>
    assert.rejects(operationsOf({ value: '^200 (.*)' }).read(printing('200 '), entry), {
      code: 'UNKNOWN_REPLY',
    }));

  it('match the dot of a key only with a dot', () => {
    assert.deepEqual(valuesIn('^{key}=(.+)', 'a.b=1\naxb=2', 'a.b'), ['1']);
  });

  it('put nothing but words into a command', () =>
    assert.rejects(operationsOf().write(printing('OK'), { key: 'a;b', value: 1 }), { name: 'NotApplied' }));
});
