/** `ordeal node` gives every node its own name, or says why it cannot. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { freePort } from '../../../../harness/runtime/process/freePort.ts';
import { placeNode } from '../../../../harness/targets/reference/placement.ts';
import { startCommand, type RunningCommand } from '../../../command.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { eventually } from '../../../eventually.ts';

const orders = ['012', '021', '102', '120', '201', '210'].map((order) => order.split('').map(Number));

describe('the ids of manually started nodes', () => {
  const folder = temporaryFolder();
  let running: RunningCommand[] = [];
  let [low, middle, high] = [0, 0, 0];
  before(async () => {
    const ports = await Promise.all([freePort(), freePort(), freePort()]);
    [low = 0, middle = 0, high = 0] = ports.sort((a, b) => a - b);
  });
  const stopAll = async (): Promise<void> => {
    for (const { child } of running) child.kill('SIGTERM');
    await Promise.all(running.map(({ ended }) => ended));
    running = [];
  };
  afterEach(stopAll);

  /** Resolves to the node's name, or to its exit code and error. */
  const start = (id: number, port: number, peers: readonly number[], more = ''): Promise<string> => {
    const line = `node --model crdt --id ${id} --port ${port} --peers ${peers.join()} ${more}`;
    const command = startCommand(line.trim().split(' '));
    running.push(command);
    return new Promise((resolve) => {
      command.child.stdout?.once('data', (text: Buffer) => resolve(String(text).split(' ', 1).join()));
      void command.ended.then(({ code, stderr }) => resolve(`${code} ${stderr}`));
    });
  };

  it('are right for every order of the ports, once a peer with the first id runs', () => {
    for (const order of orders)
      for (const first of [0, 1])
        for (const at of [1, 2]) {
          const ports = order.map((rank) => 5001 + rank);
          const flags = { model: 'crdt', set: [], id: first + at, port: ports[at] ?? 0 };
          const peers = ports.filter((_, other) => other !== at);
          const { id } = placeNode({ ...flags, peers }, {}, { peerIds: [first, undefined] });
          assert.equal(id, at + 1, `ids from ${first} on ports ${ports.join()}`);
        }
  });

  it('let counters on unordered ports converge to the sum', async () => {
    const ports = [low, high, middle];
    for (const [at, port] of ports.entries()) {
      const peers = ports.filter((other) => other !== port);
      assert.equal(await start(at + 1, port, peers), `n${at + 1}`);
      const body = JSON.stringify({ amount: 10 ** at });
      await (await fetch(`http://127.0.0.1:${port}/increment`, { method: 'POST', body })).text();
    }
    for (const port of ports)
      await eventually('111', async () => {
        const { value } = (await (await fetch(`http://127.0.0.1:${port}/value`)).json()) as { value: number };
        return value === 111;
      });
  });

  it('are rejected if a node that started alone took the name of a later one', async () => {
    assert.equal(await start(1, middle, [low, high]), 'n2');
    assert.match(await start(2, low, [middle, high]), /^254 error: .* are both n2, .* --first-id 1/);
  });

  it('follow --first-id, and afterwards the journal', async () => {
    assert.equal(await start(1, middle, [low, high], `--data ${folder()} --first-id 1`), 'n1');
    await stopAll();
    assert.equal(await start(1, middle, [low, high], `--data ${folder()}`), 'n1');
    await stopAll();
    assert.match(
      await start(3, middle, [low, high], `--data ${folder()}`),
      /^255 error: the journal .* cannot be used: it belongs to node n1/,
    );
  });

  it('stop a running node when a peer of its name appears', async () => {
    assert.equal(await start(1, low, [middle, high]), 'n1');
    const peer = createServer((_, response) => response.end('{"node": "n1", "incarnation": 1}'));
    await once(peer.listen(high, '127.0.0.1'), 'listening');
    const result = await running[0]?.ended;
    peer.close().closeAllConnections();
    assert.equal(result?.code, 254);
    assert.match(result.stderr, /are both n1: give each node its own --id/);
  });
});
