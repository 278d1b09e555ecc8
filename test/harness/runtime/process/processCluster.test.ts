import assert from 'node:assert/strict';
import { createServer } from 'node:net';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { allProcesses, isLinux } from '../../../../harness/runtime/platform.ts';
import {
  freePort,
  isPortFree,
  listenOnFreePort,
  listenOnPort,
  releasePort,
  reservePort,
} from '../../../../harness/runtime/process/freePort.ts';
import {
  startCluster,
  type ClusterOptions,
  type ProcessCluster,
} from '../../../../harness/runtime/process/processCluster.ts';
import { HarnessError } from '../../../../harness/contract/exit.ts';
import { openLink } from '../../../../harness/contract/runtime.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { eventually } from '../../../eventually.ts';
import { isAlive, processesOf, stateOf, toyFolder, type ToyFolder } from './toyNode.ts';

const n1 = nodeId(1);
const n2 = nodeId(2);

async function get<T>(cluster: ProcessCluster, node: typeof n1, path: string): Promise<T> {
  const response = await fetch(cluster.url(node) + path, { signal: AbortSignal.timeout(60_000) });
  return (await response.json()) as T;
}

describe('a cluster of processes', () => {
  let toy: ToyFolder;
  const clusters: ProcessCluster[] = [];

  beforeEach(() => (toy = toyFolder()));
  afterEach(async () => {
    await Promise.all(clusters.splice(0).map((cluster) => cluster.close()));
    toy.remove();
  });

  async function start(mode = '', more: Partial<ClusterOptions> = {}): Promise<ProcessCluster> {
    const options = { nodes: 2, program: toy.program(mode), folder: toy.path, seed: 1, ...more };
    const cluster = await startCluster(options);
    clusters.push(cluster);
    return cluster;
  }
  const pid = async (cluster: ProcessCluster, node: typeof n1): Promise<number> =>
    (await get<{ pid: number }>(cluster, node, '/pid')).pid;
  const relay = (cluster: ProcessCluster): Promise<{ id?: string; error?: string }> =>
    get(cluster, n1, `/relay/${new URL(cluster.linkUrl(n1, n2)).port}`);

  it('is ready once started: nodes respond, and reach each other through links', async () => {
    const cluster = await start();
    assert.deepEqual(cluster.nodes, [n1, n2]);
    const response = await relay(cluster);
    assert.equal(response.id, '2', JSON.stringify(response));
    const traffic = await cluster.traffic();
    assert.equal(traffic.find(({ from }) => from === n1)?.passed, 1);
  });

  it('gives each node a clean environment and its own process group', async () => {
    process.env['ORDEAL_TEST_SECRET'] = 'x';
    const cluster = await start();
    delete process.env['ORDEAL_TEST_SECRET'];
    const env = await get<Record<string, string>>(cluster, n1, '/env');
    // Node adds the first while coverage is measured, and macOS always adds the second.
    const added = ['NODE_V8_COVERAGE', '__CF_USER_TEXT_ENCODING'];
    const names = Object.keys(env).filter((name) => !added.includes(name));
    assert.deepEqual(names.sort(), ['HOME', 'ORDEAL_CLUSTER', 'ORDEAL_NODE', 'PATH', 'PYTHONUNBUFFERED']);
    assert.equal(env['HOME'], cluster.place(n1).dataDirectory);
    const id = await pid(cluster, n1);
    assert.equal(allProcesses().find((one) => one.id === id)?.group, id, 'leads its group');
  });

  it('gives each node its own session', async function () {
    if (!isLinux) this.skip();
    const id = await pid(await start(), n1);
    const stat = readFileSync(`/proc/${id}/stat`, 'utf8').split(' ');
    assert.equal(stat[5], stat[0], 'leads its session');
  });

  it('captures the output of nodes', async () => {
    const cluster = await start('--chatty');
    const file = join(toy.path, 'nodes', 'n1', 'stdout.log');
    await eventually('the output', () => statSync(file).size > 1 << 20);
    assert.ok(readFileSync(file, 'utf8').startsWith('node 1 start 1\n'));
    await cluster.close();
  });

  it('kills a node, and restarts it with the same port, data and links', async () => {
    const cluster = await start();
    const before = await pid(cluster, n2);
    const url = cluster.url(n2);
    assert.deepEqual(await cluster.perform([{ kind: 'kill', node: n2 }]), []);
    assert.equal(isAlive(before), false);
    assert.equal(cluster.state(n2), 'down');
    assert.ok((await relay(cluster)).error !== undefined);
    assert.deepEqual(await cluster.perform([{ kind: 'start', node: n2 }]), []);
    assert.equal(cluster.url(n2), url);
    assert.equal(await get(cluster, n2, '/starts'), 2);
    assert.equal((await relay(cluster)).id, '2');
  });

  it('kills the children of a node with it', async () => {
    const cluster = await start('--child', { nodes: 1 });
    const { child } = await get<{ child: number }>(cluster, n1, '/pid');
    assert.ok(isAlive(child));
    await cluster.perform([{ kind: 'kill', node: n1 }]);
    assert.equal(isAlive(child), false);
  });

  it('kills children that left the process group when the cluster closes', async () => {
    const cluster = await start('--runaway', { nodes: 1 });
    const { child } = await get<{ child: number }>(cluster, n1, '/pid');
    await cluster.close();
    await eventually('the runaway is gone', () => !isAlive(child));
  });

  it('kills the escaped processes of a node however it exits, and those of no other node', async () => {
    const cluster = await start('--runaway');
    const child = async (node: typeof n1): Promise<number> =>
      (await get<{ child: number }>(cluster, node, '/pid')).child;
    const [first, other] = [await child(n1), await child(n2)];
    assert.ok(isAlive(first));
    await cluster.perform([{ kind: 'kill', node: n1 }]);
    assert.ok(!isAlive(first));
    await cluster.perform([{ kind: 'start', node: n1 }]);
    const second = await child(n1);
    process.kill(await pid(cluster, n1), 'SIGKILL');
    await eventually('the second is gone', () => !isAlive(second));
    assert.ok(isAlive(other));
  });

  it('also pauses processes that left the process group', async () => {
    const cluster = await start('--runaway', { nodes: 1 });
    const { child } = await get<{ child: number }>(cluster, n1, '/pid');
    await cluster.perform([{ kind: 'pause', node: n1 }]);
    assert.equal(stateOf(child), 'T');
    await cluster.perform([{ kind: 'resume', node: n1 }]);
    await eventually('it resumes', () => stateOf(child) !== 'T');
    await cluster.perform([
      { kind: 'pause', node: n1 },
      { kind: 'kill', node: n1 },
    ]);
    assert.ok(!isAlive(child));
  });

  it('pauses and resumes a node', async () => {
    const cluster = await start();
    const paused = await pid(cluster, n2);
    assert.deepEqual(await cluster.perform([{ kind: 'pause', node: n2 }]), []);
    assert.equal(stateOf(paused), 'T');
    assert.equal(cluster.state(n2), 'paused');
    const relayed = relay(cluster);
    assert.deepEqual(await cluster.perform([{ kind: 'resume', node: n2 }]), []);
    assert.equal((await relayed).id, '2');
  });

  it('kills a paused node, and starts it unpaused', async () => {
    const cluster = await start();
    await cluster.perform([{ kind: 'pause', node: n2 }]);
    await cluster.perform([{ kind: 'kill', node: n2 }]);
    await cluster.perform([{ kind: 'start', node: n2 }]);
    assert.equal(cluster.state(n2), 'up');
    assert.equal(await get(cluster, n2, '/starts'), 2);
  });

  it('stops nodes with SIGTERM, even paused ones, and with SIGKILL if they ignore it', async () => {
    const cluster = await start('--deaf', { stopGraceMs: 100 });
    const deaf = await pid(cluster, n1);
    assert.deepEqual(await cluster.perform([{ kind: 'stop', node: n1 }]), []);
    assert.equal(isAlive(deaf), false);
    const stopGraceMs = 60_000;
    const polite = await start('', { nodes: 1, folder: join(toy.path, 'polite'), stopGraceMs });
    const politePid = await pid(polite, n1);
    await polite.perform([{ kind: 'pause', node: n1 }]);
    const startedMs = performance.now();
    assert.deepEqual(await polite.perform([{ kind: 'stop', node: n1 }]), []);
    assert.ok(performance.now() - startedMs < stopGraceMs, 'within the grace period');
    assert.equal(isAlive(politePid), false);
  });

  it('performs the actions of one node in order, and reports those that fail', async () => {
    const cluster = await start();
    const node = n2;
    const problems = await cluster.perform([
      { kind: 'kill', node },
      { kind: 'pause', node },
      { kind: 'start', node },
      { kind: 'start', node },
      { kind: 'pause', node },
    ]);
    assert.deepEqual(problems, ['pause: n2 is down']);
    assert.equal(cluster.state(n2), 'paused');
  });

  it('cuts and heals links', async () => {
    const cluster = await start();
    const link = { kind: 'link', from: n1, to: n2 } as const;
    await cluster.perform([{ ...link, rule: { ...openLink, mode: 'refuse' } }]);
    assert.equal((await relay(cluster)).error, 'ECONNREFUSED');
    await cluster.perform([{ ...link, rule: { ...openLink, resetRatio: 1 } }]);
    assert.equal((await relay(cluster)).error, 'ECONNRESET');
    await cluster.perform([{ ...link, rule: openLink }]);
    assert.equal((await relay(cluster)).id, '2');
    const there = (await cluster.traffic()).find(({ from }) => from === n1);
    assert.ok(there !== undefined && there.dropped > 0);
  });

  it('reports an unexpected exit once, and never a kill', async () => {
    const cluster = await start();
    const exits: string[] = [];
    cluster.watch({ onExited: (node, why) => exits.push(`${node} ${why}`), onFailed: () => undefined });
    await cluster.perform([{ kind: 'kill', node: n1 }]);
    await fetch(`${cluster.url(n2)}/exit`).catch(() => undefined);
    await eventually('the exit report', () => exits.length > 0);
    assert.deepEqual(exits, ['n2 exited with code 7']);
    assert.equal(cluster.state(n2), 'down');
    assert.deepEqual(await cluster.perform([{ kind: 'start', node: n2 }]), []);
  });

  it('leaves nothing behind', async () => {
    const cluster = await start('--child');
    await cluster.perform([{ kind: 'pause', node: n2 }]);
    assert.ok(processesOf(toy.path).length >= 3);
    await cluster.close();
    assert.deepEqual(processesOf(toy.path), []);
  });

  it('runs concurrently with other clusters', async () => {
    const many = await Promise.all(
      ['a', 'b', 'c', 'd'].map((name) => start('', { folder: join(toy.path, name), nodes: 3 })),
    );
    const ports = many.flatMap((cluster) => cluster.nodes.map((node) => cluster.endpoint(node).port));
    assert.equal(new Set(ports).size, 12);
    for (const cluster of many) assert.equal((await relay(cluster)).id, '2');
  });

  it('quotes the output of a node that never became ready, and leaves nothing behind', async () => {
    await assert.rejects(start('--fail', { nodes: 1 }), (error: unknown) => {
      assert.ok(error instanceof HarnessError);
      assert.match(error.message, /node n1 exited with code 3 before it listened on 127\.0\.0\.1:\d+/);
      assert.match(error.message, /command: .*toy\.mjs 1 \d+ .*--fail/);
      assert.match(error.message, /line 11\n[^]*line 30/);
      assert.doesNotMatch(error.message, /line 10\n/);
      assert.match(error.message, /hint: /);
      return true;
    });
    assert.deepEqual(processesOf(toy.path), []);
  });

  it('quotes the output of a node that never listened, and leaves nothing behind', async () => {
    // On a busy machine, a process may take a long time to print anything.
    for (const readyMs of [400, 4_000, 40_000]) {
      const failure = await start('--never', { nodes: 2, readyMs }).catch((error: unknown) => error);
      assert.ok(failure instanceof HarnessError);
      assert.match(
        failure.message,
        new RegExp(`did not listen on 127\\.0\\.0\\.1:\\d+ within ${readyMs} ms[^]*hint`),
      );
      assert.deepEqual(processesOf(toy.path), []);
      if (failure.message.includes('I would rather not')) return;
    }
    assert.fail('the error does not quote the output');
  });

  it('adds a node, and removes one with its data without reusing its port', async () => {
    const cluster = await start();
    const n3 = nodeId(3);
    assert.deepEqual(await cluster.perform([{ kind: 'create', node: n3 }]), []);
    assert.equal(await get(cluster, n3, '/starts'), 1);
    assert.equal(cluster.linkUrl(n1, n3).startsWith('http://'), true);
    const { port } = cluster.endpoint(n3);
    assert.deepEqual(await cluster.perform([{ kind: 'discard', node: n3 }]), []);
    assert.equal(existsSync(cluster.place(n3).dataDirectory), false);
    await assert.rejects(get(cluster, n3, '/starts'));
    await cluster.perform([{ kind: 'create', node: nodeId(4) }]);
    assert.notEqual(cluster.endpoint(nodeId(4)).port, port);
  });

  it('recognises an address in use that a node reports on its standard output', async () => {
    const script = 'echo "[Errno 98] Address already in use"';
    await assert.rejects(
      start('', { nodes: 1, program: ({ port }) => ({ command: ['sh', '-c', script, String(port)] }) }),
      /hint: .*(address in use|SO_REUSEADDR)/,
    );
  });

  it('names the program that cannot be started', async () => {
    await assert.rejects(
      start('', { program: () => ({ command: ['no-such-program', '--x'] }) }),
      /could not be started: .*ENOENT[^]*command: no-such-program --x[^]*hint: is 'no-such-program' installed/,
    );
  });

  it('keeps the port of a killed node reserved until the cluster closes', async () => {
    const cluster = await start('', { nodes: 1 });
    const { port } = cluster.endpoint(n1);
    await cluster.perform([{ kind: 'kill', node: n1 }]);
    assert.equal(await reservePort(port), false);
    await cluster.close();
    await eventually('the port is released', () => reservePort(port));
    releasePort(port);
  });

  it('names a fixed port that is in use', async () => {
    let port = await freePort();
    while (!(await reservePort(port - 1)) || !(await isPortFree(port - 1))) port = await freePort();
    const taken = createServer();
    await listenOnPort(taken, port);
    await assert.rejects(
      start('', { basePort: port - 1 }),
      new RegExp(`port ${port} of n2 is taken by another program`),
    );
    taken.close();
  });

  it('takes another port if the first is in use, and waits for its own on restart', async () => {
    const taken = createServer();
    const port = await listenOnFreePort(taken);
    let calls = 0;
    const program = toy.program();
    const cluster = await start('', {
      nodes: 1,
      // The first attempt finds its port taken, as if another program had been faster.
      program: (place) => {
        calls += 1;
        return calls > 1
          ? program(place)
          : {
              command: [process.execPath, '-e', `require('net').createServer().listen(${port}, '127.0.0.1')`],
            };
      },
    });
    assert.equal(calls, 2);
    assert.equal(await get(cluster, n1, '/starts'), 1);
    await new Promise((resolve) => taken.close(resolve));
    await cluster.perform([{ kind: 'kill', node: n1 }]);
    await listenOnPort(taken, cluster.endpoint(n1).port);
    const restarted = cluster.perform([{ kind: 'start', node: n1 }]);
    setTimeout(() => taken.close(), 300);
    assert.deepEqual(await restarted, []);
    assert.equal(await get(cluster, n1, '/starts'), 2);
  });
});
