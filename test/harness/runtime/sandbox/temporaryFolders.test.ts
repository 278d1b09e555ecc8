import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { nodeId, type NodeId } from '../../../../harness/base/ids.ts';
import { startCluster } from '../../../../harness/runtime/process/processCluster.ts';
import {
  Bubblewrap,
  machineHiding,
  nodeLimits,
  sandboxFor,
} from '../../../../harness/runtime/sandbox/bubblewrap.ts';
import { NodeDisk } from '../../../../harness/runtime/sandbox/nodeDisk.ts';
import { keptIn } from '../../../../harness/runtime/sandbox/temporaryFolders.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { eventually } from '../../../eventually.ts';
import { needsSandbox } from './needsSandbox.ts';

/** Counts its starts in each folder, and renames from the temporary one. A request for /fill makes it write until it is stopped. */
const source = `
const fs = require('fs');
const files = ['/tmp', '/var/tmp', '/dev/shm', process.env.HOME].map((folder) => folder + '/starts');
for (const file of files) fs.appendFileSync(file, 'x');
fs.renameSync(fs.mkdtempSync(require('os').tmpdir() + '/'), 'renamed');
require('http').createServer(({ url }, response) => {
  if (url === '/fill') setInterval(() => fs.writeFileSync('/tmp/' + Date.now(), Buffer.alloc(1 << 20, 1)), 100);
  response.end(files.map((file) => fs.statSync(file).size).join(''));
}).listen(process.env.PORT, '127.0.0.1');
`;

describe('the temporary folders of a sandboxed node', () => {
  const folder = temporaryFolder();

  it('are its own, survive a restart, count as disk, and end with its disk or the run', async function () {
    needsSandbox(this);
    const [node, other] = [nodeId(1), nodeId(2)];
    const cluster = await startCluster({
      nodes: 2,
      folder: folder(),
      seed: 1,
      sandbox: sandboxFor(folder(), { ...nodeLimits, diskMiB: 4 }),
      program: ({ port }) => ({ command: [process.execPath, '-e', source], env: { PORT: String(port) } }),
    });
    const startsOf = async (one: NodeId): Promise<string> => (await fetch(cluster.url(one))).text();
    const restartAfter = async (kill: { readonly erases?: true }): Promise<void> => {
      assert.deepEqual(await cluster.perform([{ kind: 'kill', node, ...kill }]), []);
      assert.deepEqual(await cluster.perform([{ kind: 'start', node }]), []);
    };
    try {
      await restartAfter({});
      assert.deepEqual([await startsOf(node), await startsOf(other)], ['2222', '1111']);
      await restartAfter({ erases: true });
      assert.equal(await startsOf(node), '1111');
      let reason = '';
      cluster.watch({ onExited: (_, why) => (reason = why), onFailed: assert.fail });
      await fetch(`${cluster.url(other)}/fill`);
      await eventually('the limit', () => reason.includes('writing more than 4 MiB'));
    } finally {
      await cluster.close();
    }
    for (const one of [node, other])
      assert.equal(existsSync(join(folder(), 'nodes', one, 'temporary')), false);
  });

  it('let it rename from /tmp, if the run is elsewhere', function () {
    needsSandbox(this);
    const run = mkdtempSync('/var/tmp/ordeal-test-');
    const script = 'echo saved >/tmp/draft && ln /tmp/draft kept && cat kept';
    try {
      const disk = new NodeDisk(join(run, 'n1'), join(run, 'disk'));
      const data = join(disk.folder, 'data');
      mkdirSync(data, { recursive: true });
      // Like a rename, a hard link fails between mounts. Unlike mv, ln does not copy instead.
      const command = ['sh', '-c', script];
      const machine = { ...machineHiding([]), env: { PATH: '/usr/bin:/bin' } };
      const [program, ...args] = new Bubblewrap(run, machine, nodeLimits).enter({
        command,
        workingDirectory: data,
        writable: disk.gather([data]),
        readable: [],
        temporary: join(run, 'temporary'),
        disk,
      });
      assert.equal(execFileSync(program!, [...args, ...command], { encoding: 'utf8' }), 'saved\n');
    } finally {
      rmSync(run, { recursive: true, force: true });
    }
  });

  it('lose a link that is in the way of a mount point, and keep other links', () => {
    mkdirSync(join(folder(), 'tmp'));
    const links = ['runs', 'journal'].map((name) => join(folder(), 'tmp', name));
    for (const link of links) symlinkSync('elsewhere', link);
    keptIn(folder(), ['/tmp/runs/n1']);
    const remain = links.map((link) => lstatSync(link, { throwIfNoEntry: false }) !== undefined);
    assert.deepEqual(remain, [false, true]);
  });
});
