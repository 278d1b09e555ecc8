// Functions that the program in echo/ passes.
import assert from 'node:assert/strict';
import type { ClusterNode, TestContext } from '../../../harness/index.ts';

async function requests({ nodes: [a] }: TestContext) {
  const echo = await a.request('GET', '/echo?k=ñ 1', { list: [1] }, { headers: { 'X-Token': 'é' } });
  assert.deepEqual([echo.body.url, echo.body.body], ['/echo?k=%C3%B1%201', '{"list":[1]}']);
  assert.deepEqual(echo.body.headers, {
    host: `${a.address}:${a.port}`,
    'content-type': 'application/json',
    'content-length': '12',
    'x-token': 'é',
  });
  const { status, body, text, headers } = await a.request('GET', '/colour');
  assert.deepEqual([status, body, text, headers['x-node']], [200, {}, 'red', 'a, b']);
  assert.equal((await a.request('HEAD', '/missing')).status, 404);
  assert.equal(await (await fetch(`${a.url}/colour`)).text(), 'red');
}

async function restarts({ nodes: [a] }: TestContext) {
  const textOf = async (path: string) => (await a.request('GET', path)).text;
  await a.request('POST', '/save', 'kept');
  await a.kill();
  assert.deepEqual(await a.request('GET', '/load'), { status: 0, body: {}, text: '', headers: {} });
  await a.start({ env: { COLOUR: 'blue' } });
  assert.deepEqual([await textOf('/load'), await textOf('/colour')], ['kept', 'blue']);
  await Promise.all([a.pause(), a.kill(), a.start({ emptyDisk: true })]);
  assert.deepEqual([await textOf('/load'), await textOf('/colour')], ['nothing', 'red']);
  await a.kill();
  await a.start({ env: { COLOUR: undefined } });
  assert.equal(await textOf('/colour'), '');
}

async function pauses({ nodes: [, b] }: TestContext) {
  await b.pause();
  const late = b.request('GET', '/colour');
  assert.equal((await b.request('GET', '/colour', undefined, { timeoutMs: 100 })).status, 0);
  await b.resume();
  assert.equal((await late).status, 200);
}

async function partitions(t: TestContext) {
  const [a, b, c] = t.nodes;
  const reaches = async (from: ClusterNode, to: ClusterNode) =>
    (await from.request('POST', '/reach', t.nodes.indexOf(to))).text;
  await t.partition([a]);
  assert.equal(await reaches(a, b), 'no');
  await t.eventually(async () => assert.equal(await reaches(b, c), 'yes'));
  await t.partition([b], { mode: 'reset' });
  assert.deepEqual([await reaches(c, a), await reaches(c, b)], ['no', 'no']);
  await t.heal();
  await t.eventually(async () =>
    assert.deepEqual([await reaches(c, a), await reaches(c, b)], ['yes', 'yes']),
  );
}

async function modes(t: TestContext) {
  const [a, b] = t.nodes;
  for (const [mode, reply, note] of [
    ['hold', 'told', 'hold'],
    [undefined, 'failed', 'before'],
  ] as const) {
    await t.eventually(async () => assert.equal((await a.request('POST', '/tell', 'before')).text, 'told'));
    await t.partition([a], mode && { mode });
    const open = a.request('POST', '/tell', String(mode), { timeoutMs: 30_000 });
    // By the time that this later request has timed out at the node, the first has been sent.
    const later = a.request('POST', '/reach', 1);
    assert.equal((await Promise.race([open, later])).text, 'no', 'the link must be silent');
    await t.heal();
    assert.equal((await open).text, reply);
    assert.equal((await b.request('GET', '/load')).text, note);
  }
  await t.partition([a], { mode: 'drop' });
  assert.equal((await a.request('POST', '/tell', 'drop')).text, 'failed');
}

export async function view({ nodes }: TestContext): Promise<void> {
  const addresses = nodes.map(({ peerAddress }) => peerAddress);
  for (const node of nodes) assert.deepEqual((await node.request('GET', '/view')).body, addresses);
}

export async function everything(t: TestContext): Promise<void> {
  await t.sleep(Math.random() * 10);
  for (const part of [requests, restarts, pauses, partitions, modes]) await part(t);
}

export async function startsAfterExit(t: TestContext): Promise<void> {
  const [a] = t.nodes;
  await a.request('POST', '/exit');
  await t.eventually(async () => {
    await a.start();
    assert.equal((await a.request('GET', '/colour')).status, 200);
  });
}

export async function raftFailsOver(t: TestContext): Promise<void> {
  const leaderAmong = (nodes: readonly ClusterNode[]) =>
    t.eventually(() =>
      Promise.any(
        nodes.map(async (node) => {
          assert.equal((await node.request('GET', '/leader')).body.leader, node.name);
          return node;
        }),
      ),
    );
  const first = await leaderAmong(t.nodes);
  assert.equal((await first.request('POST', '/put', {})).status, 400);
  await first.kill();
  assert.notEqual(await leaderAmong(t.nodes), first);
}
