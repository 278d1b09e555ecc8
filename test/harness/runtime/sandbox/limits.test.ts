import assert from 'node:assert/strict';
import { byText } from '../../../../harness/base/byText.ts';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster } from '../../../../harness/runtime/process/processCluster.ts';
import { Bubblewrap } from '../../../../harness/runtime/sandbox/bubblewrap.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { processesWith } from '../../../e2e/processes.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { eventually } from '../../../eventually.ts';
import { needsSandbox } from './needsSandbox.ts';

const limits = { memoryMiB: 200, processes: 12, cpuSeconds: 2, fileMiB: 2, diskMiB: 8 };

/** After its first request, each node exceeds one limit. The last one exceeds none, and writes a file on SIGTERM. */
const source = `
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import http from 'node:http';
const [id, port, data] = process.argv.slice(2);
const mebibyte = Buffer.alloc(1 << 20, 1);
const kept = [];
const takes = {
  1: () => kept.push(Buffer.alloc(300 << 20, 1)),
  2: () => { for (let i = 0; i < 20; i++) spawn('sleep', ['100']); },
  3: () => { for (;;); },
  4: () => {
    try { for (;;) fs.appendFileSync(data + '/large', mebibyte); }
    catch (error) { process.stderr.write(error.code); process.exit(1); }
  },
  5: () => setInterval(() => fs.writeFileSync(data + '/' + kept.push(1), mebibyte), 100),
  6: () => undefined,
};
process.on('SIGTERM', () => { fs.writeFileSync(data + '/good-bye', ''); process.exit(0); });
http.createServer((_, response) => { response.end(); setImmediate(takes[id]); }).listen(Number(port), '127.0.0.1');
`;

describe('a node in a sandbox', () => {
  const folder = temporaryFolder();
  before(function () {
    needsSandbox(this);
  });

  it('gets its variables, which do not apply to the commands that enter the sandbox', async () => {
    const server = `require('http').createServer((_, response) => response.end(process.env.PATH)).listen(process.env.PORT, '127.0.0.1')`;
    const machine = { env: process.env, home: folder(), hidden: [folder()] };
    const cluster = await startCluster({
      ...{ nodes: 1, folder: folder(), seed: 1 },
      sandbox: new Bubblewrap(join(folder(), 'nodes'), machine, limits),
      program: ({ port }) => ({
        command: [process.execPath, '-e', server],
        env: { PATH: '/nowhere', PORT: String(port) },
      }),
    });
    try {
      assert.equal(await (await fetch(cluster.url(nodeId(1)))).text(), '/nowhere');
    } finally {
      await cluster.close();
    }
  });

  it('is killed with a reason when it exceeds a limit; pause and stop still work', async () => {
    const file = join(folder(), 'greedy.mjs');
    writeFileSync(file, source);
    const machine = { env: process.env, home: folder(), hidden: [folder()] };
    const cluster = await startCluster({
      nodes: 6,
      folder: folder(),
      seed: 1,
      sandbox: new Bubblewrap(join(folder(), 'nodes'), machine, limits),
      program: ({ number, port, dataDirectory }) => ({
        command: [process.execPath, file, String(number), String(port), dataDirectory],
        reads: [file],
      }),
    });
    try {
      const reasons = new Map<string, string>();
      cluster.watch({ onExited: (node, why) => reasons.set(node, why), onFailed: assert.fail });
      await Promise.all(cluster.nodes.map((node) => fetch(cluster.url(node))));
      await eventually(
        () => `five exits: ${JSON.stringify([...reasons])}`,
        () => reasons.size === 5,
      );
      assert.deepEqual(Object.fromEntries([...reasons].sort(byText)), {
        n1: 'was killed for using more than 200 MiB of memory',
        n2: 'was killed for having more than 12 processes',
        n3: 'was killed for using more than 2 s of CPU time',
        // Node gets an error and exits by itself; other programs are killed by a signal.
        n4: 'exited with code 1: EFBIG',
        n5: 'was killed for writing more than 8 MiB to disk',
      });
      const node = nodeId(6);
      assert.deepEqual(await cluster.perform([{ kind: 'pause', node }]), []);
      const programs = processesWith(file).filter(({ commandLine }) =>
        commandLine.startsWith(process.execPath),
      );
      assert.deepEqual(
        programs.map(({ state }) => state),
        ['T'],
      );
      const actions = (['resume', 'stop'] as const).map((kind) => ({ kind, node }));
      assert.deepEqual(await cluster.perform(actions), []);
      assert.ok(existsSync(join(cluster.place(node).dataDirectory, 'good-bye')));
    } finally {
      await cluster.close();
    }
  });
});
