/** `npm run node`: starting a single node manually. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeCommand } from '../../../../harness/cli/cluster/node.ts';
import { HarnessError, UsageError } from '../../../../harness/contract/exit.ts';
import { freePort } from '../../../../harness/runtime/process/freePort.ts';
import { commandLine } from '../../../command.ts';
import { eventually } from '../../../eventually.ts';

const run = (line: string): Promise<unknown> =>
  nodeCommand().exitOverride().parseAsync(line.split(' '), { from: 'user' });

describe('npm run node', () => {
  it('runs one node in the foreground, prints example requests, and exits with 0 on SIGTERM', async () => {
    const line = '--model raft --id 2 --port 0 --peers 7001,7003';
    const args = [commandLine, 'node', ...line.split(' ')];
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] });
    let stdout = '';
    let stderr = '';
    child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()));
    const closed = once(child, 'close');
    for await (const chunk of child.stdout) {
      stdout += String(chunk);
      if (stdout.includes('Press Ctrl-C to stop.')) break;
    }
    const [, base = ''] = /listens on (http:\S+?);/.exec(stdout) ?? [];
    const status = (await (await fetch(`${base}/status`)).json()) as { node: string; model: string };
    child.kill('SIGTERM');
    const [code] = (await closed) as [number | null];
    assert.deepEqual({ code, stderr, node: status.node }, { code: 0, stderr: '', node: 'n2' });
    // The peers get the remaining ids, in the order of their ports.
    assert.match(stdout, /peers: n1 at http:\/\/127\.0\.0\.1:7001, n3 at http:\/\/127\.0\.0\.1:7003/);
    assert.match(stdout, /curl '.*\/get\/k1'/);
    assert.match(stdout, /curl -X POST '.*\/put' -d '\{"key":"k1","value":1\}'/);
  });

  it('allows crdt ids that start at 0, and detects them from the ports', async () => {
    const started = async (line: string): Promise<string> => {
      const child = spawn(process.execPath, [commandLine, 'node', ...line.split(' ')], {
        stdio: ['ignore', 'pipe', 'inherit'],
      });
      let stdout = '';
      for await (const chunk of child.stdout) {
        stdout += String(chunk);
        if (stdout.includes('Press Ctrl-C to stop.')) child.kill('SIGTERM');
      }
      return stdout;
    };
    const port = await freePort();
    const at = (peer: number): string => `at http://127.0.0.1:${peer}`;
    const line = (id: number, ...peers: number[]): string =>
      `--model crdt --id ${id} --port ${port} --num-nodes 3 --peers ${peers.join()}`;
    const first = await started(line(0, port + 1, port + 2));
    const note = "this cluster's ids start at 0, but node names start at n1";
    assert.ok(first.includes(`n2 ${at(port + 1)}, n3 ${at(port + 2)}\n${note}, so --id 0 is n1`), first);
    const second = await started(line(1, port - 1, port + 1));
    assert.ok(second.includes(`n1 ${at(port - 1)}, n3 ${at(port + 1)}\n${note}, so --id 1 is n2`), second);
    const usual = await started(line(1, port + 1, port + 2));
    assert.ok(usual.startsWith('n1 of crdt') && !usual.includes(note), usual);
  });

  it('rejects invalid flags with a helpful message', async () => {
    const cases: [string, RegExp][] = [
      ['--model rft --id 1 --port 0', /unknown model 'rft'.*Did you mean 'raft'/],
      ['--model raft --id 0 --port 0', /--id 0 is only allowed for crdt; in other models, ids start at 1/],
      ['--model raft --id 3 --port 0 --peers 7001', /--id 3 is too high: with 1 peer the ids are 1 to 2/],
      ['--model raft --id 1 --port 7001 --peers 7001', /--peers includes this node's own port, 7001/],
      ['--model proxy --id 4 --port 0', /--peers is missing: a proxy needs the ports of the nodes behind it/],
      ['--model proxy --id 2 --port 0 --peers 7001,7002', /--id 2 is already used by a node/],
      ['--model raft --id 1 --port 0 --set rads=lease', /did you mean "reads"\?/],
      ['--model raft --id 1 --port 0 --bug lazines', /unknown raft bug 'lazines'/],
      ['--model raft --id 1 --port 0 --read-quorum 1', /model raft has no option "r"/],
      ['--model quorum --id 1 --port 0 --peers 7001 --num-nodes 3', /--num-nodes is 3, but .* add up to 2/],
      [
        '--model quorum --id 1 --port 0 --peers 7001,7002 --read-quorum 4',
        /r is 4, but a key has 3 replicas/,
      ],
      ['--model quorum --id 1 --port 0 --write-quorum 1 --set w=1', /option "w" is given twice/],
    ];
    for (const [line, message] of cases)
      await assert.rejects(run(line), { name: UsageError.name, message }, line);
  });

  it('names the path that blocks its data folder', async () => {
    for (const [folder, { name }, message] of [
      ['/dev/null/data', UsageError, /^cannot create the data folder: \/dev\/null: it is a file.* --data$/],
      ['/proc/self', HarnessError, /^cannot store data in \/proc\/self: .* --data$/],
      ['/proc/data', HarnessError, /^cannot create the data folder: \/proc\/data: .* --data$/],
    ] as const) {
      const line = `--model raft --id 1 --port 0 --data ${folder}`;
      await assert.rejects(run(line), { name, message }, folder);
    }
  });

  it('leaves no folder behind after early or repeated signals', async () => {
    const temporary = mkdtempSync(join(tmpdir(), 'ordeal-test-'));
    const args = [commandLine, 'node', '--model', 'raft', '--id', '1', '--port', '0'];
    const env = { ...process.env, TMPDIR: temporary };
    const child = spawn(process.execPath, args, { stdio: 'ignore', env });
    try {
      const closed = once(child, 'close');
      const hasFolder = (): boolean => readdirSync(temporary).some((name) => name.startsWith('ordeal-node-'));
      await eventually('a folder', hasFolder);
      for (const signal of ['SIGHUP', 'SIGINT', 'SIGINT'] as const) child.kill(signal);
      assert.deepEqual(await closed, [0, null]);
      assert.ok(!hasFolder());
    } finally {
      child.kill('SIGKILL');
      rmSync(temporary, { recursive: true, force: true });
    }
  });

  it('says which port is in use', async () => {
    const taken = createServer().listen(0, '127.0.0.1');
    await once(taken, 'listening');
    const { port } = taken.address() as AddressInfo;
    const message = new RegExp(`port ${port} is in use .* choose another with --port`);
    await assert.rejects(run(`--model raft --id 1 --port ${port}`), { name: HarnessError.name, message });
    taken.close();
  });
});
