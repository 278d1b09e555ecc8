/** A partition counts only if the nodes do not reach each other around it. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { nodeId, nodeNumber } from '../../harness/base/ids.ts';
import type { Results } from '../../harness/contract/results.ts';
import { BypassWatch, type WatchedCluster } from '../../harness/runtime/process/bypass/bypassWatch.ts';
import { runCommand } from '../command.ts';
import { itLong } from '../depth.ts';
import { needsNamespaces } from '../harness/runtime/netns/needsNamespaces.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';

/**
 * A correct store, which uses a new connection for every message. It greets its peers through the links. With `announced`
 * it then sends its table to the ports that they announce, and with `lingering` those connections also last long enough to
 * be seen open. With `self` it sends the table to itself and through the links. It starts only if `service` responds.
 */
const program = `
import { createServer, request } from 'node:http';
const [port, list, style, service] = process.argv.slice(2);
const peers = new Set(style === 'self' ? [port] : []);
const table = {};
let clock = 0;
const textOf = async (stream) => (await stream.toArray()).join('');
const post = (peer, path, body) =>
  new Promise((resolve) =>
    request({ host: '127.0.0.1', port: peer, path, method: 'POST', agent: false }, (response) => resolve(textOf(response)))
      .on('error', () => resolve(null))
      .end(JSON.stringify(body)),
  ).catch(() => null);
async function greet(link) {
  const announced = await post(link, '/hello', {});
  if (announced === null) setTimeout(greet, 50, link);
  else peers.add(['announced', 'lingering'].includes(style) ? announced : link);
}
function merge(entries) {
  for (const [key, entry] of Object.entries(entries)) {
    clock = Math.max(clock, Math.floor(entry.stamp));
    if (!(table[key]?.stamp >= entry.stamp)) table[key] = entry;
  }
}
if (service && (await post(service, '/', {})) === null) process.exit(1);
list.split(',').forEach(greet);
setInterval(() => peers.forEach((peer) => post(peer, '/sync', table)), 50);
createServer(async (incoming, response) => {
  const body = JSON.parse((await textOf(incoming).catch(() => '')) || '{}');
  if (incoming.url === '/hello') return response.end(port);
  if (incoming.url === '/sync') merge(body);
  if (incoming.url === '/sync' && style === 'lingering') await new Promise((resolve) => setTimeout(resolve, 100));
  if (incoming.url === '/put') merge({ [body.key]: { value: body.value, stamp: ++clock + port / 1e5 } });
  response.end(JSON.stringify({ value: table[incoming.url.slice(5).split('?')[0]]?.value ?? null }));
}).listen(port, '127.0.0.1');`;

describe('nodes that connect around their links', () => {
  const folder = folderOfCheckedRuns();
  let service: Server;
  const servicePort = (): string => String((service.address() as AddressInfo).port);
  before(async function () {
    needsNamespaces(this);
    service = createServer((_, response) => response.end()).unref();
    await once(service.listen(0, '127.0.0.1'), 'listening');
  });
  after(() => service?.close());

  async function resultsOf(
    args: readonly string[],
    flags: readonly string[] = [],
    env = process.env,
  ): Promise<Results> {
    const submission = join(folder(), 'program');
    mkdirSync(submission);
    const run = ['node', 'node.mjs', '{port}', '{peerPorts}', ...args];
    const manifest = { name: 'store', model: 'eventual', nodes: 2, durable: false, run };
    writeFileSync(join(submission, 'node.mjs'), program);
    writeFileSync(join(submission, 'submission.json'), JSON.stringify(manifest));
    const load = ['--faults', 'partition', '--fault-interval', '1', '--time-limit', '3', '--rate', '20'];
    const command = ['jepsen', submission, ...load, '--seed', '1', '--out', folder(), '--json', ...flags];
    const { stdout, stderr } = await runCommand(command, undefined, env);
    assert.notEqual(stdout, '', stderr);
    const runs = readdirSync(folder()).filter((name) => /^\d/.test(name));
    assert.equal(runs.length, 1, 'only the last run keeps its folder');
    return JSON.parse(stdout) as Results;
  }

  function assertUncounted({ valid, gaps, repro }: Results): void {
    assert.deepEqual([valid, gaps[0]?.code, gaps[0]?.owner], ['unknown', 'no-fault', 'setup']);
    assert.match(gaps[0]!.text, /\(partition\) do not count: n\d connected to n\d/);
    assert.match(repro, /--network links/);
  }

  it('are reported if they had connected before the watch began', async () => {
    const script = `const server = net.createServer((socket) => socket.on('error', () => {})).listen(0, '127.0.0.1', () => {
      const ready = () => console.log('%d', server.address().port);
      process.argv[1] ? net.connect(Number(process.argv[1]), '127.0.0.1', ready).on('error', () => {}) : ready();
    })`;
    const start = async (...args: readonly string[]) => {
      const child = spawn(process.execPath, ['-e', script, ...args], { env: {} });
      return { child, port: Number(String((await once(child.stdout, 'data'))[0])) };
    };
    const first = await start();
    const started = [first, await start(String(first.port))];
    try {
      const cluster = {
        nodes: [nodeId(1), nodeId(2)],
        place: (node) => ({ node, port: started[nodeNumber(node) - 1]!.port, peers: [] }),
        processOf: (node) => started[nodeNumber(node) - 1]!.child.pid!,
        takeLinkConnections: () => Promise.resolve([]),
        traffic: () => Promise.resolve([]),
      } satisfies WatchedCluster;
      let reports = 0;
      const observed = await new BypassWatch(cluster, () => reports++).stop();
      assert.deepEqual([observed, reports], [{ bypass: { from: 'n2', to: 'n1' } }, 1]);
    } finally {
      for (const { child } of started) child.kill();
    }
  });

  it('are moved into namespaces, where the partition cuts', async () => {
    const { valid, reasons, warnings, repro, probes } = await resultsOf(['announced']);
    assert.equal(valid, true, reasons.join());
    assert.match(warnings.join(), /around the links, so the run was started again/);
    assert.match(repro, /--network netns/);
    assert(probes['messages-passed']! > 20, 'more than the greetings took the links');
  });

  itLong('stay on the network that the user named', async () =>
    assertUncounted(await resultsOf(['lingering'], ['--network', 'links'])),
  );

  itLong('stay on a machine without namespaces', async () => {
    const bin = join(folder(), 'bin');
    mkdirSync(bin);
    writeFileSync(join(bin, 'unshare'), '#!/bin/sh\necho not permitted >&2; exit 1', { mode: 0o755 });
    const env = { ...process.env, PATH: `${bin}:${process.env['PATH']}` };
    assertUncounted(await resultsOf(['lingering'], [], env));
  });

  itLong('are moved back if they need a service of this machine', async () => {
    const results = await resultsOf(['lingering', servicePort()]);
    assertUncounted(results);
    assert.match(results.warnings.join(), /did not work with --network netns/);
  });

  itLong('do not include a node that calls itself, and a service', async () => {
    const { valid, reasons, warnings, repro } = await resultsOf(['self', servicePort()]);
    assert.equal(valid, true, reasons.join());
    assert.doesNotMatch(repro + warnings.join(), /--network links|started again/);
  });

  itLong("are not suspected because of the links' own short connections", async () => {
    const { valid, warnings } = await resultsOf(['given']);
    assert.deepEqual([valid, warnings], [true, []]);
  });
});
