/**
 * Clock offsets of real processes, set by request or through libfaketime. They persist across restarts and pauses.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { missingForFaketime, prepareFaketime } from '../../../../harness/runtime/process/faketime.ts';
import { NodeClock } from '../../../../harness/runtime/process/nodeClock.ts';
import { startCluster, type ProcessCluster } from '../../../../harness/runtime/process/processCluster.ts';
import type { NodeProgram } from '../../../../harness/runtime/process/program.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { ClusterAction } from '../../../../harness/contract/runtime.ts';
import { needs } from '../../../programs.ts';

const n1 = nodeId(1);

/** Responds with its clocks. Like a reference node, it accepts POST /host/clock and an offset on its command line. */
const source = `
import http from 'node:http';
const [port, offset = '0'] = process.argv.slice(2);
let offsetMs = Number(offset);
http.createServer((request, response) => {
  let text = '';
  request.on('data', (chunk) => (text += chunk));
  request.on('end', () => {
    if (request.method === 'POST') offsetMs = JSON.parse(text).offsetMs;
    const body = JSON.stringify({ wallMs: Date.now() + offsetMs, monotonicMs: performance.now(), processId: process.pid });
    response.writeHead(200, { 'Content-Length': body.length });
    response.end(body);
  });
}).listen(Number(port), '127.0.0.1');
`;

interface Clocks {
  readonly wallMs: number;
  readonly monotonicMs: number;
  readonly processId: number;
}

/** Much more than a request takes on a busy machine, much less than any offset. */
const slackMs = 20_000;

describe('the clock of a process', () => {
  let folder = '';
  let cluster: ProcessCluster | undefined;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'ordeal-clock-'));
    writeFileSync(join(folder, 'clock.mjs'), source);
  });
  afterEach(async () => {
    await cluster?.close();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });

  async function start(clock: NodeProgram['clock'], env: NodeProgram['env'] = {}): Promise<ProcessCluster> {
    cluster = await startCluster({
      nodes: 1,
      folder,
      seed: 1,
      program: ({ port, clockOffsetMs = 0 }) => ({
        command: [
          ...[process.execPath, join(folder, 'clock.mjs'), String(port)],
          ...(clock === 'told' ? [String(clockOffsetMs)] : []),
        ],
        ...(clock && { clock }),
        env,
      }),
    });
    return cluster;
  }

  async function perform(...actions: ClusterAction[]): Promise<void> {
    for (const action of actions) assert.deepEqual(await cluster?.perform([action]), []);
  }

  async function clocks(): Promise<Clocks> {
    const response = await fetch(cluster?.url(n1) ?? '', { signal: AbortSignal.timeout(10_000) });
    return (await response.json()) as Clocks;
  }

  async function assertOffset(offsetMs: number): Promise<void> {
    const { wallMs } = await clocks();
    assert(Math.abs(wallMs - Date.now() - offsetMs) < slackMs, `${wallMs - Date.now()} ms, not ${offsetMs}`);
  }

  /** Checks the offset across kills, restarts and pauses. */
  async function assertOffsetPersists(): Promise<void> {
    await assertOffset(0);
    const before = await clocks();
    await perform({ kind: 'clock', node: n1, offsetMs: 3_600_000 });
    await assertOffset(3_600_000);
    const { monotonicMs } = await clocks();
    assert(monotonicMs - before.monotonicMs < slackMs, 'monotonic time is unaffected');
    await perform({ kind: 'kill', node: n1 }, { kind: 'start', node: n1 });
    await assertOffset(3_600_000);
    await perform({ kind: 'kill', node: n1 }, { kind: 'clock', node: n1, offsetMs: -3_600_000 });
    await perform({ kind: 'start', node: n1 });
    await assertOffset(-3_600_000);
    await perform({ kind: 'pause', node: n1 }, { kind: 'clock', node: n1, offsetMs: 7_200_000 });
    await perform({ kind: 'resume', node: n1 });
    await assertOffset(7_200_000);
    await perform({ kind: 'clock', node: n1, offsetMs: 0 });
    await assertOffset(0);
  }

  it('of a reference node is set, and set again after a restart or a pause', async () => {
    await start('told');
    await assertOffsetPersists();
  });

  it('is set again after a request that took effect but timed out', async () => {
    const offsets: number[] = [];
    const server = createServer((request, response) => {
      request.on('data', (chunk: Buffer) => {
        offsets.push((JSON.parse(chunk.toString()) as { offsetMs: number }).offsetMs);
        if (offsets.length === 1) request.socket.destroy();
        else response.writeHead(200, { 'Content-Length': 2 }).end('{}');
      });
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    try {
      const { port } = server.address() as AddressInfo;
      const clock = new NodeClock(folder);
      clock.setTarget(60_000, { clock: 'told' });
      await assert.rejects(clock.settle({ host: '127.0.0.1', port }), /the node did not change its clock/);
      clock.setTarget(0, { clock: 'told' });
      await clock.settle({ host: '127.0.0.1', port });
      await clock.settle({ host: '127.0.0.1', port });
      assert.deepEqual(offsets, [60_000, 0]);
    } finally {
      server.close();
      server.closeAllConnections();
    }
  });

  it('of any other program is shifted by libfaketime, which leaves nothing behind', async function () {
    needs(this, missingForFaketime());
    await start({ preload: await prepareFaketime(folder) });
    const first = (await clocks()).processId;
    await assertOffsetPersists();
    const last = (await clocks()).processId;
    assert.notEqual(last, first);
    await cluster?.close();
    for (const processId of [first, last]) assert.ok(!existsSync(`/dev/shm/faketime_shm_${processId}`));
  });

  it('is not reported as shifted for a program that does not load libfaketime', async function () {
    needs(this, missingForFaketime());
    await start({ preload: await prepareFaketime(folder) }, { LD_PRELOAD: '' });
    const [problem = ''] = (await cluster?.perform([{ kind: 'clock', node: n1, offsetMs: 3_600_000 }])) ?? [];
    assert.match(problem, /^clock: some processes of n1 run without libfaketime/);
    await assertOffset(0);
  });

  it('reports a problem, without failing the run, if the program has no clock control', async () => {
    await start(undefined);
    const problems = await cluster?.perform([{ kind: 'clock', node: n1, offsetMs: 1000 }]);
    assert.deepEqual(problems, ['clock: this program does not support clock faults']);
    await perform({ kind: 'clock', node: n1, offsetMs: 0 });
    await assertOffset(0);
  });

  it('leaves the disk unchanged on power loss if the synced data is unknown', async () => {
    await start(undefined);
    const [problem = ''] = (await cluster?.perform([{ kind: 'kill', node: n1, damage: 'cut' }])) ?? [];
    assert.match(
      problem,
      /^kill: the disk was left unchanged, because Ordeal cannot tell which data this program has synced/,
    );
    assert.equal(cluster?.state(n1), 'down');
  });
});
