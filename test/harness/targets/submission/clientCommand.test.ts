import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type AddressInfo, type Server } from 'node:net';
import type { ClientCommand } from '../../../../harness/contract/adapter.ts';
import { isLinux } from '../../../../harness/runtime/platform.ts';
import { runClientCommand } from '../../../../harness/targets/submission/clientCommand.ts';

describe("a program's own client", function () {
  this.timeout(30_000);
  const host = '127.0.0.1';
  const servers: Server[] = [];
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
    mark?: ClientCommand['once'],
    limitMs = 20_000,
  ): Promise<string> {
    const setting = {
      node: { host, port },
      folder: '/',
      env: { PATH: process.env['PATH']! },
      prefix: [],
      limitMs,
    };
    return runClientCommand({ command, addresses: [`${host}:${dialled}`], once: mark }, setting);
  }

  before(async function () {
    if (!isLinux) this.skip();
    const server = createServer();
    dialled = await listening(server);
    await once(server.close(), 'close');
  });
  afterEach(() => servers.splice(0).forEach((server) => server.close()));

  it('reaches the node of its operation, while others dial the same address', async () => {
    const nodes = await Promise.all(['a', 'b', 'c'].map(nodeWith));
    const replies = await Promise.all(nodes.map(({ port }) => run(port, ask('GET pear'))));
    assert.deepEqual(replies, ['exit 0\na', 'exit 0\nb', 'exit 0\nc']);
  });

  for (const mark of ['pear', true] as const)
    it(`gets a write through only once, with ${mark} as its mark`, async () => {
      const { port, requests } = await nodeWith('OK');
      await assert.rejects(run(port, `${ask('SET pear 1')}; ${ask('SET pear 1')}`, mark), /repeat/);
      assert.deepEqual(requests, ['SET pear 1\n']);
    });

  it('may ask for the leader first', async () => {
    const { port } = await nodeWith('OK');
    assert.equal(await run(port, `${ask('LEADER')}; ${ask('SET pear 1')}`, 'pear'), 'exit 0\nOKOK');
  });

  it('is not believed without a response, or if it does not end', async () => {
    const { port } = await nodeWith('');
    await assert.rejects(run(port, `${ask('SET pear 1')}; echo OK`, 'pear'), {
      name: 'Error',
      message: /did not respond/,
    });
    await assert.rejects(run(port, 'sleep 60', true, 50), { name: 'Error', message: /did not finish/ });
  });
});
