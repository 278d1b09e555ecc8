import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer as createHttp2Server, type ServerHttp2Stream } from 'node:http2';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import type { ClientCommand } from '../../../../harness/contract/adapter.ts';
import { isLinux } from '../../../../harness/runtime/platform.ts';
import { runClientCommand } from '../../../../harness/targets/submission/clientCommand.ts';
import { missingProgram, needs } from '../../../programs.ts';

describe("a program's own client", function () {
  this.timeout(30_000);
  const host = '127.0.0.1';
  const servers: Server[] = [];
  const write = { mark: 'pear', once: true };
  let dialled = 0;

  async function listening(server: Server): Promise<number> {
    await once(server.listen(0, host), 'listening');
    return (server.address() as AddressInfo).port;
  }

  /** A node that gives this reply to every request. */
  async function nodeWith(reply: string): Promise<{ port: number; requests: string[] }> {
    const requests: string[] = [];
    const server = createServer((socket) =>
      socket
        .on('error', () => undefined)
        .on('data', (line) => {
          requests.push(String(line));
          socket.end(reply);
        }),
    );
    servers.push(server);
    return { port: await listening(server), requests };
  }

  const ask = (line: string): string => `(exec 3<>/dev/tcp/${host}/${dialled}; echo ${line} >&3; cat <&3)`;
  function run(
    port: number,
    command: string,
    fields: Pick<ClientCommand, 'mark' | 'once'> = {},
    limitMs = 20_000,
  ): Promise<string> {
    const setting = {
      node: { host, port },
      folder: '/',
      env: { PATH: process.env['PATH']! },
      prefix: [],
      limitMs,
    };
    return runClientCommand({ command, addresses: [`${host}:${dialled}`], ...fields }, setting);
  }

  before(async function () {
    if (!isLinux) this.skip();
    needs(this, missingProgram('bash'));
    const server = createServer();
    dialled = await listening(server);
    await once(server.close(), 'close');
  });
  afterEach(() => servers.splice(0).forEach((server) => server.close()));

  it('reaches the node of its operation, while others dial the same address', async () => {
    const nodes = await Promise.all(['a', 'b', 'c'].map(nodeWith));
    const replies = await Promise.all(nodes.map(({ port }) => run(port, ask('GET pear'))));
    assert.deepEqual(replies, ['exit 0 []\na', 'exit 0 []\nb', 'exit 0 []\nc']);
  });

  for (const mark of ['pear', undefined])
    it(`gets a write through only once, with ${mark} as its mark`, async () => {
      const { port, requests } = await nodeWith('OK');
      await assert.rejects(
        run(port, `${ask('SET pear 1')}; ${ask('SET pear 1')}`, { mark, once: true }),
        /repeat/,
      );
      assert.deepEqual(requests, ['SET pear 1\n']);
    });

  /** Says each line on one connection, and waits for a reply after each. */
  const converse = (...lines: readonly string[]): string =>
    `exec 3<>/dev/tcp/${host}/${dialled}; ${lines.map((line) => `echo ${line} >&3; read -r <&3;`).join(' ')}`;

  async function nodeThat(respond: (socket: Socket, line: string) => void): Promise<number> {
    const server = createServer((socket) =>
      socket.on('error', () => undefined).on('data', (line) => respond(socket, String(line))),
    );
    servers.push(server);
    return listening(server);
  }

  it('cannot send a write again on the same connection, even if no mark shows it', async () => {
    const lines: string[] = [];
    const port = await nodeThat((socket, line) => socket.write(`${lines.push(line)}\n`));
    await assert.rejects(run(port, converse('HELLO', 'SET pear 1', 'SET pear 1'), { once: true }), /repeat/);
    assert.deepEqual(lines, ['HELLO\n', 'SET pear 1\n']);
  });

  it('cannot send it again with a new id either', async () => {
    for (const id of ['id=8', 'id=10']) {
      const lines: string[] = [];
      const port = await nodeThat((socket, line) => socket.write(`${lines.push(line)}\n`));
      const command = converse('HELLO you', 'SET id=9 pear 1', `SET ${id} pear 1`);
      await assert.rejects(run(port, command, { once: true }), /repeat/);
      assert.deepEqual(lines, ['HELLO you\n', 'SET id=9 pear 1\n']);
    }
  });

  /** Each request is a format for printf. */
  async function writeWith(...requests: readonly string[]): Promise<string> {
    const port = await nodeThat((socket) => socket.write('OK\n'));
    const steps = requests.map((request) => `printf '${request}' >&3; read -r <&3;`).join(' ');
    return run(port, `exec 3<>/dev/tcp/${host}/${dialled}; ${steps} echo done`, { once: true });
  }

  it('cannot hide a repeat behind a UUID, a time or a binary id', async () => {
    for (const requests of [
      [1, 20].map((time) => `SET ${crypto.randomUUID()} cGVhcg== at ${time}`),
      ['\\1', '\\2'].map((id) => `\\3\\0\\0${id}\\4\\0\\0\\0\\7`),
    ])
      await assert.rejects(writeWith(...requests), /repeat/);
  });

  it('may send different requests for one write, however alike they look', async () => {
    const headers = 'HTTP/1.1 Host: localhost:7001 User-Agent: store-client/1.0 Accept: application/json';
    for (const requests of [
      ['LOGIN ana 1', 'WHERE pear1', 'SET pear 17'],
      ['GET pear 1', 'SET pear 1'],
      ['POST /login', 'GET /leader', 'POST /write'].map((start) => `${start} ${headers}`),
      ['6c6f67696e20', '777269746520'],
      ['\\1\\0\\0\\0\\4\\0\\0\\0\\0', '\\2\\0\\0\\0\\4\\0\\0\\0\\7'],
    ])
      assert.match(await writeWith(...requests), /done/);
  });

  it('is not believed if only its greeting got a response, but needs none to its farewell', async () => {
    const port = await nodeThat((socket, line) => (line === 'HELLO\n' ? socket.write('HI\n') : socket.end()));
    await assert.rejects(run(port, `${converse('HELLO', 'GET pear')} echo not found`), /did not respond/);
    const polite = await nodeThat((socket, line) => (line === 'BYE\n' ? socket.end() : socket.write('7\n')));
    assert.equal(
      await run(polite, `${converse('GET pear', 'BYE')} echo 7`, { mark: 'pear' }),
      'exit 0 []\n7\n',
    );
  });

  it('does not make a refusal look like a missing key', async () => {
    const command = `${ask('GET pear')} >/dev/null; echo not found`;
    const [missing, refusal] = [await nodeWith('NotFound'), await nodeWith('ErrNoQuorum')];
    assert.equal(await run(missing.port, command), 'exit 0 [found]\nnot found\n');
    assert.equal(await run(refusal.port, command), 'exit 0 [err quorum]\nnot found\n');
  });

  describe('over gRPC', () => {
    const reply = (stream: ServerHttp2Stream, message: readonly number[]): void => {
      stream.respond({ ':status': 200 }, { waitForTrailers: true });
      stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': 0 }));
      stream.end(Buffer.from([0, 0, 0, 0, message.length, ...message]));
    };

    /** The client prints the same whatever happens, and gives up when the node sends a ping. */
    async function replyTo(respond: (stream: ServerHttp2Stream) => void): Promise<string> {
      const server = createHttp2Server().on('stream', (stream) => {
        stream.on('error', () => undefined).resume();
        stream.on('end', () => respond(stream));
      });
      servers.push(server);
      const client = `
        const end = () => { console.log("not found"); process.exit(); };
        const dial = () => require("node:http2").connect("http://${host}:${dialled}");
        const [unused, session] = [dial(), dial().on("ping", end)];
        const call = session.request({ ":method": "POST", ":path": "/Store/Get" }).on("close", end).resume();
        call.end(Buffer.from([0, 0, 0, 0, 6, 10, 4, ...Buffer.from("pear")]));`;
      return run(await listening(server), `'${process.execPath}' -e '${client}'`, { mark: 'pear' });
    }

    it('does not take a ping for a response', () =>
      assert.rejects(
        replyTo((stream) => stream.session!.ping(() => undefined)),
        /did not respond/,
      ));

    it('tells an error, a true field and a false one apart', async () => {
      const unavailable = (stream: ServerHttp2Stream): void =>
        stream.respond({ 'grpc-status': 14 }, { endStream: true });
      assert.equal(await replyTo(unavailable), 'exit 0 [grpc-unavailable]\nnot found\n');
      assert.equal(await replyTo((stream) => reply(stream, [8, 1])), 'exit 0 [field-1]\nnot found\n');
      assert.equal(await replyTo((stream) => reply(stream, [])), 'exit 0 []\nnot found\n');
    });
  });

  it('has finished although it leaves a child, or its menu loops', async () => {
    const { port } = await nodeWith('OK\n');
    assert.equal(await run(port, `${ask('SET pear 1')}; sleep 60 &`, write), 'exit 0 []\nOK\n');
    assert.match(
      await run(port, `${ask('SET pear 1')}; yes choose`, write),
      /^exit -1 \[\]\nOK\n[^]*choose\n$/,
    );
  });

  it('may ask for the leader first', async () => {
    const { port } = await nodeWith('OK');
    assert.equal(await run(port, `${ask('LEADER')}; ${ask('SET pear 1')}`, write), 'exit 0 []\nOKOK');
  });

  it('is not believed without a response, or if it does not end', async () => {
    const { port } = await nodeWith('');
    await assert.rejects(run(port, `${ask('SET pear 1')}; echo OK`, write), {
      name: 'Error',
      message: /did not respond/,
    });
    await assert.rejects(run(port, 'sleep 60', write, 50), { name: 'Error', message: /did not finish/ });
  });
});
